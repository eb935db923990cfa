/** The kubectl commands of a run, which are the subjects of steps 1 to 4. */
import type { EventKind, KubeObject, TraceEvent } from '#engine';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';

export interface Command {
  /** The line without `kubectl`, and with a number if it was typed before. */
  readonly subject: string;
  readonly line: string;
  /** What kubectl itself did. */
  readonly events: TraceEvent[];
}

/** The commands that have an event of one of these kinds. */
export function commandsWith(run: Run, ...kinds: readonly EventKind[]): Command[] {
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
      // A command that watches can be woken by something that an earlier command caused.
      if (!owner || !running.has(owner)) owner = [...running].at(-1);
      owner?.events.push(event);
    }
    if (!owner) continue;
    owners.set(event.id, owner);
    if (event.kind === 'command.finished') running.delete(owner);
  }
  return commands.filter(({ events }) => events.some(({ kind }) => kinds.includes(kind)));
}

/** The Pod that `kubectl run` built. `kubectl create` builds other kinds. */
export const builtPod = (events: readonly TraceEvent[]): KubeObject | undefined =>
  ofKind(events, 'object.built')
    .map(({ data }) => data.object as KubeObject)
    .find(({ kind }) => kind === 'Pod');

export const subjectsOf = (commands: readonly Command[]): string[] => commands.map(({ subject }) => subject);

/** `172.18.0.2` for `https://172.18.0.2:6443`. */
export const hostOf = (server: string): string => server.replace(/^\w+:\/\/([^/]*@)?|(:\d+)?(\/.*)?$/g, '');
