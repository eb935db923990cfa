/** Finds the objects that controllers delete along with another: its dependents, or a namespace's contents. */
import type { KubeObject } from '../../api/object.ts';
import type { ApiStatus } from '../../api/status.ts';
import { FileError } from '../../workstation/program-files.ts';
import { isWebhookConfiguration, named, type Trial } from './attempt.ts';
import type { Manifest } from './manifest-file.ts';
import { dependentsOf } from './workloads.ts';

interface Stored {
  readonly dependent: Manifest;
  /** Why a stand-in couldn't be stored. */
  readonly refusal?: ApiStatus | undefined;
}

/** Stores them without asking the rules. Some are from the file, and the others are stand-ins. */
export async function storeDependents(
  trial: Trial,
  manifest: Manifest,
  stored: KubeObject,
  manifests: readonly Manifest[],
): Promise<Stored[]> {
  const { sender } = trial;
  const isNamespace = stored.kind === 'Namespace';
  const { name = '' } = stored.metadata;
  const pasted = isNamespace
    ? manifests.filter(
        ({ object }) =>
          sender.typeOf(object)?.namespaced && (object.metadata.namespace || 'default') === name,
      )
    : ownedIn(manifests, stored);
  const found: Stored[] = [];
  const standIns = isNamespace
    ? [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } }]
    : standInsFor(stored);
  for (const each of pasted) {
    // An object that can't be stored says so in its own row.
    const object = await storePasted(trial, each);
    if (object) found.push({ dependent: named(each, object) });
    if (object && isNamespace) standIns.push(...dependentsOf(object).map(({ object }) => object));
  }
  for (const object of standIns) {
    const dependent = { ...manifest, object };
    if (found.some((each) => sender.placeOf(each.dependent).path === sender.placeOf(dependent).path))
      continue;
    found.push({
      dependent,
      refusal: sender.stored(dependent) ? undefined : (await sender.store(dependent, 'assumed')).refusal,
    });
  }
  return found;
}

/** A StatefulSet's claims have no owner, and by default they stay. */
function standInsFor(stored: KubeObject): KubeObject[] {
  const deletesClaims = Object(stored).spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
  return dependentsOf(stored).flatMap(({ object }) =>
    object.metadata.ownerReferences || deletesClaims ? object : [],
  );
}

/** The file's objects that name this owner, directly or through others. An export's uids are from another cluster. */
function ownedIn(manifests: readonly Manifest[], root: KubeObject): Manifest[] {
  const [owners, owned] = [[root], new Set<Manifest>()];
  const homeOf = ({ metadata }: KubeObject): string => metadata.namespace || 'default';
  for (const owner of owners)
    for (const manifest of manifests) {
      const { object } = manifest;
      const { ownerReferences } = object.metadata;
      // An object with a second owner stays until both are gone.
      if (owned.has(manifest) || ownerReferences?.length !== 1 || isWebhookConfiguration(object)) continue;
      const { kind, name } = Object(ownerReferences[0]);
      if (kind !== owner.kind || name !== owner.metadata.name) continue;
      if (root.metadata.namespace && homeOf(object) !== homeOf(root)) continue;
      if (kind === object.kind && name === object.metadata.name) continue;
      owned.add(manifest);
      owners.push(object);
    }
  return [...owned];
}

async function storePasted(
  { sender, assumptions, guesses }: Trial,
  manifest: Manifest,
): Promise<KubeObject | undefined> {
  try {
    await assumptions.provideFor(manifest);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
  if (sender.isOwn(manifest)) return sender.stored(manifest);
  const { body } = await sender.store(sender.applied(manifest), 'assumed');
  if (!body) return undefined;
  const stored = named(manifest, body);
  sender.adopt(sender.applied(stored));
  if (await sender.storeStatus(stored)) guesses.settleStatus(body);
  return body;
}
