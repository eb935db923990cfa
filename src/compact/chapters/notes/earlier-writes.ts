/**
 * Separates a write from the object's earlier ones. The compact cluster may have stored something that
 * Kubernetes would have refused, and the referee must judge each later write on its own.
 */
import { isSame } from '../../cluster/objects.ts';
import type { KubeObject } from '../../objects.ts';
import { isRecord } from '../field-changes.ts';
import { listFields, type UnusualWrite } from './used-fields.ts';

type Part = 'metadata' | 'spec' | 'status';

/** Replaces one part of the old object with a plain one, and only keeps what the write added to that part. */
export function withoutEarlierWrites(write: UnusualWrite, part: Part): UnusualWrite {
  const { before, after, paths } = write;
  if (!before) return write;
  const [plain, added] = [plainPartOf(before, part, before), findAdded(before[part], after[part] ?? {})];
  const written = {
    ...after,
    [part]: isRecord(added) ? { ...added, ...plainPartOf(after, part, before) } : added,
  };
  const fields = new Map(listFields(written));
  return {
    ...write,
    before: { ...before, [part]: plain },
    after: written,
    paths: paths.filter((path) => fields.has(path) || !path.startsWith(part)),
  };
}

/** The fields that an object can't do without. An image only stays if it differs from that in `old`. */
function plainPartOf({ kind, spec }: KubeObject, part: Part, old: KubeObject): object {
  if (part === 'metadata') return { name: 'example' };
  if (part === 'status' || kind !== 'Pod') return {};
  const containers = spec?.containers?.map(({ image }, at) => ({
    name: `container-${at}`,
    image: image === old.spec?.containers?.[at]?.image ? 'nginx' : image,
  }));
  return { containers };
}

/** Returns the keys and list items of `after` that `before` lacks, or in which it differs. */
function findAdded(before: unknown, after: unknown): unknown {
  if (Array.isArray(before) && Array.isArray(after))
    return after.filter((item) => !before.some((old) => isSame(old, item)));
  if (!isRecord(before) || !isRecord(after)) return after;
  const changed = Object.entries(after).filter(([key, value]) => !isSame(value, Object(before)[key]));
  return Object.fromEntries(changed.map(([key, value]) => [key, findAdded(Object(before)[key], value)]));
}
