/**
 * The Node authorizer lets a kubelet read the objects that the Pods on its node need. It also lets the
 * kubelet write some kinds of objects. The NodeRestriction admission plugin then limits those writes to the
 * kubelet's own objects.
 * Source: plugin/pkg/auth/authorizer/node, 1.36.4.
 */
import {
  type Authorizer,
  type AuthorizerAttributes,
  allow,
  bootstrapRules,
  claimNameOf,
  configMapNamesOf,
  type KubeObject,
  nodeOf,
  noOpinion,
  type ObjectLister,
  type PersistentVolume,
  type Pod,
  ruleAllows,
  secretNamesOf,
} from '#engine';

export const Node = {
  name: 'Node',

  authorize(attributes, objects) {
    const node = nodeOf(attributes.user);
    if (node === undefined) return noOpinion();
    if (node === '') return noOpinion(`unknown node for user "${attributes.user.name}"`);
    const { isResourceRequest, group, resource } = attributes;
    const check = isResourceRequest ? resourceChecks[group ? `${resource}.${group}` : resource] : undefined;
    if (check) {
      const objection = check({ node, attributes, objects });
      return objection === allowed ? allow() : noOpinion(objection);
    }
    return bootstrapRules('system:node').some((rule) => ruleAllows(attributes, rule)) ? allow() : noOpinion();
  },

  rulesFor: (user) =>
    nodeOf(user) === undefined
      ? { rules: [], incomplete: false, errors: [] }
      : { rules: [], incomplete: true, errors: ['node authorizer does not support user rule resolution'] },
} satisfies Authorizer;

interface Question {
  readonly node: string;
  readonly attributes: AuthorizerAttributes;
  readonly objects: ObjectLister;
}

const allowed = Symbol('allowed');
/** The reason for refusing a request (possibly empty), or the symbol `allowed` if there's no objection. */
type Objection = string | typeof allowed;
type IsRelated = (question: Question) => boolean;

/** One check for each resource type where a kubelet may only access certain objects. */
const resourceChecks: Readonly<Record<string, (question: Question) => Objection>> = {
  secrets: (question) => readNamespaced(question, needsSecret),
  configmaps: (question) => readNamespaced(question, referencedBy(configMapNamesOf)),
  persistentvolumeclaims(question) {
    const { subresource, verb } = question.attributes;
    if (subresource !== 'status') return getOnly(question, referencedBy(claimsOf));
    return ['update', 'patch'].includes(verb)
      ? allowIfRelated(question, referencedBy(claimsOf))
      : 'can only get/update/patch this type';
  },
  persistentvolumes: (question) => getOnly(question, needsVolume),
  'volumeattachments.storage.k8s.io': (question) => getOnly(question, namesNode),
  'resourceclaims.resource.k8s.io': (question) => getOnly(question, referencedBy(deviceClaimsOf)),
  'resourceslices.resource.k8s.io'(question) {
    const { verb, subresource } = question.attributes;
    if (subresource) return 'cannot authorize ResourceSlice subresources';
    if (verb === 'create') return allowed;
    if (singleObjectVerbs.includes(verb)) return allowIfRelated(question, namesNode);
    return selectsNode(question)
      ? allowed
      : 'can only list/watch/deletecollection resourceslices with nodeName field selector';
  },
  serviceaccounts(question) {
    const { verb, subresource, name } = question.attributes;
    if (verb === 'get' && subresource === '') return readNamespaced(question, runsAs);
    if (verb !== 'create' || name === '') return 'can only create tokens for individual service accounts';
    if (subresource !== 'token') return 'can only create token subresource of serviceaccount';
    return allowIfRelated(question, runsAs);
  },
  'leases.coordination.k8s.io'({ node, attributes: { verb, namespace, name } }) {
    if (!singleObjectVerbs.includes(verb))
      return 'can only get, create, update, patch, or delete a node lease';
    if (namespace !== 'kube-node-lease')
      return 'can only access leases in the "kube-node-lease" system namespace';
    const isOwnObject = verb === 'create' || name === node;
    return isOwnObject ? allowed : 'can only access node lease with the same name as the requesting node';
  },
  'csinodes.storage.k8s.io'({ node, attributes: { verb, subresource, name } }) {
    if (!singleObjectVerbs.includes(verb)) return 'can only get, create, update, patch, or delete a CSINode';
    if (subresource) return 'cannot authorize CSINode subresources';
    const isOwnObject = verb === 'create' || name === node;
    return isOwnObject ? allowed : 'can only access CSINode with the same name as the requesting node';
  },
  nodes({ node, attributes: { verb, subresource, name } }) {
    const writes = ['update', 'patch', ...(subresource === '' ? ['create'] : [])];
    if (['', 'status'].includes(subresource) && writes.includes(verb)) return allowed;
    if (subresource !== '' || !reads.includes(verb)) return '';
    if (name === node) return allowed;
    return `node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`;
  },
  pods(question) {
    const { verb, subresource, name } = question.attributes;
    const writes = writesOfPods[subresource];
    if (writes?.includes(verb)) return allowed;
    if (subresource !== '') return '';
    if (verb === 'get') return getOnly(question, isPodOnNode);
    if (!['list', 'watch'].includes(verb)) return '';
    if (selectsNode(question)) return allowed;
    return name
      ? allowIfRelated(question, isPodOnNode)
      : 'can only list/watch pods with spec.nodeName field selector';
  },
};

