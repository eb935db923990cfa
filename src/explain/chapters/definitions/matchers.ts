/** Matches the events at which a chapter's passages rest, and checks what they take for granted. */
import type { Sender } from '../../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../../compact/objects.ts';
import type { ClusterState, EventOf } from '../cluster-at.ts';
import type { Matcher } from './definition.ts';

type EventType = Parameters<Matcher>[0]['type'];

export const happens =
  <Type extends EventType>(type: Type, fields: Partial<EventOf<Type>>): Matcher =>
  (event) =>
    event.type === type && Object.entries(fields).every(([key, value]) => Reflect.get(event, key) === value);

export const sent = (pod: string): Matcher => happens('sent', { pod });

export const writes =
  (part: Sender['part'], pod: string, test: (stored: KubeObject) => boolean = () => true): Matcher =>
  (event) =>
    event.type === 'stored' &&
    event.by.part === part &&
    event.object.metadata.name === pod &&
    test(event.object);

export const reaches =
  (part: Sender['part'], pod: string): Matcher =>
  (event) =>
    event.type === 'watched' && event.to.part === part && event.pod === pod;

export const runtimeDoes =
  (action: EventOf<'runtime'>['action'], pod = 'nginx'): Matcher =>
  (event) =>
    event.type === 'runtime' && event.action === action && event.pod === pod && !event.refusal;

/** Returns the first problem that `check` finds with one of the Pods. */
export const checkEach = (
  names: readonly string[],
  check: (name: string) => string | undefined,
): string | undefined => names.map(check).find(Boolean);

/** Whether a Pod is stored without a node. */
export const isWaiting = ({ pods }: ClusterState, name: string): boolean =>
  pods.has(name) && !pods.get(name)?.spec?.nodeName;

/** Whether a Pod is bound to a node that exists. */
export const isPlaced = ({ pods, nodes }: ClusterState, name: string): boolean =>
  nodes.has(pods.get(name)?.spec?.nodeName ?? '');
