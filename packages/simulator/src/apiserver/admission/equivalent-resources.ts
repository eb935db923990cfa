/**
 * Implements `matchPolicy: Equivalent`. If a rule names another group or version of a resource, the webhook
 * or policy gets the object converted to that version.
 * Source: k8s.io/apimachinery/pkg/runtime/mapper.go `EquivalentResourcesFor`,
 * k8s.io/apiserver/pkg/admission/plugin/webhook/generic/webhook.go, 1.36.4.
 */

import type { Scale } from '../../api/generated/autoscaling-v1.ts';
import { type DeepReadonly, deepCopy, deepFreeze, type KubeObject } from '../../api/object.ts';
import type { AdmissionAttributes, AdmissionResource } from '../../plugin-api/admission/admission.ts';
import { requestedScales, type Scaling, scaleOf } from '../endpoints/scale-of.ts';
import type { Resource } from '../resource.ts';
import { resources } from '../resources/registry.ts';

type Stored = DeepReadonly<KubeObject> | undefined;

/** Returns the request converted to the version that the rules match, or undefined if they don't match. */
export function matchedAs(
  attributes: AdmissionAttributes,
  matchPolicy: string,
  matchesRules: (attributes: AdmissionAttributes) => boolean,
): AdmissionAttributes | undefined {
  if (matchesRules(attributes)) return attributes.subresource === 'scale' ? asScale(attributes) : attributes;
  const original = findResource(attributes.resource);
  if (matchPolicy === 'Exact' || attributes.subresource !== '' || !original) return undefined;
  const other = equivalents(original).find((each) => matchesRules({ ...attributes, resource: each }));
  if (!other) return undefined;
  return {
    ...attributes,
    resource: other,
    requested: attributes.resource,
    object: converted(attributes.object, original, other),
    oldObject: converted(attributes.oldObject, original, other),
  };
}

/**
 * A request as a webhook or policy sees it. For `/scale`, its object is a Scale, and `scaled` is the
 * underlying write to the workload.
 */
type Matched = AdmissionAttributes & { readonly scaled?: AdmissionAttributes };

const scalingOf = ({ resource }: AdmissionAttributes): Scaling =>
  (resource as Resource).subresources?.scale?.scaling as Scaling;

function asScale(scaled: AdmissionAttributes): Matched {
  const { group, version, resource } = scaled.resource;
  const [object, oldObject] = [scaled.object, scaled.oldObject].map(
    (each) => each && deepFreeze(requestedScales.get(each) ?? scaleOf(each, scalingOf(scaled))),
  );
  return { ...scaled, resource: { group, version, resource, kind: 'Scale' }, object, oldObject, scaled };
}

/** Converts an object from the matched version back to the request's version. */
export function asRequested(object: Stored, { resource, requested, scaled }: Matched): Stored {
  if (!scaled) return requested ? converted(object, findResource(resource), findResource(requested)) : object;
  const draft = deepCopy<KubeObject>(scaled.object as KubeObject);
  scalingOf(scaled).write(draft, (object as Scale).spec?.replicas ?? 0);
  requestedScales.set(draft, object as Scale);
  return deepFreeze(draft);
}

/** Converts an object from the request's version to the matched version. */
export function asMatched(object: Stored, { resource, requested, scaled }: Matched): Stored {
  if (scaled) return asScale({ ...scaled, object }).object;
  return requested ? converted(object, findResource(requested), findResource(resource)) : object;
}

function findResource(named: AdmissionResource): Resource | undefined {
  const { group, version, resource } = named;
  const known = (named as Resource).versions?.() ?? resources;
  return known.find((each) => each.resource === resource && each.group === group && each.version === version);
}

const storedAs = (resource: Resource): Resource => resource.storedAs?.resource ?? resource;

const equivalents = (resource: Resource): readonly Resource[] =>
  (resource.versions?.() ?? resources.filter((each) => storedAs(each) === storedAs(resource))).filter(
    (each) => each !== resource,
  );

function converted(object: Stored, from: Resource | undefined, to: Resource | undefined): Stored {
  if (!object || !from || !to) return undefined;
  const stored = from.storedAs ? from.storedAs.toStorage(object) : object;
  return deepFreeze(to.storedAs ? to.storedAs.fromStorage(stored) : (stored as KubeObject));
}
