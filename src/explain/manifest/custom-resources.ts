/**
 * Finds custom resources in a manifest that may create or scale Pods. These are heuristics, because the
 * simulation runs no operators.
 */
import { isJsonObject, type KubeObject } from '@one-pod/simulator/api/object.ts';
import { isCustomResource } from './kinds.ts';
import { namespaceOf, type WorkloadTemplate } from './templates.ts';

type Labels = Readonly<Record<string, string>>;

export const customResourcesIn = (objects: readonly KubeObject[], namespace: string): KubeObject[] =>
  objects.filter((object) => isCustomResource(object) && namespaceOf(object) === namespace);

/** Whether `value` contains an object, at any depth, that passes `test`. `field` is that object's key. */
function hasMap(value: unknown, test: (field: string, map: Record<string, unknown>) => boolean): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(
    ([field, inner]) => (isJsonObject(inner) && test(field, inner)) || hasMap(inner, test),
  );
}

/**
 * Finds a custom resource, such as an Argo Rollout, whose `spec` has Pod labels that match `selector`.
 * `owner` is the Service or PodDisruptionBudget with that selector.
 */
export const findCustomPodOwner = (
  owner: KubeObject,
  selector: Labels,
  objects: readonly KubeObject[],
): KubeObject | undefined =>
  customResourcesIn(objects, namespaceOf(owner)).find((object) =>
    hasMap(
      Object(object).spec,
      (field, labels) =>
        /^(?:labels|podLabels)$/.test(field) &&
        Object.entries(selector).every(([key, value]) => labels[key] === value),
    ),
  );

/** Finds a custom resource that names a workload and mentions scaling, such as KEDA's ScaledObject. */
export const findCustomScaler = (
  { workload, namespace }: WorkloadTemplate,
  objects: readonly KubeObject[],
): KubeObject | undefined =>
  customResourcesIn(objects, namespace).find((object) => {
    const { spec } = Object(object);
    const isTarget = hasMap(
      spec,
      (field, { kind, name }) =>
        name === workload.metadata.name && (kind ? kind === workload.kind : /targetRef$/i.test(field)),
    );
    return isTarget && /scale|replica/i.test(JSON.stringify(spec));
  });
