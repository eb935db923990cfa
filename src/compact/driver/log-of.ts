/** Turns what followed from each command into rows. */
import type { KubeObject } from '../objects.ts';
import { wordsOf } from '../words.ts';
import type { Entry } from './entries.ts';
import type { Bug, Column, Command, Note, Row, ShownPod, StoreLog } from './store-log.ts';

/** A command, and what followed from it. */
export interface Typed {
  line: string;
  by: string | undefined;
  printed: string[];
  failed: boolean;
  note?: Note | undefined;
  entries: Entry[];
}

/** The parts of a `Terminal` that its log is built from. */
interface LogSource {
  typed: Typed[];
  writers: Set<string>;
  options: { own?: string | undefined; rowsShown?: number };
  bug: Bug | undefined;
  objects(kind: string): KubeObject[];
}

/** The page refuses a view that's much longer than this. */
const CHARS_MAX = 400_000;

/** The parts, in the order in which a Pod meets them. */
export const PARTS: readonly Column[] = [
  {
    title: 'controller',
    tone: 'scheduler',
    file: 'reconcile.ts',
  },
  {
    title: 'scheduler',
    tone: 'scheduler',
    file: 'schedule.ts',
  },
  { title: 'kubelets', tone: 'kubelet' },
  // The chapters' cells have one kubelet, and its runtime.
  { title: 'kubelet', tone: 'kubelet' },
  { title: 'runtime', tone: 'runtime' },
  { title: 'custom', tone: 'scheduler', file: 'custom.ts' },
];

export function logOf(terminal: LogSource): StoreLog {
  const { typed, writers, options, bug } = terminal;
  const senders = typed.flatMap(({ entries }) => entries).map(({ sender }) => sender);
  const names = [...new Set([...writers, ...senders])];
  const columns = [
    ...names
      .filter((name) => PARTS.every(({ title }) => title !== name))
      .map((title) => ({ title, tone: 'kubectl' })),
    ...PARTS.filter(({ title }) => names.includes(title)),
  ];
  return {
    kind: 'store-log',
    columns: columns.map((column) =>
      column.title === options.own ? { title: `your ${column.title}`, tone: 'reader' } : column,
    ),
    commands: fitted(typed.map((each) => commandOf(each, columns, options))),
    folded: 0,
    ...nodesOf(terminal),
    ...(bug && { bug }),
  };
}

/** In a very long log, the oldest commands lose their rows. */
function fitted(commands: Command[]): Command[] {
  let chars = 0;
  for (const command of [...commands].reverse()) {
    chars += JSON.stringify(command).length;
    if (chars <= CHARS_MAX) continue;
    command.more += command.rows.splice(0).length;
    command.printed = command.printed.replace(/\n.*/s, '\n…');
  }
  return commands;
}

function commandOf(
  { line, by, printed, failed, note, entries }: Typed,
  columns: Column[],
  { own, rowsShown = 12 }: LogSource['options'],
): Command {
  const rows: Row[] = [];
  const problems = new Set<string>();
  const counts = { write: 0, refusal: 0, log: 0, error: 0 };
  for (const entry of entries) {
    const { kind, sender } = entry;
    const column = columns.findIndex(({ title }) => title === sender);
    const row = rowOf(entry, column, own);
    // A part runs into the same problem whenever it wakes.
    if (kind === 'refusal' || kind === 'error') {
      if (problems.has(JSON.stringify(row))) continue;
      problems.add(JSON.stringify(row));
    }
    const count = ++counts[kind];
    if (count <= rowsShown) rows.push(row);
    else if (kind === 'log' && count === rowsShown + 1) rows.push({ ...row, words: '… and more lines' });
  }
  const more = Math.max(counts.write - rowsShown, 0);
  return {
    line,
    by,
    printed: printed.join('\n'),
    failed,
    note,
    rows,
    more,
  };
}

export function rowOf(entry: Entry, column: number, own?: string): Row {
  switch (entry.kind) {
    case 'write':
      return {
        column,
        revision: entry.revision,
        words: wordsOf(entry),
        object: entry.after ?? entry.before,
        admission: entry.admission,
      };
    case 'refusal':
      return {
        kind: 'refusal',
        column,
        tone: own === 'update' ? 'reader' : 'bad',
        words: `refused: ${entry.reason}`,
        detail: entry.message,
        admission: entry.byAdmission ? 'refused' : undefined,
      };
    case 'log': {
      const { kind, text, file, line } = entry;
      return {
        kind,
        column,
        tone: 'quiet',
        words: text,
        file,
        line,
      };
    }
    case 'error': {
      const { name, message, hint, file, line } = entry.bug;
      const words = `${name}: ${message}`;
      return {
        kind: 'error',
        column,
        tone: 'bad',
        words,
        detail: hint,
        file,
        line,
      };
    }
  }
}

export function nodesOf(terminal: LogSource): Pick<StoreLog, 'nodes' | 'waiting'> {
  const pods = terminal.objects('Pod').map(shownPod);
  const nodes = terminal.objects('Node').map(({ metadata: { name }, spec, status }) => ({
    name,
    places: Number(status?.allocatable?.pods) || 0,
    isCordoned: spec?.unschedulable === true,
    pods: pods.filter(({ node }) => node === name),
  }));
  const waiting = pods.filter(({ node }) => nodes.every(({ name }) => name !== node));
  return { nodes, waiting };
}

const shownPod = ({ metadata, spec, status }: KubeObject): ShownPod => ({
  name: metadata.name,
  phase: status?.phase ?? '',
  image: spec?.containers?.[0]?.image,
  node: spec?.nodeName,
});
