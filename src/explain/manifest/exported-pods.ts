/**
 * Handles Pods in a manifest that were exported from a real cluster. Their status reveals more than a
 * simulated run can.
 */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { Analysis } from '../why/analysis.ts';
import type { PodAnswer } from '../why/answer.ts';
import { ClusterExport } from '../why/cluster-export.ts';
import type { AdaptedManifest } from './adapt.ts';
import { namespaceOf } from './templates.ts';

const isExported = (object: KubeObject): object is Pod =>
  object.kind === 'Pod' && Boolean((object as Partial<Pod>).status?.phase) && 'spec' in object;

/** Diagnoses each exported Pod as `one-pod why` would. The map's keys are document indexes. */
export async function diagnoseExportedPods(objects: readonly KubeObject[]): Promise<Map<number, PodAnswer>> {
  const answers = new Map<number, PodAnswer>();
  if (!objects.some(isExported)) return answers;
  const cluster = new ClusterExport();
  try {
    cluster.add(
      objects.map((each) => ({
        ...each,
        metadata: { ...each.metadata, ...(each.kind === 'Pod' && { namespace: namespaceOf(each) }) },
      })),
    );
  } catch (error) {
    // Ignore invalid input here, because the API server reports the same mistake later.
    if (error instanceof InputError) return answers;
    throw error;
  }
  const analysis = new Analysis(cluster);
  for (const [document, pod] of objects.entries())
    if (isExported(pod))
      answers.set(
        document,
        await analysis.explain({ name: String(pod.metadata.name), namespace: namespaceOf(pod) }),
      );
  return answers;
}

/**
 * Returns the manifest's YAML with exported Pods reset, so that they can be created again. Removes their
 * status, node and owner, and the fields that admission added.
 */
export function resetExportedPods({ applied, objects }: AdaptedManifest): string {
  if (!objects.some(isExported)) return applied;
  const renewed = objects.map((object) => {
    if (!isExported(object)) return object;
    const {
      apiVersion,
      kind,
      metadata: { name, generateName, namespace, labels, annotations },
    } = object;
    const { nodeName, priority, preemptionPolicy, overhead, ephemeralContainers, ...spec } = {
      ...object.spec,
    };
    // Drop the affinity with which a DaemonSet pins its Pod to a node's name.
    if (JSON.stringify(spec.affinity ?? {}).includes('"matchFields"')) spec.affinity = {};
    return JSON.parse(
      JSON.stringify({
        apiVersion,
        kind,
        metadata: { name, generateName, namespace, labels, annotations },
        spec,
      }),
    );
  });
  return renewed.map((object) => toYaml(object)).join('---\n');
}
