/**
 * Extracts step 18's data from the trace: a Pod's veth pair (its "cable"), and a packet that was sent through
 * it.
 */

import type { Pod, TraceEvent } from '#engine';
import {
  type CriCall,
  containerStateOf,
  containersOf,
  criCallsFor,
  nodeOf,
  type PodVeth,
  readPodVeth,
} from '../../../../../explain/questions/containers.ts';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { columnsOf } from '../../../../../explain/questions/pod-columns.ts';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, readBackdrop } from '../node/backdrop.ts';
import { shortImageName } from '../node/image-name.ts';

export interface Packet {
  /** The destination port. Undefined for a ping. */
  readonly port?: number | undefined;
  readonly outcome: 'answered' | 'refused' | 'lost';
  readonly isPluggedIn: boolean;
  /** What had been deleted from the node, if that kept the packet from entering the cable. */
  readonly missing?: 'route' | 'cable' | undefined;
}

export interface Facts {
  readonly backdrop: Backdrop;
  readonly node: string;
  /** Whether the Pod was deleted after the events that are drawn. */
  readonly isDeleted: boolean;
  /** The Pod's veth pair. Undefined if the Pod uses the node's network, or if a plugin failed. */
  readonly cable?: PodVeth | undefined;
  /** The addresses that the plugins could pick from, such as `10.244.1.x`. */
  readonly range?: string | undefined;
  readonly failure?: { readonly plugin: string; readonly message: string } | undefined;
  /** The last packet that the Pod's own node sent to its address. */
  readonly packet?: Packet | undefined;
  /**
   * Whether the pause container was running when `packet` was sent, or else at the end of the run. `running`
   * lists the other containers at that time.
   */
  readonly hasPause: boolean;
  readonly running: readonly string[];
  /** The first of the running containers. */
  readonly container?: string | undefined;
  /**
   * The container that has the Pod's name, and its image's short name. `kubectl run nginx --image redis` calls
   * a Redis container nginx, so the picture uses the image's name instead.
   */
  readonly namesake?: { readonly name: string; readonly image: string } | undefined;
  /** What kubectl shows at the end, such as `1/1 Running`. */
  readonly status: string;
}

/** Returns the label of a container's process. */
export const processNameOf = ({ namesake }: Facts, container: string): string =>
  container === namesake?.name ? namesake.image : container;

function missingFor(
  { data: { link, interfaces } }: TraceEvent<'packet.sent'>,
  { nodeEnds }: PodVeth,
): Packet['missing'] {
  if (!interfaces) return undefined;
  if (nodeEnds.some((name) => !interfaces.includes(name))) return 'cable';
  return link && nodeEnds.includes(link.name) ? undefined : 'route';
}

function rangeOf(events: readonly TraceEvent[]): string | undefined {
  const configurations = JSON.stringify(ofKind(events, 'cni.called').map(({ data }) => data.stdin));
  return /"subnet":"([^"]+)"/.exec(configurations)?.[1]?.replace(/\.0\/24$/, '.x');
}

/** Returns the last call of RunPodSandbox that has ended, or has at least created a veth pair. */
export const findDrawnCall = (run: Run, pod: string): CriCall | undefined =>
  criCallsFor(run, pod, 'RunPodSandbox').findLast((each) => each.answer ?? readPodVeth(each));

/** Returns the last packet that the Pod's own node sent to the Pod's address, after the sandbox was requested. */
export const findDrawnPacket = (
  run: Run,
  { called }: CriCall,
  cable: PodVeth | undefined,
): TraceEvent<'packet.sent'> | undefined =>
  ofKind(run.events, 'packet.sent').findLast(
    (event) => event.id > called.id && nodeOf(event) === nodeOf(called) && event.data.to === cable?.address,
  );

export function read(whole: Run, pod: string): Facts | undefined {
  const run = truncateAtDeletion(whole, pod);
  const call = findDrawnCall(run, pod);
  if (!call) return undefined;
  const answers = ofKind(call.events, 'cni.answered')
    .map(({ data }) => data)
    .filter(({ command }) => command === 'ADD');
  if (answers.length === 0 && call.answer?.error) return undefined;
  const failed = answers.find(({ error }) => error);
  const cable = failed ? undefined : readPodVeth(call);
  const node = nodeOf(call.called);
  const sent = findDrawnPacket(run, call, cable);
  const isRunning = (id: string): boolean => containerStateOf(run, id, sent?.id)?.state === 'running';
  const created = containersOf(run, pod);
  const running = created.filter(({ data }) => isRunning(data.id)).map(({ data }) => data.container);
  const stored = writesOf(run, pod).findLast(({ id }) => !sent || id < sent.id);
  const columns = stored && columnsOf(stored.data.value as Pod, stored.at);
  const namesake = (stored?.data.value as Pod | undefined)?.spec?.containers.find(
    ({ name }) => name === nameOf(pod),
  );
  return {
    backdrop: readBackdrop(run, pod),
    node,
    status: columns ? `${columns.ready} ${columns.status}` : '',
    isDeleted: run !== whole,
    cable,
    range: rangeOf(call.events),
    failure: failed && { plugin: failed.plugin, message: failed.error ?? '' },
    packet: sent && {
      port: sent.data.port,
      outcome: sent.data.outcome,
      isPluggedIn: sent.data.link?.isUp !== false,
      missing: cable && missingFor(sent, cable),
    },
    hasPause: ofKind(call.events, 'container.state').some(({ data }) => isRunning(data.id)),
    running,
    container: running[0],
    namesake: namesake && { name: namesake.name, image: shortImageName(namesake.image ?? namesake.name) },
  };
}
