/**
 * Updates references to objects that Kustomize has renamed, such as a Pod's reference to a ConfigMap.
 * Source: sigs.k8s.io/kustomize/api/filters/nameref.
 */

import { CommandError } from '../errors/errors.ts';
import { changeStrings, type Fields } from './field-paths.ts';
import type { Resource } from './resource.ts';

/** For each kind that can be referred to, the paths of the fields that name it. */
type References = Readonly<Record<string, readonly string[]>>;

const inContainers = (name: string): string[] =>
  ['containers', 'initContainers'].flatMap((list) => [
    `${list}/env/valueFrom/${name}KeyRef/name`,
    `${list}/envFrom/${name}Ref/name`,
  ]);

const dataOfPod: References = {
  ConfigMap: [
    ...inContainers('configMap'),
    'volumes/configMap/name',
    'volumes/projected/sources/configMap/name',
  ],
  Secret: [
    ...inContainers('secret'),
    'volumes/secret/secretName',
    'volumes/projected/sources/secret/name',
    'imagePullSecrets/name',
  ],
};

const othersOfPod: References = {
  ServiceAccount: ['serviceAccountName'],
  PersistentVolumeClaim: ['volumes/persistentVolumeClaim/claimName'],
  PriorityClass: ['priorityClassName'],
};

const withPathPrefix = (
  path: string,
  references: References = { ...dataOfPod, ...othersOfPod },
): References =>
  Object.fromEntries(
    Object.entries(references).map(([kind, paths]) => [kind, paths.map((each) => `${path}/${each}`)]),
  );

const samePathFor = (kinds: string, path: string): References =>
  Object.fromEntries(kinds.split(' ').map((kind) => [kind, [path]]));

const TEMPLATE = 'spec/template/spec';
const NGINX = 'metadata/annotations/nginx.ingress.kubernetes.io|';
const binding = { ...samePathFor('Role ClusterRole', 'roleRef/name'), ServiceAccount: ['subjects/name'] };
const webhooks = { Service: ['webhooks/clientConfig/service/name'] };

/**
 * The reference fields that each kind has. Kustomize doesn't update other kinds, such as custom resources.
 */
const references: Readonly<Record<string, References>> = {
  APIService: { Service: ['spec/service/name'] },
  ClusterRole: samePathFor('ConfigMap Secret PersistentVolume', 'rules/resourceNames'),
  ClusterRoleBinding: binding,
  CronJob: withPathPrefix(`spec/jobTemplate/${TEMPLATE}`),
  DaemonSet: withPathPrefix(TEMPLATE),
  Deployment: withPathPrefix(TEMPLATE),
  HorizontalPodAutoscaler: samePathFor(
    'Deployment ReplicaSet ReplicationController StatefulSet',
    'spec/scaleTargetRef/name',
  ),
  Ingress: {
    ConfigMap: [`${NGINX}fastcgi-params-configmap`],
    Secret: [
      'spec/tls/secretName',
      `${NGINX}auth-secret`,
      `${NGINX}auth-tls-secret`,
      'metadata/annotations/ingress.kubernetes.io|auth-secret',
    ],
    Service: [
      'spec/rules/http/paths/backend/service/name',
      'spec/defaultBackend/service/name',
      'spec/rules/http/paths/backend/serviceName',
      'spec/backend/serviceName',
    ],
  },
  Job: withPathPrefix(TEMPLATE),
  MutatingWebhookConfiguration: webhooks,
  PersistentVolume: { Secret: ['spec/azureFile/secretName'], StorageClass: ['spec/storageClassName'] },
  PersistentVolumeClaim: { PersistentVolume: ['spec/volumeName'], StorageClass: ['spec/storageClassName'] },
  Pod: withPathPrefix('spec'),
  PodTemplate: withPathPrefix('template/spec', dataOfPod),
  ReplicaSet: withPathPrefix(TEMPLATE, dataOfPod),
  ReplicationController: withPathPrefix(TEMPLATE, othersOfPod),
  Role: samePathFor('ConfigMap Secret', 'rules/resourceNames'),
  RoleBinding: binding,
  ServiceAccount: { Secret: ['imagePullSecrets/name'] },
  StatefulSet: {
    ...withPathPrefix(TEMPLATE),
    Service: ['spec/serviceName'],
    StorageClass: ['spec/volumeClaimTemplates/spec/storageClassName'],
  },
  StorageClass: withPathPrefix('parameters', {
    Secret: ['secretName', 'adminSecretName', 'userSecretName', 'secretRef'],
  }),
  ValidatingAdmissionPolicyBinding: { ValidatingAdmissionPolicy: ['spec/policyName'] },
  ValidatingWebhookConfiguration: webhooks,
};

