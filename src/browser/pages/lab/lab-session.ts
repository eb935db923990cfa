/** The Lab's state, and everything that changes it: starting the container, saving programs, and running one. */

import { computed, type Signal, signal } from '@preact/signals';
import { createAssetLoader } from '../../../runtime/assets.ts';
import type { ClusterServer } from '../../../runtime/webcontainer/cluster-server.ts';
import type { ContainerState } from '../../../runtime/webcontainer/page-container.ts';
import { reloadIfSafe } from '../../base/dom/unsaved-edits.ts';
import { load } from '../../base/loading/load.ts';
import { runtimeFolder } from '../../state/run/runtime-folder.ts';
import { CONFLICT_MESSAGE, Draft } from '../../state/saved-work/draft.ts';
import { labKey } from '../../state/saved-work/text-keys.ts';
import { checkIsolation, type Isolation } from '../../widgets/offline/isolation.ts';
import type { Lab } from './container.ts';
import { programs } from './programs.ts';

/** How much of the control plane's output is shown. */
const LOG_CHARACTERS_MAX = 20_000;
const NOT_NEEDED = 'You don’t need it for the programs in the steps.';
const NEEDS_HEADERS =
  'The Lab needs two headers that this server doesn’t send (Cross-Origin-Opener-Policy and Cross-Origin-Embedder-Policy). A service worker can add them in your browser. It doesn’t store anything, and you can remove it here.';
const RESTART_DELETES =
  'A restart keeps the programs in the editor, and deletes your other files and packages.';
const ESCAPE = String.fromCharCode(27);

/** Imports the WebContainer code. It's large, so it only loads when the reader starts the Lab. */
const importPageContainer = () => import('../../../runtime/webcontainer/page-container.ts');

export class LabSession {
  readonly isolation: Signal<Isolation | undefined> = signal(undefined);
  /**
   * The Lab's lifecycle phase. `late` (slow to start) and `broken` (needs a restart) come from
   * `ContainerState`. After `failed`, the reader can try again.
   */
  readonly phase: Signal<'closed' | 'starting' | 'late' | 'failed' | 'open' | 'broken'> = signal('closed');
  /** Whether the Lab can't be started again until the page is reloaded. */
  readonly needsReload: Signal<boolean> = signal(false);
  /** The running Lab. During a restart, this holds the old one until the new one has booted. */
  readonly lab: Signal<Lab | undefined> = signal(undefined);
  readonly status: Signal<string> = signal('Start the Lab, and try these commands.');
  /** The program in the editor. */
  readonly file: Signal<string> = signal('cluster.ts');
  /** Each program's draft, by its file's name. */
  readonly drafts: ReadonlyMap<string, Draft> = new Map(
    Object.entries(programs).map(([file, original]) => [file, new Draft({ key: labKey(file), original })]),
  );
  readonly log: Signal<string> = signal('');
  #containerAbort = new AbortController();
  #controlPlane: ClusterServer | undefined;
  #writing: Promise<void> = Promise.resolve();
  #latestRunId = 0;

  constructor() {
    for (const file of this.drafts.keys())
      computed(() => this.#allowedText(file)).subscribe((text) => this.#write(file, text));
    for (const { conflicts } of this.drafts.values())
      conflicts.subscribe(({ length }) => length > 0 && (this.status.value = CONFLICT_MESSAGE));
  }

  /** A signal that aborts when the current container fails to start or is restarted. */
  get containerSignal(): AbortSignal {
    return this.#containerAbort.signal;
  }

  /**
   * Whether the program was imported from a file, and the reader hasn't yet allowed it to use the internet.
   */
  needsConsent(file: string): boolean {
    return !this.drafts.get(file)?.origin.value.mayUseNetwork;
  }

  textOf(file: string): string {
    return this.drafts.get(file)?.text.value ?? '';
  }

  /**
   * Returns the text to write to the container. The terminal can run any file there, so an imported program
   * is replaced with the book's version until the reader allows it.
   */
  #allowedText(file: string): string {
    return this.needsConsent(file) ? (programs[file] ?? '') : this.textOf(file);
  }

  async checkIsolation(): Promise<void> {
    const result = await checkIsolation();
    this.isolation.value = result;
    if (result.kind === 'impossible') this.status.value = `The Lab can’t start here. ${result.why}`;
    if (result.kind === 'possible') this.status.value = NEEDS_HEADERS;
  }

  async changeIsolation(change: () => Promise<void>): Promise<void> {
    try {
      await change();
      reloadIfSafe();
    } catch (error) {
      this.status.value = `Couldn’t add or remove the service worker: ${messageOf(error)}`;
    }
  }