const reads = ['get', 'list', 'watch'];
const singleObjectVerbs = ['get', 'create', 'update', 'patch', 'delete'];
/** The write verbs that a kubelet may use on Pods, by subresource. */
const writesOfPods: Readonly<Record<string, readonly string[]>> = {
  '': ['create', 'delete'],
  status: ['update', 'patch'],
  eviction: ['create'],
};

function readNamespaced(question: Question, isRelated: IsRelated): Objection {
  const { verb, subresource, namespace } = question.attributes;
  if (!reads.includes(verb)) return 'can only read resources of this type';
  if (subresource) return 'cannot read subresource';
  if (namespace === '') return 'can only read namespaced object of this type';
  return allowIfRelated(question, isRelated);
}

function getOnly(question: Question, isRelated: IsRelated): Objection {
  const { verb, subresource } = question.attributes;
  if (verb !== 'get') return 'can only get individual resources of this type';
  return subresource ? 'cannot get subresource' : allowIfRelated(question, isRelated);
}

function allowIfRelated(question: Question, isRelated: IsRelated): Objection {
  if (question.attributes.name === '') return 'No Object name found';
  if (isRelated(question)) return allowed;
  return `no relationship found between node '${question.node}' and this object`;
}

const selectsNode = ({ node, attributes }: Question): boolean =>
  attributes.fieldSelector.some(
    ({ field, operator, value }) => field === 'spec.nodeName' && operator === '=' && value === node,
  );

const podsOnNode = (
  { node, objects, attributes }: Question,
  namespace = attributes.namespace,
): readonly Pod[] => objects.list<Pod>('', 'pods', namespace, node);

/**
 * Whether a kubelet may read the objects that this Pod names. False for mirror Pods, which a kubelet
 * creates itself: the kubelet could name any Secret in a mirror Pod and then read that Secret.
 */
const isTrusted = ({ metadata }: Pod): boolean =>
  metadata.annotations?.['kubernetes.io/config.mirror'] === undefined;

const isPodOnNode = (question: Question): boolean =>
  podsOnNode(question).some(({ metadata }) => metadata.name === question.attributes.name);

const referencedBy =
  (names: (pod: Pod) => readonly string[]): IsRelated =>
  (question) =>
    podsOnNode(question).some((pod) => isTrusted(pod) && names(pod).includes(question.attributes.name));

const claimsOf = (pod: Pod): string[] =>
  (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);

const deviceClaimsOf = ({ spec, status }: Pod): string[] =>
  [
    ...(spec.resourceClaims ?? []),
    ...(status.resourceClaimStatuses ?? []),
    status.extendedResourceClaimStatus,
  ].flatMap((claim) => claim?.resourceClaimName ?? []);

const runsAs: IsRelated = (question) =>
  podsOnNode(question).some(
    (pod) => isTrusted(pod) && pod.spec.serviceAccountName === question.attributes.name,
  );

/** Whether a Pod on the node uses the Secret, either directly or through a PersistentVolume. */
const needsSecret: IsRelated = (question) =>
  referencedBy(secretNamesOf)(question) ||
  volumesOnNode(question).some(({ spec }) => {
    const { nodePublishSecretRef, nodeStageSecretRef, nodeExpandSecretRef } = spec?.csi ?? {};
    const { namespace, name } = question.attributes;
    return [nodePublishSecretRef, nodeStageSecretRef, nodeExpandSecretRef].some(
      (ref) => ref?.name === name && ref.namespace === namespace,
    );
  });

const needsVolume: IsRelated = (question) =>
  volumesOnNode(question).some(({ metadata }) => metadata.name === question.attributes.name);

function volumesOnNode(question: Question): PersistentVolume[] {
  const claims = new Set(
    podsOnNode(question, '')
      .filter(isTrusted)
      .flatMap((pod) => claimsOf(pod).map((name) => `${pod.metadata.namespace}/${name}`)),
  );
  return question.objects
    .list<PersistentVolume>('', 'persistentvolumes', '')
    .filter(({ spec }) => claims.has(`${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`));
}

const namesNode: IsRelated = ({ node, objects, attributes: { group, resource, name } }) =>
  objects.lookup<KubeObject & { spec?: { nodeName?: string } }>(group, resource, '', name)?.spec?.nodeName ===
  node;
