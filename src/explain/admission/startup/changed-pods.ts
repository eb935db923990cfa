/** Finds the Pods that the reader's rules changed. The trace has both versions, so no hook is called again. */

import { deepEqual } from '@one-pod/simulator/api/object.ts';
import type { Container, KubeObject, Pod } from '#engine';
import { makesPods, templateOf, type Workload } from '../../manifest/workloads.ts';
import { type Admission, mutationsOf } from '../../questions/admission.ts';
import { ofKind, type Run } from '../../questions/run.ts';

export interface ChangedPod {
  readonly before: Pod;
  readonly after: Pod;
  /** Whether the Pod belongs to a Job, and so is meant to finish. */
  readonly isJob?: boolean;
}

/** An object in the reader's file that a Pod may refer to, such as a Secret. Its values are omitted. */
export interface ProvidedObject {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** The keys of a Secret or a ConfigMap. */
  readonly keys: readonly string[];
}

export const containersOf = ({ spec }: Pod): Container[] => [
  ...(spec.initContainers ?? []),
  ...spec.containers,
];

/**
 * Returns a request's Pod before and after mutation, using the first replica of a workload. Returns undefined
 * if the Pod was rejected, or if its `spec` didn't change.
 */
export function readChangedPod(admission: Admission): ChangedPod | undefined {
  const pod = admission.dependents.find(({ kind, operation }) => kind === 'Pod' && operation === 'create');
  const chain = [admission, ...admission.dependents.filter(({ kind }) => kind !== 'Pod'), pod ?? []].flat();
  if (chain.some(({ isAccepted, object }) => !isAccepted && hasPods(object))) return undefined;
  const mutated = chain.filter((request) => hasPods(request.object) && mutationsOf(request).length > 0);
  const [first] = mutated.flatMap(mutationsOf);
  if (!hasPods(first?.before)) return undefined;
  const before = buildStandalonePod(first?.before, admission);
  // Use the outcome of all of admission, because its second round can restore what a rule removed.
  const after = buildStandalonePod(mutated.at(-1)?.object, admission);
  const isJob = [admission, ...(admission.sent?.metadata?.ownerReferences ?? [])].some(
    ({ kind }) => kind === 'Job' || kind === 'CronJob',
  );
  return deepEqual(before.spec, after.spec) ? undefined : { before, after, isJob };
}

export const hasPods = (object: unknown): boolean =>
  makesPods(Object(object)) && Array.isArray(templateOf(Object(object))?.spec?.containers);

/**
 * Builds a standalone Pod from a Pod or a workload. Omits the fields and the token volume that built-in
 * admission plugins will add again.
 */
function buildStandalonePod(object: unknown, { namespace, sent }: Admission): Pod {
  const { priority, preemptionPolicy, overhead, ...spec } = structuredClone(
    (templateOf(object as Workload) as Pod).spec,
  );
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'pod', namespace }, spec } as Pod;
  const isUserVolume = ({ name }: { name: string }): boolean => !String(name).startsWith('kube-api-access-');
  // A StatefulSet's template mounts its claims, but only its Pods have the volumes.
  const claims =
    (sent as Workload | undefined)?.spec?.volumeClaimTemplates?.map(({ metadata }) => `${metadata?.name}`) ??
    [];
  spec.volumes = [
    ...(spec.volumes ?? []).filter((volume) => isUserVolume(volume) && !claims.includes(volume.name)),
    ...claims.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  ];
  for (const container of containersOf(pod))
    container.volumeMounts = container.volumeMounts?.filter(isUserVolume) ?? [];
  return pod;
}

export const readProvidedObjects = ({ events }: Pick<Run, 'events'>): ProvidedObject[] =>
  ofKind(events, 'manifest.tried').flatMap(({ data: { object, namespace, refusal } }) => {
    const { kind, metadata, data, stringData, binaryData } = object as KubeObject & Record<string, object>;
    if (refusal !== undefined || hasPods(object)) return [];
    return {
      kind,
      namespace,
      name: `${metadata.name}`,
      keys: Object.keys({ ...data, ...stringData, ...binaryData }),
    };
  });
