/** Builds the messages about a run for the "Your cluster" page and its download. */
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import { podsIn } from '../../pictures/output/trays.tsx';
import { fileNameOf } from '../../widgets/cell/source.ts';
import type { LogOrError } from '../../widgets/cluster/log-or-error.ts';

const formatError = ({ file, line, message }: CellError): string =>
  file && line ? `${fileNameOf(file)}, line ${line}: ${message}` : message;

/**
 * Describes how an edit changed where the Pods end up, given logs of the same commands before and after it.
 */
export function describeEdit(before: StoreLog, after: StoreLog): string {
  const nodesIn = (log: StoreLog) => new Map(podsIn(log).map(({ name, node }) => [name, node]));
  const [old, now] = [nodesIn(before), nodesIn(after)];
  const changed = [...new Set([...now.keys(), ...old.keys()])].filter(
    (name) => old.has(name) !== now.has(name) || old.get(name) !== now.get(name),
  );
  const placeOf = (name: string): string => {
    if (!now.has(name)) return 'gone';
    return now.get(name) ? `on ${now.get(name)}` : 'without a node';
  };
  const clauses = [...new Set(changed.map(placeOf))].map((place) => {
    const names = changed.filter((name) => placeOf(name) === place);
    return `${names.join(' and ')} ${names.length > 1 ? 'are' : 'is'} ${place}`;
  });
  if (changed.length > 2) return `Your edit changed where ${changed.length} Pods end up.`;
  if (changed.length > 0) return `With your edit, ${clauses.join(', and ')}.`;
  const rowsIn = ({ commands }: StoreLog): string =>
    JSON.stringify(commands.map(({ rows }) => rows.map(({ words, admission }) => [words, admission])));
  return rowsIn(before) === rowsIn(after)
    ? 'Your edit moved no Pod.'
    : 'Your edit changed the log, and moved no Pod.';
}

export interface ChallengeVerdict {
  readonly isSolved: boolean;
  readonly words: string;
}

export function readChallengeVerdict({ log, error }: LogOrError): ChallengeVerdict {
  const checks = log?.checks ?? [];
  const failed = checks.find(({ passed }) => !passed);
  if (failed || error || checks.length === 0)
    return {
      isSolved: false,
      words: failed?.words ?? (error ? formatError(error) : 'The check didn’t run to its end.'),
    };
  const outcome = checks.findLast((check) => check.outcome)?.outcome;
  return { isSolved: true, words: outcome ? `Solved: ${outcome.replaceAll('**', '')}` : 'Solved.' };
}

/** Explains why nginx didn't start in a run of only `kubectl run nginx`. Returns undefined if it started. */
export function describeNginxFailure({ log, error }: LogOrError): string | undefined {
  if (error?.failure) return `Couldn’t try nginx on this cluster. ${error.message}`;
  const pods = log ? podsIn(log) : [];
  if (pods.some(({ phase }) => phase === 'Running')) return undefined;
  const [[command], [pod]] = [log?.commands ?? [], pods];
  const refusal = command?.rows.find(({ kind }) => kind === 'refusal')?.detail;
  let why = pod ? `It stays ${pod.phase}${pod.node ? '' : ', without a node'}.` : 'Its Pod is deleted.';
  if (error) why = formatError(error);
  else if (command?.failed) why = command.printed;
  else if (refusal) why = `A write is refused: ${refusal}`;
  return `Plain nginx wouldn’t start on this cluster. ${why}`;
}
