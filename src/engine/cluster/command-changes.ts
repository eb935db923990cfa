/** Decides whether a terminal command changes the cluster, or only looks at it. */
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

/** Whether a command line would have changed an object, but kubectl didn't find the object. */
export const missesItsObject = (line: string, output: string): boolean =>
  /(^|\b(kubectl|k) )(annotate|debug|delete|edit|expose|label|patch|replace|scale|set) /.test(line) &&
  /NotFound|No resources found/.test(output);

/** Whether a line opens a local port, which only works for as long as its cluster keeps running. */
export const opensLocalPort = (line: string): boolean =>
  /(^|\s)port-forward\s|(^|kubectl )proxy\b/.test(line);

/** Matches the command lines that change a machine's files, processes or network. */
const CHANGING_COMMANDS = [
  /^(chmod|chown|cp|dd|fallocate|kill|killall|ln|mkdir|mv|nano|pkill|reboot|rm|rmdir|tee|touch|truncate|vim?)( |$)/,
  /^sed( .*)? -i/,
  /^tar -?[a-z]*x/,
  /^find .* -delete/,
  /^nginx .*-s /,
  /^sysctl .*=/,
  /^(systemctl|service|crictl)( .*)? (daemon-reload|disable|enable|kill|mask|pull|restart|rm[ip]?|start|stopp?|unmask)( |$)/,
  /^ip .* (add|del|delete|flush|replace|set)( |$)/,
];

/** Matches the start of a command that runs another command, such as `sudo` or `sh -c`. */
const WRAPPER = /^((sudo|xargs|do|then|else|(ba)?sh)( -\S+)*|(crictl|ip netns) exec( -\S+)* \S+) /;

/**
 * Whether a line changes a node or a container, through `ssh`, `kubectl exec` or `kubectl cp`. Most of these
 * changes leave no event in the trace, so this looks at the text.
 * @param input what was typed into the container
 */
export function changesMachine(line: string, input = ''): boolean {
  if (/\bcp \S+ \S+:/.test(line)) return true;
  const [, remote] = /\b(?:ssh(?: -S login| -\S+)* \S+|exec .*? --) (.*)/s.exec(line) ?? [];
  if (remote === undefined) return false;
  // An unquoted redirection writes to the workstation, which isn't part of the cluster.
  const quoted = /['"].*['"]/s.exec(remote)?.[0] ?? '';
  if (/>\s*(?!\/dev\/)[~./a-z]/i.test(`${quoted}\n${input}`)) return true;
  const commands = `${remote}\n${input}`.replace(/['"\\]/g, '').split(/[;|&(\n]/);
  return commands.some((command) => isChangingCommand(command.trim()));
}

const isChangingCommand = (command: string): boolean =>
  WRAPPER.test(command)
    ? isChangingCommand(command.replace(WRAPPER, ''))
    : CHANGING_COMMANDS.some((pattern) => pattern.test(command));
