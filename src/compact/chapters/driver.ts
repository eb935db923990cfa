/** Runs a chapter's commands, and outputs a `ChapterLog`. */
import { host, readFile } from '#engine';
import { bugWords, CHAPTERS, CutOff, report } from '../driver/bugs.ts';
import { parseCommands } from '../driver/command-file.ts';
import { CHARS_MAX, nodesOf } from '../driver/log-of.ts';
import { joinNotes, noteOn } from '../driver/notes.ts';
import { textOf } from '../driver/store-log.ts';
import type { KubeObject } from '../objects.ts';
import type { ChapterCommand, ChapterLog, Question } from './chapter-log.ts';
import { hintAtMethods } from './checked-runtime.ts';
import { CompactCluster } from './cluster.ts';
import { runChapterLine } from './commands.ts';
import { buildChapterCommand, COLUMNS } from './event-rows.ts';
import { withoutRepeatedNotes } from './notes/repeats.ts';
import { noteOnSelector } from './notes/requests.ts';
import { CHAPTER_NOTES } from './notes/rules.ts';
import { recordGaps } from './notes/used-fields.ts';
import type { ReaderFiles } from './reader-files.ts';

const LOG_IS_FULL = 'The log is full, so the run ends before this command. Remove some commands.';

/** Reads the commands in a file, each after a dash. */
export function readCommands(file: string): string[] {
  // A link may lack the file.
  if (host.files && !(file in host.files)) return [];
  return parseCommands(readFile(file)).map(({ command }) => command);
}

export async function runCluster(files: ReaderFiles, lines: string[], chapter = 1): Promise<void> {
  const cluster = new CompactCluster(files, runChapterLine);
  const { terminal } = cluster;
  const log: ChapterLog = {
    kind: 'store-log',
    fileCount: Object.keys(files).length,
    initialNodes: terminal.objects('Node'),
    columns: COLUMNS,
    commands: [],
    folded: lines.lastIndexOf('clear') + 1,
    ...nodesOf(terminal.network),
  };
  let chars = 0;
  for (const line of lines) {
    const command = chars <= CHARS_MAX && (await runCommand(line, cluster));
    chars += JSON.stringify(command).length;
    if (command && chars <= CHARS_MAX) {
      if (chapter > 1) hideSentStatus(command);
      log.commands.push(command);
      Object.assign(log, nodesOf(terminal.network));
    } else log.commands.push({ line, printed: LOG_IS_FULL, failed: true, rows: [], more: 0 });
  }

  for (const [path, at] of cluster.journal.queries) {
    const [command, words] = [log.commands[at], noteOnSelector(path, terminal.store)];
    if (!command || !words) continue;
    command.note = joinNotes({ words }, command.note);
    // The other kubelets have the same mistake.
    break;
  }

  const errors = terminal.typed.flatMap(({ entries }) => entries.filter((entry) => entry.kind === 'error'));
  if (chars > CHARS_MAX || errors.some(({ error }) => error instanceof CutOff)) log.isCutOff = true;
  const { thrown } = terminal.network;
  if (thrown) {
    const hint = hintAtMethods(thrown.bug.message);
    if (hint) thrown.bug.hint = hint;
    report(thrown, CHAPTERS);
    log.bug = thrown.bug;
  }
  if (cluster.journal.gaps.length > 0) log.gaps = cluster.journal.gaps;
  const shown = withoutRepeatedNotes(log);
  host.output(shown as never, formatLog(shown));
}

/** Answers each command on a copy of its cluster. None of the reader's files run. */
export async function answerQuestions(questions: Question[]): Promise<void> {
  const commands: ChapterCommand[] = [];
  for (const { line, objects, sandboxes } of questions) {
    const cluster = new CompactCluster({}, runChapterLine);
    const { terminal, runtimes } = cluster;
    const keyOf = ({ kind, metadata }: KubeObject): string => `${kind.toLowerCase()}s/${metadata.name}`;
    for (const each of terminal.store.list()) terminal.store.delete(keyOf(each));
    // Keep each object's `resourceVersion`, which the store replaces.
    for (const each of objects) terminal.store.put(keyOf(each), each).metadata = each.metadata;
    for (const each of sandboxes) runtimes.get(each.node)?.restore(each);
    const { note, ...command } = await runCommand(line, cluster);
    commands.push({ ...command, rows: [], ...(command.failed && { note }) });
  }
  host.output({ kind: 'store-log', columns: [], commands, folded: 0, nodes: [] } as never, '');
}

async function runCommand(line: string, cluster: CompactCluster): Promise<ChapterCommand> {
  const { terminal, journal } = cluster;
  const typed = await terminal.type(line);
  recordGaps(typed, journal);
  const aboutCopy = journal.copies.takeNote(typed.entries, terminal.objects('Pod'));
  if (aboutCopy) journal.note(aboutCopy);
  return { ...buildChapterCommand(typed), note: noteOn(typed, cluster, CHAPTER_NOTES) };
}

/** The status that run.ts sends is chapter 1's lesson, and would repeat for each Pod of a later chapter. */
function hideSentStatus(command: ChapterCommand): void {
  command.rows = command.rows.filter(
    ({ event, file }) => event?.type !== 'status-dropped' || file !== 'run.ts',
  );
  for (const { event } of command.rows) if (event?.type === 'sent') delete Object(event.body).status;
}

/** The log as Node.js prints it, with its notes and its bug. */
function formatLog(log: ChapterLog): string {
  const commands = log.commands.map((command) => ({
    ...command,
    printed: [command.printed, command.note?.words].filter(Boolean).join('\n'),
  }));
  return textOf({ ...log, commands, problem: log.bug && bugWords(log.bug) });
}
