/** Finds the objects that controllers delete along with another: its dependents, or a namespace's contents. */
import type { KubeObject } from '../../api/object.ts';
import { FileError } from '../../workstation/program-files.ts';
import { isWebhookConfiguration, storeAsOld, type TrialContext, withStoredName } from './attempt.ts';
import type { Manifest } from './manifest-file.ts';
import { buildDependents } from './workloads.ts';

/**
 * Stores the objects that would be deleted with `stored`, bypassing the reader's admission rules. Uses the
 * file's objects, plus placeholders for what controllers would create.
 */
export async function storeDependents(
  trial: TrialContext,
  manifest: Manifest,
  stored: KubeObject,
  manifests: readonly Manifest[],
): Promise<Manifest[]> {
  const { sender } = trial;
  const isNamespace = stored.kind === 'Namespace';
  const { name = '' } = stored.metadata;
  const pasted = isNamespace
    ? manifests.filter(
        ({ object }) =>
          sender.typeOf(object)?.namespaced && (object.metadata.namespace || 'default') === name,
      )
    : ownedIn(manifests, stored);
  const dependents: Manifest[] = [];
  const standIns = isNamespace
    ? [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } }]
    : standInsFor(stored);
  for (const each of pasted) {
    // Skip an object that can't be stored. Its own row in the results reports the error.
    const object = await storePasted(trial, each);
    if (object) dependents.push(withStoredName(each, object));
    if (object && isNamespace) standIns.push(...buildDependents(object).map(({ object }) => object));
  }
  for (const object of standIns) {
    const dependent = { ...manifest, object };
    if (dependents.some((each) => sender.locate(each).path === sender.locate(dependent).path)) continue;
    if (!sender.findStored(dependent)) await sender.store(dependent, 'assumed');
    dependents.push(dependent);
  }
  return dependents;
}

/**
 * Returns placeholders for an object's dependents. A StatefulSet's claims only count if its retention policy
 * deletes them.
 */
function standInsFor(stored: KubeObject): KubeObject[] {
  const deletesClaims = Object(stored).spec?.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
  return buildDependents(stored).flatMap(({ object }) =>
    object.metadata.ownerReferences || deletesClaims ? object : [],
  );
}

/**
 * Finds the file's objects that `root` owns, directly or indirectly. Matches by name, because an export's
 * UIDs are from another cluster.
 */
function ownedIn(manifests: readonly Manifest[], root: KubeObject): Manifest[] {
  const [owners, owned] = [[root], new Set<Manifest>()];
  const namespaceOf = ({ metadata }: KubeObject): string => metadata.namespace || 'default';
  for (const owner of owners)
    for (const manifest of manifests) {
      const { object } = manifest;
      const { ownerReferences } = object.metadata;
      // An object with a second owner stays until both are gone.
      if (owned.has(manifest) || ownerReferences?.length !== 1 || isWebhookConfiguration(object)) continue;
      const { kind, name } = Object(ownerReferences[0]);
      if (kind !== owner.kind || name !== owner.metadata.name) continue;
      if (root.metadata.namespace && namespaceOf(object) !== namespaceOf(root)) continue;
      if (kind === object.kind && name === object.metadata.name) continue;
      owned.add(manifest);
      owners.push(object);
    }
  return [...owned];
}

async function storePasted(trial: TrialContext, manifest: Manifest): Promise<KubeObject | undefined> {
  try {
    await trial.assumptions.createPrerequisites(manifest);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
  return (await storeAsOld(trial, manifest)).body;
}
