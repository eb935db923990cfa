/** The kubectl commands of a run, which are the subjects of steps 1 to 4. */
import type { EventKind, KubeObject, TraceEvent } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

export interface Command {
  /** The command line without `kubectl`. A repeated command gets a number, as in `get pods (2)`. */
  readonly subject: string;
  readonly line: string;
  /** The command's events whose actor is kubectl. */
  readonly events: TraceEvent[];
}

/** The commands that have an event of one of these kinds. */
export const commandsWith = (run: Run, ...kinds: readonly EventKind[]): Command[] =>
  readCommands(run).filter(({ events }) => events.some(({ kind }) => kinds.includes(kind)));

function readCommands(run: Run): Command[] {
  const commands: Command[] = [];
  const running = new Set<Command>();
  const owners = new Map<number | undefined, Command>();
  const counts = new Map<string, number>();
  for (const event of run.events) {
    let owner = owners.get(event.cause);
    if (event.kind === 'command.started') {
      const { line } = event.data;
      const count = (counts.get(line) ?? 0) + 1;
      counts.set(line, count);
      owner = { subject: line.replace(/^kubectl /, '') + (count > 1 ? ` (${count})` : ''), line, events: [] };
      commands.push(owner);
      running.add(owner);
    } else if (event.actor === 'kubectl') {
      // Fall back to the latest running command, because a watch can be woken by an event that a finished
      // command caused.
      if (!owner || !running.has(owner)) owner = [...running].at(-1);
      owner?.events.push(event);
    }
    if (!owner) continue;
    owners.set(event.id, owner);
    if (event.kind === 'command.finished') running.delete(owner);
  }
  return commands;
}

/** Returns kubectl's events for the command with this subject. */
export const eventsOfCommand = (run: Run, subject: string): TraceEvent[] =>
  readCommands(run).find((command) => command.subject === subject)?.events ?? [];

/** Returns the Pod that `kubectl run` built. Ignores other kinds, which come from `kubectl create`. */
export const builtPod = (events: readonly TraceEvent[]): KubeObject | undefined =>
  ofKind(events, 'object.built')
    .map(({ data }) => data.object as KubeObject)
    .find(({ kind }) => kind === 'Pod');

export const subjectsOf = (commands: readonly Command[]): string[] => commands.map(({ subject }) => subject);

/** Returns a URL's host, such as `172.18.0.2` for `https://172.18.0.2:6443`. */
export const hostOf = (server: string): string => server.replace(/^\w+:\/\/([^/]*@)?|(:\d+)?(\/.*)?$/g, '');
