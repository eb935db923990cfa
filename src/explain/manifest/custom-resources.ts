/** What a manifest's custom resources mention. We run no operators, so we can't tell what those would do about it. */
import { isJsonObject, type KubeObject } from '../../engine/api/object.ts';
import { isCustom } from './kinds.ts';
import { namespaceOf, type Template } from './templates.ts';

type Labels = Readonly<Record<string, string>>;

export const customResourcesIn = (objects: readonly KubeObject[], namespace: string): KubeObject[] =>
  objects.filter((object) => isCustom(object) && namespaceOf(object) === namespace);

/** Whether a map at any depth passes the test, which also gets the name of the map's field. */
function hasMap(value: unknown, test: (field: string, map: Record<string, unknown>) => boolean): boolean {
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(
    ([field, inner]) => (isJsonObject(inner) && test(field, inner)) || hasMap(inner, test),
  );
}

/** A custom resource whose `spec` gives out labels that a Service or a budget selects, as an Argo Rollout does. */
export const customPodOwner = (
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

/** A custom resource that names a workload and mentions scaling, as KEDA's ScaledObject does. */
export const customScaler = (
  { workload, namespace }: Template,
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
