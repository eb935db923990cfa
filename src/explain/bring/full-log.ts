/** Builds the log that a chapter shows for a run of the full cluster. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import type { Command, Row, StoreLog } from '../../compact/driver/store-log.ts';
import type { KubeObject } from '../../compact/objects.ts';
import { type PodHistory, readPodHistories } from '../questions/pod-history.ts';
import { failureReasonOf, stateOf } from '../questions/pod-state.ts';
import { nameOf, type Run } from '../questions/run.ts';
import { isPromptsOwn, type PlanMoment } from './plan.ts';

/** The indexes of the chapters' columns. */
const [SERVER, SCHEDULER, KUBELET] = [1, 2, 3];
const WARNINGS_MAX = 3;

/** What the rows are about: a command, and the Pod that it has sent. */
export interface LogSubject {
  readonly command: number;
  readonly pod: string | undefined;
  /** The API server's message, if it has rejected the Pod. */
  readonly rejection?: string | undefined;
}

export function buildFullLog(
  log: ChapterLog,
  { results }: PlanMoment,
  trace: Run,
  subject: LogSubject,
): StoreLog {
  const commands = log.commands.map((command, at): Command => {
    const [{ line }, result] = [command, results[at]];
    const { printed = '', failed = false } = result ?? (isPromptsOwn(command) ? command : {});
    const isSkipped = !result && !isPromptsOwn(command);
    const note = isSkipped ? { words: 'The full cluster didn’t repeat this command.' } : undefined;
    const rows = at === subject.command ? buildRows(subject, trace, result?.from ?? 0) : [];
    return { line, printed: printed.trimEnd(), failed, note, rows, more: 0 };
  });
  return { kind: 'store-log', columns: log.columns, folded: log.folded, commands, nodes: [], waiting: [] };
}

function buildRows({ pod, rejection: detail }: LogSubject, trace: Run, from: number): Row[] {
  if (detail) return [{ kind: 'refusal', tone: 'bad', column: SERVER, words: `rejects ${pod}`, detail }];
  const named = readPodHistories(trace, true).filter(({ key }) => nameOf(key) === pod);
  const history = named.find(({ writes }) => (writes[0]?.id ?? 0) > from) ?? named.at(-1);
  return history ? describeHistory(history) : [];
}

/** Lists the Pod's main writes, and its Events that are warnings. */
function describeHistory({ key, writes, reports, last, deletion, isRemoved }: PodHistory): Row[] {
  const rowOf = (write: PodHistory['writes'][number] | undefined, column: number, words: string): Row[] =>
    write ? [{ revision: write.data.revision, column, words, object: write.data.value as KubeObject }] : [];
  const [name, node] = [nameOf(key), last.spec.nodeName];
  const binding = writes.find(({ data }) => (data.value as KubeObject).spec?.nodeName);
  const warnings = reports.filter(
    ({ type, reason = '' }) => type === 'Warning' || /Preempt|Evict/.test(reason),
  );
  const distinct = warnings.filter(
    ({ reason }, at) => warnings.findIndex((each) => each.reason === reason) === at,
  );
  const status = failureReasonOf(last) ?? (stateOf(last) === 'not ready' ? 'not ready' : last.status?.phase);
  return [
    ...rowOf(writes[0], SERVER, `stores ${key.replace(/^default\//, '')}`),
    ...rowOf(binding === writes[0] ? undefined : binding, SCHEDULER, `binds ${name} to ${node}`),
    ...distinct.slice(0, WARNINGS_MAX).map(
      ({ reason = '', message, source }): Row => ({
        kind: 'refusal',
        tone: 'bad',
        column: source?.component === 'kubelet' ? KUBELET : SCHEDULER,
        words: reason,
        detail: message,
      }),
    ),
    ...(deletion
      ? [
          {
            kind: 'log',
            column: SERVER,
            words: `${isRemoved ? 'deletes' : 'marks as Terminating:'} ${name}`,
          } as const,
        ]
      : rowOf(last.status?.startTime ? writes.at(-1) : undefined, KUBELET, `reports ${status}`)),
  ];
}
