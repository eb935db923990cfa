/**
 * The fields that an AdmissionReview's request shares with the `request` variable in CEL. Source:
 * webhook/request/admissionreview.go and plugin/cel/activation.go of k8s.io/apiserver, 1.36.4.
 */
import type { AdmissionAttributes } from '../../plugin-api/admission/admission.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';

/** The kind, resource and subresource, both as the rules matched them and as the client sent them. */
export function targetOf(attributes: AdmissionAttributes, kindName: string) {
  const { resource, subresource, requested, object } = attributes;
  const { group, version } = resource;
  // A subresource's kind may be in another API group. For example, a Pod's Eviction is in `policy`.
  const [objectVersion = version, objectGroup = ''] = object?.apiVersion.split('/').reverse() ?? [];
  const groupVersion =
    subresource && object ? { group: objectGroup, version: objectVersion } : { group, version };
  const kind = { ...groupVersion, kind: kindName };
  const plural = { group, version, resource: resource.resource };
  const [askedKind, asked] = [requested ?? kind, requested ?? plural];
  return {
    kind,
    resource: plural,
    ...(subresource && { subResource: subresource }),
    requestKind: { group: askedKind.group, version: askedKind.version, kind: askedKind.kind },
    requestResource: { group: asked.group, version: asked.version, resource: asked.resource },
    ...(subresource && { requestSubResource: subresource }),
  };
}

/** CreateOptions, UpdateOptions or DeleteOptions of the request. */
export function optionsOf({ operation, options, dryRun }: AdmissionAttributes) {
  if (operation === 'CONNECT') return null;
  return {
    kind: `${operation[0]}${operation.slice(1).toLowerCase()}Options`,
    apiVersion: 'meta.k8s.io/v1',
    ...options,
    ...(dryRun && { dryRun: ['All'] }),
  };
}

/** A user in the form of authentication.k8s.io/v1 UserInfo. */
export const userInfoOf = ({ name: username, uid, groups, extra }: UserInfo) => ({
  username,
  ...(uid && { uid }),
  groups,
  ...(extra && { extra }),
});
