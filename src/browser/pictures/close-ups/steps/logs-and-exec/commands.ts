/** The kubectl commands that read a Pod or connect to it, each with the events that it caused. */
import type { TraceEvent } from '#engine';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';

const verbs = ['get', 'exec', 'logs', 'attach', 'port-forward'] as const;

export interface PodCommand {
  readonly verb: (typeof verbs)[number];
  readonly words: readonly string[];
  readonly started: TraceEvent<'command.started'>;
  finished?: TraceEvent<'command.finished'>;
  readonly events: TraceEvent[];
}

export function readPodCommands({ events }: Run): PodCommand[] {
  const commands: PodCommand[] = [];
  const owners = new Map<number | undefined, PodCommand>();
  for (const event of events) {
    const owner = owners.get(event.cause);
    if (event.kind === 'command.started') {
      const words = event.data.line.split(/\s+/).slice(1);
      const verb = verbOf(words);
      if (!verb) continue;
      const command = { verb, words, started: event, events: [] };
      commands.push(command);
      owners.set(event.id, command);
    } else if (event.kind === 'command.finished') {
      const command = commands.find(
        ({ started, finished }) => !finished && started.data.line === event.data.line,
      );
      if (command) command.finished = event;
    } else if (owner && !owner.finished) {
      owner.events.push(event);
      owners.set(event.id, owner);
    }
  }
  return commands;
}

/** Finds the command's verb, which is the first word that's neither a flag nor a flag's value. */
function verbOf(words: readonly string[]): PodCommand['verb'] | undefined {
  const first = words.find(
    (word, at) => !word.startsWith('-') && !/^-(?:\w|-[^=]+)$/.test(words[at - 1] ?? ''),
  );
  return verbs.find((verb) => verb === first);
}

/** The keys of the Pods that the command's requests name. */
export const podsNamedBy = ({ events }: PodCommand): string[] =>
  ofKind(events, 'request.sent').flatMap(
    ({ data }) => /namespaces\/([^/]+)\/pods\/([^/?]+)/.exec(data.path)?.slice(1).join('/') ?? [],
  );

export function isCommandAboutPod(command: PodCommand, key: string): boolean {
  const { verb, words, events, finished } = command;
  const paths = ofKind(events, 'request.sent').map(({ data }) => data.path);
  const named = podsNamedBy(command);
  // Ignore a `get` of a subresource, such as `get --raw` for a log.
  if (verb === 'get' && paths.some((path) => /\/pods\/[^/]+\//.test(path))) return false;
  if (named.length > 0) return named.includes(key);
  const lists = ['/api/v1/pods', `/api/v1/namespaces/${key.split('/')[0]}/pods`];
  if (verb === 'get' && paths.length > 0) return paths.some((path) => lists.includes(path));
  return Boolean(finished?.data.exitCode) && words.includes(nameOf(key));
}