/** Matches the paths of references that have a `namespace` field next to the name. */
const WITH_NAMESPACE = /^(subjects|webhooks)\//;

export function updateNameReferences(all: readonly Resource[]): void {
  for (const referrer of all)
    for (const [kind, paths] of Object.entries(references[referrer.kind] ?? {})) {
      const ofKind = all.filter((each) => each.kind === kind);
      for (const path of paths)
        changeStrings(referrer.object, path, (name, map) => {
          if (path === 'roleRef/name' && map.kind !== kind) return name;
          const visible = ofKind.filter((each) => isVisible(each, referrer));
          const candidates = WITH_NAMESPACE.test(path) ? inNamespaceOf(map, visible) : visible;
          const referral = selectReferral(referrer, name, candidates);
          const namespace = referral?.object.metadata.namespace;
          if (namespace && WITH_NAMESPACE.test(path)) map.namespace = namespace;
          return referral?.id.name ?? name;
        });
    }
}

/**
 * Whether `referrer` can refer to `other`: they share a namespace, or one is cluster-scoped. A RoleBinding
 * can also refer to ServiceAccounts in its subjects' namespaces.
 */
function isVisible(other: Resource, referrer: Resource): boolean {
  if (!referrer.isNamespaced || !other.isNamespaced || other.id.namespace === referrer.id.namespace)
    return true;
  const { subjects } = referrer.object as { subjects?: unknown };
  return (
    other.kind === 'ServiceAccount' &&
    Array.isArray(subjects) &&
    subjects.some((subject) => subject?.namespace === other.id.namespace)
  );
}

function inNamespaceOf({ namespace }: Fields, candidates: readonly Resource[]): readonly Resource[] {
  if (!namespace) return candidates;
  const originally = candidates.filter(({ ids }) => ids[0]?.namespace === namespace);
  return originally.length > 0 ? originally : candidates.filter(({ id }) => id.namespace === namespace);
}

/**
 * Finds the resource that was once called `name`. If there are several, picks the one that got the same
 * prefixes and suffixes as the referrer.
 */
function selectReferral(
  referrer: Resource,
  name: string,
  candidates: readonly Resource[],
): Resource | undefined {
  let matches = candidates.filter(({ earlierIds }) => earlierIds.some((id) => id.name === name));
  for (const allowsNone of [true, false])
    if (matches.length > 1)
      matches = matches.filter(
        ({ prefixes, suffixes }) =>
          endAlike(prefixes, referrer.prefixes, allowsNone) &&
          endAlike(suffixes, referrer.suffixes, allowsNone),
      );
  if (new Set(matches.map(({ id }) => id.name)).size > 1)
    throw new CommandError(
      `updating name reference in ${referrer}: found multiple possible referrals: ${matches.join(', ')}`,
    );
  return matches[0];
}

function endAlike(a: readonly string[], b: readonly string[], allowsNone: boolean): boolean {
  const length = Math.min(a.length, b.length);
  if (length === 0) return allowsNone || a.length === b.length;
  return String(a.slice(-length)) === String(b.slice(-length));
}
