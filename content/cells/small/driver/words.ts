/** What a write did, in a few words. */
import type { KubeObject, Labels } from '../objects.ts';
import type { ReplicaSet } from '../replica-set.ts';
import type { Change } from '../store.ts';

export function wordsOf({ key, before, after }: Change) {
  const name = key.replace(/.*\//, '');
  if (!after) return `deletes ${name}`;
  if (!before) return `creates ${name}`;
  const node = after.spec?.nodeName;
  if (node !== before.spec?.nodeName)
    return `${name} → ${node}`;
  const phase = after.status?.phase;
  if (phase !== before.status?.phase)
    return `${name} is ${phase}`;
  const [had, has] = [before, after].map(replicasOf);
  if (had !== has) return `${name}: replicas ${had} → ${has}`;
  const [old, now] = [before.metadata, after.metadata];
  const labels = [
    ...onlyIn(now.labels, old.labels).map((pair) => `+${pair}`),
    ...onlyIn(old.labels, now.labels).map((pair) => `−${pair}`),
  ];
  if (labels.length === 0) return `updates ${name}`;
  return `${name}: ${labels.join(' ')}`;
}

const replicasOf = (object: KubeObject): number | undefined =>
  (object as Partial<ReplicaSet>).spec?.replicas;

function onlyIn(one: Labels = {}, other: Labels = {}) {
  return Object.entries(one)
    .filter(([key, value]) => other[key] !== value)
    .map(([key, value]) => `${key}=${value}`);
}
