/**
 * Diagnoses a Pod on the simulated cluster with the analysis behind `one-pod why`, and locates the cause in
 * the manifest.
 */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { exportKinds } from '@one-pod/simulator/workbench/export/fields.ts';
import { Analysis } from '../why/analysis.ts';
import { type Cause, createCause, withClue } from '../why/causes/cause.ts';
import { clue } from '../why/causes/clue.ts';
import { ClusterExport } from '../why/cluster-export.ts';
import { clueOfRejection, isFromAdmission } from '../why/messages/clues.ts';
import { type FieldPlace, parseFieldPath, valueAt } from './lines.ts';
import type { Mismatch } from './mismatch.ts';
import { referencesOf } from './references.ts';
import { findWellFormed, templatesOf } from './templates.ts';

export function buildClusterExport(stored: readonly KubeObject[]): ClusterExport {
  const cluster = new ClusterExport();
  cluster.add(stored);
  for (const { resource } of exportKinds.values()) cluster.complete.add(resource);
  return cluster;
}

export async function diagnosePod(cluster: ClusterExport, { metadata, spec }: Pod): Promise<Cause> {
  const { name = '', namespace = '' } = metadata;
  const { suggestions, rows, ...diagnosis } = await new Analysis(cluster).explain({ name, namespace });
  return spec.resourceClaims?.length ? withClue({ ...diagnosis, text: '' }, clue('no device')) : diagnosis;
}

export function causeOfRejection(quote: string, rejectionClue = clueOfRejection(quote)): Cause {
  const title =
    rejectionClue.kind === 'quota' ? 'The quota has no room for another Pod' : 'Rejected by the API server';
  return createCause({ step: isFromAdmission(quote) ? 9 : 8, title, quote, clues: [rejectionClue] });
}

/**
 * Adds the manifest's relevant fields (`places`) to the cause of a stuck Pod. If one of `mismatches` explains
 * the cause, also uses that mismatch's text and fixes.
 */
export function locateInManifest<T extends Cause>(
  podCause: T,
  objects: readonly KubeObject[],
  document: number,
  mismatches: readonly Mismatch[],
): T {
  const { kind, clues, quote } = podCause;
  const mismatch = mismatches.find(({ blocks, workload, kind: mismatchKind, step }) => {
    const isSameWorkload = workload === document;
    if (!blocks) return isSameWorkload && mismatchKind === 'probe failed' && podCause.step === step;
    if (clues.some(({ name }) => name === blocks)) return isSameWorkload || kind === 'claim';
    if (step === 13) return isSameWorkload && (kind === mismatchKind || kind === 'no node matches');
    return isSameWorkload && (clues[0]?.value === blocks || quote?.includes(`"${blocks}"`));
  });
  if (mismatch)
    return {
      ...podCause,
      blame: mismatch.blame,
      text: mismatch.text,
      fixes: mismatch.fixes,
      places: mismatch.places,
    };
  return podCause.places.length > 0
    ? podCause
    : { ...podCause, places: placesOf(podCause, objects, document) };
}

function placesOf(
  { kind, fields, clues, container }: Cause,
  objects: readonly KubeObject[],
  document: number,
): FieldPlace[] {
  const template = templatesOf(objects).find((each) => each.document === document);
  if (!template) return [];
  if (kind === 'quota')
    return findWellFormed(objects, 'ResourceQuota').map(([, quota]) => ({
      document: quota,
      path: ['spec', 'hard'],
    }));
  const reference = referencesOf(template).find(({ name }) => clues.some((each) => each.name === name));
  if (reference) return [reference.place];
  const containers = template.containers.filter(({ container: { name } }) => name === (container ?? name));
  const places = fields
    .map(parseFieldPath)
    .flatMap((path) =>
      path[0] === 'spec'
        ? template.at(...path.slice(1))
        : containers.map(({ place }) => ({ document, path: [...place.path, ...path] })),
    );
  const written = places.filter((place) => valueAt(objects, place) !== undefined);
  return written.length > 0 ? written : [(container && containers[0]?.place) || template.at()];
}