  async start(): Promise<void> {
    this.phase.value = 'starting';
    this.#containerAbort = new AbortController();
    const draftsOpened = this.#openDrafts();
    try {
      const [{ Lab }, { followContainer, needsReload }] = await load('the Lab', () =>
        Promise.all([import('./container.ts'), importPageContainer()]),
      );
      await draftsOpened;
      followContainer((state) => {
        this.needsReload.value = needsReload();
        this.#handleContainerState(state);
      }, this.#containerAbort.signal);
      const mounted = Object.fromEntries(
        Object.keys(programs).map((file) => [file, this.#allowedText(file)]),
      );
      this.lab.value = await Lab.boot({ load: createAssetLoader(runtimeFolder), programs: mounted });
    } catch (error) {
      this.#containerAbort.abort();
      this.phase.value = 'failed';
      this.status.value = `${messageOf(error)} ${NOT_NEEDED}`;
      return;
    }
    this.phase.value = 'open';
    await this.run();
  }

  async #openDrafts(): Promise<void> {
    const work = (
      await load('your saved work', () => import('../../state/saved-work/page-work.ts'))
    ).pageWork();
    await Promise.all([...this.drafts.values()].map((draft) => draft.open(work)));
  }

  /** Restarts the container. The reader's programs are preserved, and everything else in it is lost. */
  async restart(): Promise<void> {
    this.#latestRunId++; // Ignores the old container's program from now on.
    this.#controlPlane = undefined;
    this.#containerAbort.abort();
    this.phase.value = 'starting';
    this.status.value = 'The Lab is restarting.';
    (await importPageContainer()).restartContainer().catch(() => {}); // `start` waits for it, and reports a failure.
    await this.start();
  }

  save(file: string, text: string): void {
    if (text !== this.textOf(file)) this.drafts.get(file)?.write(text);
  }

  #write(file: string, text: string): void {
    this.#writing = this.#writing
      .then(() => this.lab.peek()?.write(file, text))
      .catch((error: unknown) => {
        this.status.value = `Couldn’t save ${file}: ${messageOf(error)}`;
      });
  }

  async allowAndRun(): Promise<void> {
    const draft = this.drafts.get(this.file.peek());
    draft?.allowRuns();
    draft?.allowNetwork();
    await this.run();
  }

  /** Stops the program that's running, and serves the cluster of the one in the editor. */
  async run(): Promise<void> {
    const [file, lab] = [this.file.peek(), this.lab.peek()];
    if (this.needsConsent(file)) {
      this.status.value = `${file} didn’t run. Read it, and then press “Allow and run”, or Reset.`;
      return;
    }
    const run = ++this.#latestRunId;
    const isCurrent = (): boolean => run === this.#latestRunId;
    this.status.value = `${file} is starting.`;
    const isStuck = (await this.#controlPlane?.stop()) === false;
    await this.#writing;
    if (!isCurrent() || !lab) return;
    this.log.value = '';
    const controlPlane = await lab.serve(file, (text) => isCurrent() && this.#print(text));
    if (!isCurrent()) return void controlPlane.stop();
    this.#controlPlane = controlPlane;
    const url = await controlPlane.url;
    if (url && isCurrent()) {
      this.phase.value = 'open';
      this.status.value = `${file} is running. Its API server is at ${url}.`;
    }
    const { exitCode, isPortTaken } = await controlPlane.exit;
    if (!isCurrent()) return;
    // The program that didn't stop still has the port, and only a new container frees it.
    if (isStuck && isPortTaken)
      this.#handleContainerState({
        kind: 'broken',
        words: `The previous program is stuck, so ${file} can’t use its port.`,
      });
    else this.status.value = `${file} exited with code ${exitCode}. Its output says why.`;
  }

  #print(text: string): void {
    this.log.value = (this.log.peek() + withoutColors(text)).slice(-LOG_CHARACTERS_MAX);
  }

  #handleContainerState(state: ContainerState): void {
    if (state.kind === 'starting') this.status.value = state.words;
    if (state.kind === 'broken') this.status.value = `${state.words} ${RESTART_DELETES}`;
    if (state.kind === 'late')
      this.status.value = `${state.words} If it starts after all, the Lab opens. ${NOT_NEEDED}`;
    if (state.kind === 'late' || state.kind === 'broken') this.phase.value = state.kind;
  }
}

const withoutColors = (text: string): string =>
  text.replaceAll('\r\n', '\n').replace(new RegExp(`${ESCAPE}\\[[\\d;]*m`, 'g'), '');

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
