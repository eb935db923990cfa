/**
 * Decides from the trace whether a terminal command changes the cluster, or only looks at it. For changes
 * inside a node or a container, see linux/remote-changes.ts.
 */

import { findCommand } from '../kubectl/command-line/command-path.ts';
import { splitShellWords } from '../kubectl/command-line/shell-words.ts';
import type { TraceEvent } from '../trace/events.ts';
import type { Trace } from '../trace/trace.ts';

/** Whether kubectl has changed an object since the event `after`, or a component has stopped or started. */
export const hasChangeSince = (trace: Trace, after: number): boolean =>
  trace.events.slice(after).some(({ id, kind }) => {
    if (kind !== 'etcd.put' && kind !== 'etcd.deleted') return kind.startsWith('fault.');
    return findRequest(trace, id, after)?.actor === 'kubectl';
  });

/** Returns the request that led to an event, if it was sent after the event `after`. */
function findRequest(trace: Trace, id: number, after: number): TraceEvent | undefined {
  for (let event = trace.event(id); event && event.id > after; event = trace.event(event.cause ?? 0))
    if (event.kind === 'request.sent') return event;
  return undefined;
}

/** Matches the kubectl commands that look up an object before they write. */
const READS_BEFORE_WRITING =
  /^(annotate|autoscale|debug|delete|edit|expose|label|patch|replace|rollout (pause|restart|resume|undo)|scale|set)\b/;

/** Whether a kubectl command in the trace would have changed an object, but didn't find the object. */
export const missesItsObject = (trace: Trace): boolean =>
  trace
    .ofKind('command.finished')
    .some(
      ({ data: { line, stdout, stderr } }) =>
        READS_BEFORE_WRITING.test(commandNameOf(line)) && /NotFound|No resources found/.test(stdout + stderr),
    );

/** Whether a kubectl command in the trace opens a local port, which only works while its cluster keeps running. */
export const opensLocalPort = (trace: Trace): boolean =>
  trace
    .ofKind('command.started')
    .some(({ data }) => ['port-forward', 'proxy'].includes(commandNameOf(data.line)));

/** Returns the name of a kubectl command, such as `delete` for `kubectl -n default delete pod nginx`. */
const commandNameOf = (line: string): string => findCommand(splitShellWords(line)?.slice(1) ?? []).name;
