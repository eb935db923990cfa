/** What a write did, in a few words. */
import type { KubeObject } from './objects.ts';
import type { ReplicaSet } from './replica-set.ts';
import type { Change } from './store.ts';

export function wordsOf({
  key,
  before,
  after,
}: Change): string {
  const name = key.replace(/.*\//, '');
  if (!after) return `deletes ${name}`;
  if (!before) return `creates ${name}`;
  const node = after.spec?.nodeName;
  if (node !== before.spec?.nodeName)
    return `${name} → ${node}`;
  const [was, is] = [before, after].map(
    ({ status }) => status?.reason ?? status?.phase,
  );
  if (was !== is) return `${name} is ${is}`;
  const [had, has] = [before, after].map(replicasOf);
  if (had !== has) return `${name}: replicas ${had} → ${has}`;
  const isCordoned = after.spec?.unschedulable ?? false;
  if (isCordoned !== (before.spec?.unschedulable ?? false))
    return `${isCordoned ? 'cordons' : 'uncordons'} ${name}`;
  const changes = changesBetween(before, after);
  return changes ? `${name}: ${changes}` : `updates ${name}`;
}

const replicasOf = (object: KubeObject): number | undefined =>
  (object as Partial<ReplicaSet>).spec?.replicas;

/** The first few fields that differ, such as `+team=web`. */
export function changesBetween(
  before: KubeObject,
  after: KubeObject,
): string {
  const old = new Map(fieldsOf(before));
  const now = new Map(fieldsOf(after));
  const changes = [
    ...onlyIn(now, old).map((pair) => `+${pair}`),
    ...onlyIn(old, now).map((pair) => `−${pair}`),
  ];
  if (changes.length > 4) changes.splice(4, Infinity, '…');
  return changes.join(' ');
}

const BOOKKEEPING = /^resourceVersion$|last-applied/;

/** The path of each value, and its `name=value`. */
function fieldsOf(
  value: unknown,
  path = '',
  name = '',
): [string, string][] {
  if (value == null || BOOKKEEPING.test(name)) return [];
  if (typeof value !== 'object')
    return [[path, `${name}=${value}`.replace(/\n.*/s, '…')]];
  return Object.entries(value).flatMap(([key, inner]) =>
    fieldsOf(
      inner,
      `${path} ${key}`,
      Array.isArray(value) ? name : key,
    ),
  );
}

const onlyIn = (
  one: Map<string, string>,
  other: Map<string, string>,
): string[] =>
  [...one]
    .filter(([path, pair]) => other.get(path) !== pair)
    .map(([, pair]) => pair);
