/**
 * The terminal's state and actions. `submit` splits what was typed into commands (command-lines.ts), and runs them one
 * after the other on the store's cluster (running-command.ts). widgets/terminal draws the signals.
 */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type CommandResult, exitCodes, type Pace } from '../../../runtime/protocol.ts';
import { browserStorage } from '../../base/dom/browser-storage.ts';
import type { RunCommand } from '../run/live-run.ts';
import type { PageStore } from '../run/page-store.ts';
import {
  availableCommandsHint,
  isManifest,
  parseTerminalCommand,
  splitCommandLines,
  type TerminalCommand,
  unwrapSshLine,
} from './command-lines.ts';
import { CommandHistory } from './history.ts';
import { InputLine } from './line.ts';
import { type TerminalEntry, TerminalLog } from './log.ts';
import { type EditorResult, type FileOptions, OpenFile } from './open-file.ts';
import { PageFiles } from './page-files.ts';
import { RunningCommand } from './running-command.ts';

/**
 * How long the cluster's clock follows real time after a command, so that the picture shows the command's
 * effect.
 */
const FOLLOWED_MS = 5_000;
const FOLLOWED_EVERY_MS = 250;

const HELP = `${availableCommandsHint} "kubectl --help" lists the commands, and "kubectl run --help" explains one of them. Tab completes a word. The up and down arrows bring back earlier commands, and Ctrl+R searches them. Ctrl+U cuts the line, and Ctrl+Y brings it back. To apply a manifest, paste it here, or type vi and a file name.`;
const INCOMPLETE =
  'Your command isn’t complete. Close the quotation mark or the loop, or end the text with the word after << on a line of its own.';
const BACK_AT_MOMENT = 'Time passed during that command. The next one starts at the picture’s moment again.';
const DOTFILE_NOT_SAVED = 'This file only lasts until you leave the page.';
const ONLY_FILES_COUNT =
  'That change only lasts until the next run. To keep it, make it in the files, because only they count.';
const editInTab = (name: string): string => `The terminal can’t change ${name}. Edit it in its tab instead.`;

interface TerminalSettings {
  /**
   * A storage prefix for a separate set of files, as for an attempt at a mystery. With a prefix, files that
   * commands write are saved too.
   */
  readonly filesPrefix?: string;
  /** Whether the terminal only inspects a card's runs. It then can't change the card's files. */
  readonly followsCard?: boolean;
}

export class Terminal {
  readonly store: PageStore;
  readonly files: PageFiles;
  readonly followsCard: boolean;
  followedMs: number = FOLLOWED_MS;
  readonly log: TerminalLog = new TerminalLog();
  /** A message for the reader, which is shown until the next command. */
  readonly message: Signal<string> = signal('');
  readonly running: Signal<RunningCommand | undefined> = signal();
  readonly file: Signal<OpenFile | undefined> = signal();
  /** The node that the reader has logged in to. */
  readonly login: Signal<CommandResult['login']> = signal();
  /** Whether what's typed goes to a program in a container. */
  readonly isInContainer: ReadonlySignal<boolean> = computed(() => !!this.running.value?.input.value);
  readonly #commands = new InputLine(new CommandHistory(browserStorage()));
  readonly #containerLines = new InputLine(new CommandHistory(undefined));
  readonly #hasOwnFiles: boolean;
  #lastFile = 'pod.yaml';
  /** The ID of the run that answered the last command, or 'picture' if that was at the picture's moment. */
  #lastRunId: number | 'picture' | undefined;
  /** Resolves when everything that was typed so far is done. */
  #queue: Promise<void> = Promise.resolve();
  #following: ReturnType<typeof setInterval> | undefined;
  readonly #closing = new AbortController();

  constructor(store: PageStore, { filesPrefix, followsCard = false }: TerminalSettings = {}) {
    this.store = store;
    this.followsCard = followsCard;
    this.files = new PageFiles(browserStorage(), filesPrefix);
    this.#hasOwnFiles = filesPrefix !== undefined;
    store.cardFiles.subscribe((files) => {
      for (const [name, text] of Object.entries(files)) this.files.addExample(name, text);
    });
    if (followsCard) computed(() => store.run.value?.id).subscribe(() => this.log.markOutdated());
  }

