/** Asks `why` about a Pod on our own cluster, and finds the cause's lines in the manifest. */

import type { Pod } from '../../engine/api/generated/core-v1.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { readKinds } from '../../engine/workbench/export/fields.ts';
import { Analysis } from '../why/analysis.ts';
import { type Cause, cause, withClue } from '../why/causes/cause.ts';
import { clue } from '../why/causes/clue.ts';
import { ClusterExport } from '../why/cluster-export.ts';
import { clueOfRejection, isFromAdmission } from '../why/messages/clues.ts';
import { type Place, pathOf, valueAt } from './lines.ts';
import type { Mismatch } from './mismatch.ts';
import { referencesOf } from './references.ts';
import { templatesOf, wellFormed } from './templates.ts';

export function exportOf(stored: readonly KubeObject[]): ClusterExport {
  const cluster = new ClusterExport();
  cluster.add(stored);
  for (const { resource } of readKinds.values()) cluster.complete.add(resource);
  return cluster;
}

export async function causeOfPod(cluster: ClusterExport, { metadata, spec }: Pod): Promise<Cause> {
  const { name = '', namespace = '' } = metadata;
  const { suggestions, rows, ...found } = await new Analysis(cluster).explain({ name, namespace });
  return spec.resourceClaims?.length ? withClue({ ...found, text: '' }, clue('no device')) : found;
}

export function causeOfRejection(quote: string, found = clueOfRejection(quote)): Cause {
  const title =
    found.kind === 'quota' ? 'The quota has no room for another Pod' : 'Rejected by the API server';
  return cause({ step: isFromAdmission(quote) ? 9 : 8, title, quote, clues: [found] });
}

/** Adds the manifest's lines to a stuck Pod's cause. If a broken reference is behind it, uses that one's text. */
export function inManifest<T extends Cause>(
  found: T,
  objects: readonly KubeObject[],
  document: number,
  mismatches: readonly Mismatch[],
): T {
  const { kind, clues, quote } = found;
  const behind = mismatches.find(({ blocks, workload, kind: own, step }) => {
    const isOwn = workload === document;
    if (!blocks) return isOwn && own === 'probe failed' && found.step === step;
    if (clues.some(({ name }) => name === blocks)) return isOwn || kind === 'claim';
    if (step === 13) return isOwn && (kind === own || kind === 'no node matches');
    return isOwn && (clues[0]?.value === blocks || quote?.includes(`"${blocks}"`));
  });
  if (behind)
    return { ...found, blame: behind.blame, text: behind.text, fixes: behind.fixes, places: behind.places };
  return found.places.length > 0 ? found : { ...found, places: placesOf(found, objects, document) };
}

function placesOf(
  { kind, fields, clues, container }: Cause,
  objects: readonly KubeObject[],
  document: number,
): Place[] {
  const template = templatesOf(objects).find((each) => each.document === document);
  if (!template) return [];
  if (kind === 'quota')
    return wellFormed(objects, 'ResourceQuota').map(([, quota]) => ({
      document: quota,
      path: ['spec', 'hard'],
    }));
  const reference = referencesOf(template).find(({ name }) => clues.some((each) => each.name === name));
  if (reference) return [reference.place];
  const containers = template.containers.filter(({ container: { name } }) => name === (container ?? name));
  const places = fields
    .map(pathOf)
    .flatMap((path) =>
      path[0] === 'spec'
        ? template.at(...path.slice(1))
        : containers.map(({ place }) => ({ document, path: [...place.path, ...path] })),
    );
  const written = places.filter((place) => valueAt(objects, place) !== undefined);
  return written.length > 0 ? written : [(container && containers[0]?.place) || template.at()];
}
