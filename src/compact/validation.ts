import { hasLabels, type KubeObject } from './objects.ts';
import { podOf, type ReplicaSet } from './replica-set.ts';
import { Status, unsupported } from './status.ts';

export const NAME = /^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$/;
const REPLICAS_MAX = 100;
const IGNORED = ['command', 'args', 'env', 'volumeMounts'];

function refuse(message: string): never {
  throw new Status('BadRequest', message);
}

/** Throws unless `sent` is a usable object of this kind. */
export function check(sent: KubeObject, kind: string): void {
  if (sent.kind !== kind) refuse(`kind must be ${kind}`);
  const name = sent.metadata?.name;
  if (typeof name !== 'string' || !NAME.test(name))
    refuse(`${JSON.stringify(name ?? '')} isn't a valid name`);
  const [container = {}] = sent.spec?.containers ?? [];
  if ('stdin' in container && container.stdin)
    unsupported('attaching to a container');
  if (kind !== 'Node') sent.metadata.namespace = 'default';
  if (kind === 'ReplicaSet') checkSet(sent as ReplicaSet);
}

function checkSet(set: ReplicaSet): void {
  const { selector, template, replicas = 1 } = set.spec ?? {};
  if (!template?.spec?.containers?.[0]?.image)
    refuse('a ReplicaSet needs a template with an image');
  if (selector && 'matchExpressions' in selector)
    unsupported('matchExpressions');
  const labels = selector?.matchLabels ?? {};
  if (Object.keys(labels).length === 0)
    refuse('a ReplicaSet needs selector.matchLabels');
  // Such Pods would never count, so there'd be no end to them.
  if (!hasLabels(podOf(set), labels))
    refuse("the selector doesn't match the template's labels");
  const isCount = Number.isInteger(replicas) && replicas >= 0;
  if (!isCount || replicas > REPLICAS_MAX)
    refuse(`replicas must be from 0 to ${REPLICAS_MAX}`);
  set.spec.replicas = replicas;
}

/** What this Pod or ReplicaSet asks for, and doesn't get. */
export function ignoredIn(object: KubeObject): string[] {
  const { spec } =
    object.kind === 'ReplicaSet'
      ? podOf(object as ReplicaSet)
      : object;
  const [first = {}, second] = spec?.containers ?? [];
  const fields = IGNORED.filter((field) => field in first);
  return second ? [...fields, 'a second container'] : fields;
}
