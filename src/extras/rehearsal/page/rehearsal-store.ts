/** What the page shows: a manifest, the assumptions, and the report so far. */

import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { APPROVED } from '../../../browser/state/run/run.ts';
import type { Runtimes } from '../../../browser/state/run/runtimes.ts';
import { saveRehearsalManifest } from '../../../browser/state/saved-work/rehearsed-manifest.ts';
import type { InputProblem } from '../../../explain/manifest/bad-input.ts';
import { REHEARSAL } from '../../../runtime/assets.ts';
import { exitCodes } from '../../../runtime/protocol.ts';
import { CHUNK_LOADER } from '../../../runtime/sandbox/messages.ts';
import {
  defaultSetup,
  type EventName,
  type Finding,
  type RehearsalReport,
  type RehearsalSetup,
  severityOf,
  type WorkloadReport,
  worstFirst,
} from '../core/report.ts';
import type { BuiltManifest, RehearsalMessage } from '../core/show.ts';

const TIMEOUT_MINUTES = 5;

/** An undo entry: the manifest and the workload's report before a fix, and that fix's title and cost. */
interface UndoEntry {
  readonly manifest: string;
  readonly workload: WorkloadReport;
  readonly title: string;
  readonly cost: string;
}

export class RehearsalStore {
  readonly manifest = signal('');
  readonly setup = signal<RehearsalSetup>(defaultSetup);
  readonly report = signal<RehearsalReport | undefined>(undefined);
  readonly problem = signal<InputProblem | undefined>(undefined);
  readonly isRunning = signal(false);
  readonly undoStack = signal<readonly UndoEntry[]>([]);
  /**
   * The workload and the event that the reader has selected. While they're undefined, the page shows the
   * worst ones.
   */
  readonly pickedKey = signal<string | undefined>(undefined);
  readonly pickedEvent = signal<EventName | undefined>(undefined);
  readonly #runtimes: Runtimes;
  #running: AbortController | undefined;
  #latestRunId = 0;

  readonly workload: ReadonlySignal<WorkloadReport | undefined> = computed(() => {
    const workloads = this.report.value ? worstFirst(this.report.value) : [];
    return workloads.find(({ key }) => key === this.pickedKey.value) ?? workloads[0];
  });

  readonly event: ReadonlySignal<EventName> = computed(() => {
    const { findings = [], results = [] } = this.workload.value ?? {};
    const [worst] = results.toSorted((a, b) => severityOf(b.ending) - severityOf(a.ending));
    return this.pickedEvent.value ?? findings[0]?.events[0] ?? worst?.event ?? 'start';
  });

  constructor(runtimes: Runtimes) {
    this.#runtimes = runtimes;
  }

  open(manifest: string, setup = this.setup.peek()): Promise<void> {
    this.undoStack.value = [];
    this.pickedKey.value = this.pickedEvent.value = undefined;
    return this.run(manifest, setup);
  }

  /**
   * Runs again with new assumptions. Keeps the current workload and event selected, so that the reader sees
   * the effect.
   */
  changeSetup(setup: RehearsalSetup): void {
    const workload = this.workload.peek();
    if (workload) [this.pickedKey.value, this.pickedEvent.value] = [workload.key, this.event.peek()];
    void this.run(this.manifest.peek(), setup);
  }

  tryFix({ fix }: Finding): void {
    const workload = this.workload.peek();
    if (!fix || !workload) return;
    this.undoStack.value = [
      ...this.undoStack.value,
      { manifest: this.manifest.peek(), workload, title: fix.title, cost: fix.cost },
    ];
    this.pickedEvent.value = this.event.peek();
    this.pickedKey.value = workload.key;
    saveRehearsalManifest(fix.manifest);
    void this.run(fix.manifest);
  }

  undoFix(): void {
    const last = this.undoStack.value.at(-1);
    this.undoStack.value = this.undoStack.value.slice(0, -1);
    if (!last) return;
    saveRehearsalManifest(last.manifest);
    void this.run(last.manifest);
  }

  async run(manifest: string, setup = this.setup.peek()): Promise<void> {
    const runId = ++this.#latestRunId;
    this.#running?.abort();
    batch(() => {
      this.manifest.value = manifest;
      this.setup.value = setup;
      this.report.value = this.problem.value = undefined;
      this.isRunning.value = true;
    });
    const problem = await this.#call(
      'showRehearsal',
      [manifest, setup],
      () => runId === this.#latestRunId,
      ({ rehearsed }) => {
        if (rehearsed && 'report' in rehearsed) this.report.value = rehearsed.report;
        else if (rehearsed) this.problem.value = rehearsed.problem;
      },
    ).catch(({ message }: Error) => ({ message }));
    if (runId !== this.#latestRunId) return;
    this.problem.value ??= problem;
    this.isRunning.value = false;
  }

  /** Makes one manifest out of a folder's files. Kustomize is part of the engine, so this runs in the sandbox. */
  async build(texts: Readonly<Record<string, string>>, folder: string): Promise<BuiltManifest> {
    let result: BuiltManifest | undefined;
    const problem = await this.#call(
      'showBuilt',
      [texts, folder],
      () => true,
      ({ built }) => (result = built),
    );
    return result ?? { problem };
  }

  /** Calls a function of show.ts in the sandbox. */
  async #call(
    name: 'showRehearsal' | 'showBuilt',
    args: readonly unknown[],
    isCurrent: () => boolean,
    onValue: (value: { rehearsed?: RehearsalMessage; built?: BuiltManifest }) => void,
  ): Promise<InputProblem | undefined> {
    const runtimes = this.#runtimes;
    await Promise.all([runtimes.load(REHEARSAL), runtimes.warmEngine()]);
    if (!isCurrent()) return undefined;
    // Embed the arguments as JSON, so that the manifest can't run as code.
    const main = `const { ${name} } = await ${CHUNK_LOADER}('${REHEARSAL}');\nawait ${name}(...${JSON.stringify(args)});`;
    const program = { entry: 'main.js', files: { 'main.js': main } };
    let quote: string | undefined;
    const running = new AbortController();
    if (name === 'showRehearsal') this.#running = running;
    const { exitCode } = await runtimes.runner.run({
      program,
      purpose: 'page',
      origin: APPROVED,
      signal: running.signal,
      timeoutMs: TIMEOUT_MINUTES * 60_000,
      onMessage: (message) => {
        if (message.type !== 'output' || !isCurrent()) return;
        if (message.output.kind === 'view' && message.output.view.kind === 'object')
          onValue(Object(message.output.view.value));
        if (message.output.kind === 'error') quote ??= message.output.error.message;
      },
    });
    if (exitCode === 0) return undefined;
    if (exitCode === exitCodes.timedOut)
      return {
        message: `This took more than ${TIMEOUT_MINUTES} minutes, so we stopped it. Try fewer workloads or fewer replicas.`,
      };
    return {
      message: "Couldn't finish this rehearsal.",
      quote,
    };
  }
}

export interface StoreProps {
  readonly store: RehearsalStore;
}
