/** Describes how nginx replied to the request that ends an edited run (see request-pod.ts). */
import type { Reply } from '@one-pod/simulator/workbench/requests/request-pod.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { isReady } from '../../questions/pod-state.ts';
import { objectsOf } from '../../questions/versions.ts';
import { formatList } from '../../words.ts';
import { clipMessage } from '../sentence.ts';
import { imageOf } from './container-steps.ts';
import { mainContainerOf } from './difference.ts';

/** Returns the main container's reply. Between two crashes, a reply only counts if it can explain them. */
export function replyOf(edited: PodLife, original: PodLife): Reply | undefined {
  const main = mainContainerOf(edited, original);
  if (!main || edited.isDeleted) return undefined;
  const reply = edited.run.replies?.find(({ container }) => container === main.spec.name);
  if (main.exits.length > 1 && reply?.kind !== 'no workers') return undefined;
  // The contents of other tags are made up, so a success says nothing about them.
  return reply && (imageOf(main) === 'nginx' || describeBadReply(reply)) ? reply : undefined;
}

const causes: Readonly<Record<Exclude<Reply['kind'], 'answered'>, string>> = {
  'no workers': 'it has no worker processes',
  'no response': 'our request gets no response',
  'loopback only': 'it only listens on localhost',
  'cut off': 'its node can’t reach its address',
  'no port': 'it doesn’t listen on any port',
  'not started': 'its container runs no web server',
};

/** Says what's wrong with a reply, in words that follow the Pod's name. Returns undefined for a success. */
export function describeBadReply(reply: Reply | undefined): string | undefined {
  if (!reply) return undefined;
  if (reply.kind !== 'answered') return `doesn’t answer: ${causes[reply.kind]}`;
  return reply.status >= 400 ? `answers GET / with the error ${reply.status}` : undefined;
}

/** Returns the notes about a reply that the verdict has no room for. */
export function listReplyNotes(edited: PodLife, original: PodLife): string[] {
  const [reply, main] = [replyOf(edited, original), mainContainerOf(edited, original)];
  if (!reply || !main) return [];
  const { name, node, last, run } = edited;
  const problem = describeBadReply(reply);
  // If the Pod isn't ready, the verdict is about that instead of the reply.
  if (reply.kind !== 'answered' || problem)
    return [
      ...(isReady(last) ? [] : [`${name} ${problem}.`]),
      ...(reply.loggedError ? [`${name}’s log says: ${clipMessage(reply.loggedError)}`] : []),
    ];
  if (!isReady(last)) return [`${name} does answer on port ${reply.port}, if you call its address directly.`];
  const listed = main.spec.ports?.map(({ containerPort }) => containerPort) ?? [];
  return [
    ...(listed.length === 0 || listed.some((port) => reply.openPorts.includes(port))
      ? []
      : [
          `The Pod lists containerPort ${formatList(listed.map(String))}, but that doesn’t decide where nginx listens.`,
        ]),
    ...(objectsOf(run, 'NetworkPolicy').length > 0
      ? [`Our request came from ${node}. A NetworkPolicy doesn’t block a Pod’s own node.`]
      : []),
  ];
}