  /** The files that only the card can change. */
  get #cardFiles(): Readonly<Record<string, string>> {
    return this.followsCard ? this.store.cardFiles.peek() : {};
  }

  #isCardFile(name: string): boolean {
    return Object.hasOwn(this.#cardFiles, name.replace(/^\.\//, ''));
  }

  get line(): InputLine {
    return this.isInContainer.value ? this.#containerLines : this.#commands;
  }

  /** The current prompt: `$`, or that of the node or container that gets the next line. */
  get prompt(): string {
    return (this.isInContainer.value ? this.running.value?.prompt.value : this.login.value?.sign) ?? '$';
  }

  /**
   * Runs the typed or pasted text, and resolves when its commands have ended. A manifest opens in the editor
   * instead.
   */
  async submit(text: string): Promise<void> {
    const running = this.running.value;
    if (running?.input.value) {
      if (text.trim()) this.line.history.add(text);
      return running.input.value.add(text);
    }
    if (text.trim() === '') return;
    if (isManifest(text)) return this.edit(this.files.add(text));
    const lines = splitCommandLines(text);
    if (!lines) {
      this.line.write(`${text}\n`);
      this.message.value = INCOMPLETE;
      return;
    }
    this.line.history.add(text.trim());
    this.message.value = running ? `${running.entry.line} is still running. Your command comes next.` : '';
    this.#queue = this.#queue.then(async () => {
      for (const line of lines) if (this.#closing.signal.aborted || !(await this.#runLine(line))) break;
    });
    await this.#queue;
  }

  /** Runs a command without logging it. After `close`, it can't reach the cluster that replaces this one. */
  send(command: RunCommand, pace?: Pace): Promise<CommandResult> {
    return this.store.command(command, pace, this.#closing.signal);
  }

  /** Completes the word before the caret. Resolves to false if there are no candidates. */
  async complete(caret: number): Promise<boolean> {
    const { text } = this.line;
    await this.#queue;
    const start = this.login.value ? `ssh ${this.login.value.host} ` : '';
    const completions = await this.store.complete(start + text.slice(0, caret), this.files.names);
    if (this.line.text !== text) return true;
    if (!completions?.candidates.length) return false;
    this.line.complete(caret, { ...completions, from: completions.from - start.length });
    this.message.value = '';
    return true;
  }

  /** Opens one of the terminal's files, by default the last one. Resolves when the editor has closed. */
  async edit(name: string = this.#lastFile, hasViKeys = false): Promise<void> {
    if (this.file.value) return;
    if (this.#isCardFile(name)) return this.log.addNote(editInTab(name));
    this.#lastFile = name;
    // Fetch a missing file from the simulated workstation, which has the kubeconfig and a mystery's setup
    // files.
    if (
      (this.#hasOwnFiles || this.followsCard || name.startsWith('~/')) &&
      this.files.read(name) === undefined
    ) {
      const { stdout, exitCode } = await this.send({ kind: 'kubectl', line: `cat ${name};` });
      if (exitCode === exitCodes.ok) this.files.addFromCommand(name, stdout);
    }
    const keep = (text: string): void => {
      this.files.write(name, text);
      this.message.value = name.startsWith('~/.') ? DOTFILE_NOT_SAVED : '';
    };
    const { verb } = await this.#open({ name, text: this.files.read(name) ?? '', hasViKeys, autosave: keep });
    if (verb) void this.submit(`${verb} -f ${name}`);
  }

  /** Adds a command that ran before this terminal was there, such as a mystery's symptom. */
  showEarlier(line: string, output: string, exitCode: number): void {
    const { host, command = line } = unwrapSshLine(line) ?? {};
    this.log.addCommand(host ? `root@${host}#` : '$', command, { text: output.trimEnd(), exitCode });
  }

  /** Shows what another tab has written to the open file. */
  reloadFile(): void {
    const file = this.file.value;
    if (file?.isAutosaved) file.text.value = this.files.read(file.name) ?? file.text.value;
  }

  /** Stops the running command, and drops those that wait. */
  close(): void {
    this.#closing.abort();
    clearInterval(this.#following);
    if (this.running.value) this.running.value.isInterrupted = true;
  }

  /** Runs one command line, and returns whether the next line should run. */
  async #runLine(line: string): Promise<boolean> {
    const typed = parseTerminalCommand(line, this.login.value?.host);
    const answer = (text: string, exitCode: number = exitCodes.ok): void =>
      void this.log.addCommand(this.prompt, line, { text, exitCode });
    switch (typed.kind) {
      case 'clear':
        this.log.clear();
        return true;
      case 'help':
        answer(HELP);
        return true;
      case 'history':
        answer(this.line.history.lines.join('\n'));
        return true;
      case 'refused':
        answer(typed.words, exitCodes.failed);
        return !typed.stops;
      case 'edit':
        await this.edit(typed.file, typed.hasViKeys);
        return false;
      default:
        return this.#run(typed, typed.kind === 'kubectl' && !typed.isScript ? `kubectl ${typed.line}` : line);
    }
  }

  async #run(
    typed: Extract<TerminalCommand, { kind: 'kubectl' | 'sleep' }>,
    shown: string,
  ): Promise<boolean> {
    const running = new RunningCommand(this.log.addCommand(this.prompt, shown), {
      edit: async (file, isAgain) => {
        const opened = this.#open({ ...file, hasViKeys: true });
        if (isAgain) this.message.value = "Your change wasn't saved. The reason is at the top of the text.";
        return (await opened).saved;
      },
      note: (text) => this.log.addNote(text),
      killRun: () => this.store.stop(),
    });
    this.running.value = running;
    const wasAtPicture = this.store.isAtPicture.value;
    const result = await this.send(
      typed.kind === 'sleep'
        ? typed
        : {
            kind: 'kubectl',
            line: typed.line,
            files: { ...this.files.neededBy(typed.line), ...this.#cardFiles },
          },
      running.pace,
    );
    // Save files written with `<<EOF`, since the reader typed their content.
    const shouldSave = this.#hasOwnFiles || (typed.kind === 'kubectl' && typed.hasDocument);
    for (const [name, text] of Object.entries(result.files ?? {}))
      if (!this.#isCardFile(name)) this.files[shouldSave ? 'write' : 'addFromCommand'](name, text);
    for (const name of result.removed ?? []) if (!this.#isCardFile(name)) this.files.remove(name);
    running.finish(this.#refuseCardFiles(result));
    this.running.value = undefined;
    this.login.value = result.login;
    this.message.value = '';
    this.#rescueEdit();
    if (wasAtPicture) this.#lastRunId = 'picture';
    if (this.followsCard) this.#noteWhatCounts(result);
    else if (!wasAtPicture || this.store.isClusterChanged.value) this.#noteClusterChange(running.entry);
    if (result.hasPassedTime) this.log.addNote(BACK_AT_MOMENT);
    this.#followRealTime();
    return !running.isInterrupted;
  }

  /** A change to a card's file is discarded, so it mustn't look like a success, unless the cluster changed too. */
  #refuseCardFiles(result: CommandResult): CommandResult {
    const file = Object.keys(result.files ?? {}).find((name) => this.#isCardFile(name));
    if (!file || result.hasChangedCluster) return result;
    const stderr = `error: open ${file}: permission denied\n`;
    return { ...result, stdout: '', stderr, screen: stderr, exitCode: exitCodes.failed };
  }

  async #open(options: FileOptions): Promise<EditorResult> {
    // A command such as `kubectl edit` may need the editor while another file is open, so close that file
    // first.
    this.file.value?.saveAndClose();
    const file = new OpenFile(options);
    this.message.value = '';
    this.file.value = file;
    const closed = await file.closed;
    if (this.file.value === file) this.file.value = undefined;
    return closed;
  }

  /** If a new run has ended the command while its editor was open, the text goes into a file. */
  #rescueEdit(): void {
    const file = this.file.value;
    if (!file || file.isAutosaved) return;
    if (file.isChanged.value) {
      this.#lastFile = this.files.add(file.text.value);
      this.log.addNote(`The command ended before you saved. Your text is in ${this.#lastFile}.`);
    }
    file.discard();
  }

  /** Adds a note above the command if it ran on a different cluster than the previous command. */
  #noteClusterChange(entry: TerminalEntry): void {
    const { run, hasLostCluster } = this.store;
    const { id, title, isClusterTitle } = run.value ?? {};
    if (hasLostCluster.value)
      this.log.addNote("This is a new cluster. The one you left couldn't be brought back.", entry);
    else if (this.#lastRunId !== undefined && id !== this.#lastRunId)
      this.log.addNote(`On ${isClusterTitle ? title : `the cluster of ${title}`}:`, entry);
    hasLostCluster.value = false;
    this.#lastRunId = id;
  }

  /** Says that a command's change to the cluster, to the kubeconfigs in use or to a card's file doesn't count. */
  #noteWhatCounts({ files = {}, removed = [], env = {}, hasChangedCluster }: CommandResult): void {
    const file = [...Object.keys(files), ...removed].find((name) => this.#isCardFile(name));
    if (file) this.log.addNote(editInTab(file));
    if (hasChangedCluster || 'KUBECONFIG' in env) this.log.addNote(ONLY_FILES_COUNT);
  }

  #followRealTime(): void {
    clearInterval(this.#following);
    if (this.#closing.signal.aborted) return;
    const until = Date.now() + this.followedMs;
    this.#following = setInterval(() => {
      if (Date.now() > until) clearInterval(this.#following);
      else if (!this.running.value) void this.store.passTime();
    }, FOLLOWED_EVERY_MS);
  }
}
