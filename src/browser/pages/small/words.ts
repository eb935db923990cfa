/** What "Your cluster" and its download say about a run. */
import type { StoreLog } from '../../../../content/cells/small/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { counted } from '../../base/words/count-words.ts';
import { podsIn } from '../../pictures/output/trays.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import type { Outcome } from './run-aside.ts';

const errorWords = ({ file, line, message }: CellError): string =>
  file && line ? `${fileNameOf(file)}, line ${line}: ${message}` : message;

/** Compares the same commands before and after an edit. */
export function editWords(before: StoreLog, after: StoreLog): string {
  const nodesIn = (log: StoreLog) => new Map(podsIn(log).map(({ name, node }) => [name, node]));
  const [old, now] = [nodesIn(before), nodesIn(after)];
  const changes = [...new Set([...now.keys(), ...old.keys()])].flatMap((name) => {
    if (!now.has(name)) return `${name} is gone`;
    if (old.has(name) && old.get(name) === now.get(name)) return [];
    return now.get(name) ? `${name} is on ${now.get(name)}` : `${name} has no node`;
  });
  if (changes.length > 3)
    return `Your edit affects ${counted(changes.length, 'Pod')}. For example, ${changes[0]}.`;
  if (changes.length > 0) return `With your edit, ${new Intl.ListFormat('en').format(changes)}.`;
  const rowsIn = ({ commands }: StoreLog): string =>
    JSON.stringify(commands.map(({ rows }) => rows.map(({ words, admission }) => [words, admission])));
  return rowsIn(before) === rowsIn(after)
    ? 'Your edit moved no Pod.'
    : 'Your edit changed the log, and moved no Pod.';
}

export interface Verdict {
  readonly isSolved: boolean;
  readonly words: string;
}

export function challengeVerdict({ log, error }: Outcome): Verdict {
  const checks = log?.checks ?? [];
  const failed = checks.find(({ passed }) => !passed);
  if (failed || error || checks.length === 0)
    return {
      isSolved: false,
      words: failed?.words ?? (error ? errorWords(error) : 'The check didn’t run to its end.'),
    };
  const outcome = checks.findLast((check) => check.outcome)?.outcome;
  return { isSolved: true, words: outcome ? `Solved: ${outcome.replaceAll('**', '')}` : 'Solved.' };
}

/** For a run of nothing but `kubectl run nginx`. Undefined if nginx runs. */
export function nginxWarning({ log, error }: Outcome): string | undefined {
  if (error?.failure) return `Couldn’t try nginx on this cluster. ${error.message}`;
  const pods = log ? podsIn(log) : [];
  if (pods.some(({ phase }) => phase === 'Running')) return undefined;
  const [[command], [pod]] = [log?.commands ?? [], pods];
  const refusal = command?.rows.find(({ kind }) => kind === 'refusal')?.detail;
  let why = pod ? `It stays ${pod.phase}${pod.node ? '' : ', without a node'}.` : 'Its Pod is deleted.';
  if (error) why = errorWords(error);
  else if (command?.failed) why = command.printed;
  else if (refusal) why = `A write is refused: ${refusal}`;
  return `Plain nginx wouldn’t start on this cluster. ${why}`;
}
