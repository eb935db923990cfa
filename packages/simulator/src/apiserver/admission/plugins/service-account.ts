/**
 * Adds what a Pod needs to use its service account: the name, the pull secrets, and a volume that's mounted
 * into every container. The volume has a token that expires, the cluster's root certificate, and the
 * namespace.
 * Source: plugin/pkg/admission/serviceaccount, 1.36.4.
 */
import {
  type ServiceAccount as Account,
  type AdmissionAttributes,
  type AdmissionPlugin,
  type Container,
  concerns,
  type ObjectLister,
  type Pod,
  refused,
  secretNamesOf,
  type Volume,
} from '#engine';

const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const VOLUME_PREFIX = 'kube-api-access-';
/**
 * The token lifetime that Pods request. 3607 is a magic value: the API server issues a one-year token
 * instead, for older apps that never reload their token.
 */
const TOKEN_SECONDS = 3607;
/** The annotation on mirror Pods, which represent the static Pods that a kubelet runs from files. */
const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';
const MOUNTABLE_ANNOTATION = 'kubernetes.io/enforce-mountable-secrets';

export const ServiceAccount = {
  name: 'ServiceAccount',
  handles: (attributes) => attributes.operation === 'CREATE' && concerns(attributes, 'pods'),

  async admit(attributes, { server }) {
    const { metadata, spec } = attributes.object as Pod;
    if (isMirror(metadata)) return checkMirror(attributes, spec);
    const name = spec.serviceAccountName || 'default';
    spec.serviceAccountName = name;
    spec.serviceAccount = name;
    // A controller creates `default` just after its namespace, so look for that account up to ten times.
    for (let tries = 1; name === 'default' && tries < 10; tries++) {
      if (server.lookup('', 'serviceaccounts', attributes.namespace, name)) break;
      await server.sim.sleep(`${100 + server.random.below(100)}ms`);
    }
    const account = accountOf(attributes, name, server);
    if (spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true) {
      mountToken(spec, () => VOLUME_PREFIX + server.random.suffix());
    }
    if (!spec.imagePullSecrets?.length && account.imagePullSecrets?.length) {
      spec.imagePullSecrets = account.imagePullSecrets.map((secret) => ({ ...secret }));
    }
    checkSecrets(attributes, account, spec);
  },
  /** Checks the Pod again, because a webhook may have chosen another service account. */
  validate(attributes, { server }) {
    const { metadata, spec } = attributes.object as Pod;
    if (isMirror(metadata)) checkMirror(attributes, spec);
    else checkSecrets(attributes, accountOf(attributes, spec.serviceAccountName ?? '', server), spec);
  },
} satisfies AdmissionPlugin;

const isMirror = ({ annotations }: Pod['metadata']): boolean =>
  annotations?.[MIRROR_ANNOTATION] !== undefined;

function checkMirror(attributes: AdmissionAttributes, spec: Pod['spec']): void {
  if (spec.serviceAccountName) throw refused(attributes, 'a mirror pod may not reference service accounts');
  if (secretNamesOf(attributes.object as Pod).length > 0) {
    throw refused(attributes, 'a mirror pod may not reference secrets');
  }
  if (spec.volumes?.some(({ projected }) => projected?.sources?.some((source) => source.serviceAccountToken)))
    throw refused(attributes, 'a mirror pod may not use ServiceAccountToken volume projections');
}

function accountOf(attributes: AdmissionAttributes, name: string, server: ObjectLister): Account {
  const { namespace } = attributes;
  if (name === '')
    throw refused(attributes, `no service account specified for pod ${namespace}/${attributes.name}`);
  const account = server.lookup<Account>('', 'serviceaccounts', namespace, name);
  if (account) return account;
  const why = `serviceaccount "${name}" not found`;
  throw refused(attributes, `error looking up service account ${namespace}/${name}: ${why}`);
}

/** Rejects a Pod that uses a Secret that its service account forbids. Source: `limitSecretReferences`. */
function checkSecrets(
  attributes: AdmissionAttributes,
  { metadata, secrets, imagePullSecrets }: Account,
  spec: Pod['spec'],
): void {
  if (!/^(1|t|T|true|TRUE|True)$/.test(metadata.annotations?.[MOUNTABLE_ANNOTATION] ?? '')) return;
  const allowOnly = (known: readonly { name?: string }[] = [], name = '', what: string, kind = 'secret') => {
    if (known.some((one) => one.name === name)) return;
    const why = `is not allowed because service account ${metadata.name} does not reference that ${kind}`;
    throw refused(attributes, `${what}"${name}" ${why}`);
  };
  for (const { secret } of spec.volumes ?? [])
    if (secret) allowOnly(secrets, secret.secretName, 'volume with secret.secretName=');
  for (const [word, containers = []] of [
    ['init container', spec.initContainers],
    ['container', spec.containers],
  ] as const) {
    for (const container of containers) {
      const of = (what: string): string =>
        `${word} ${container.name} with ${what} referencing secret.secretName=`;
      for (const { name, valueFrom } of container.env ?? [])
        if (valueFrom?.secretKeyRef) allowOnly(secrets, valueFrom.secretKeyRef.name, of(`envVar ${name}`));
      for (const { secretRef } of container.envFrom ?? [])
        if (secretRef) allowOnly(secrets, secretRef.name, of('envFrom'));
    }
  }
  spec.imagePullSecrets?.forEach(({ name }, index) => {
    allowOnly(imagePullSecrets, name, `imagePullSecrets[${index}].name=`, 'imagePullSecret');
  });
}

function mountToken(spec: Pod['spec'] & object, newName: () => string): void {
  const existing = spec.volumes?.find((volume) => volume.name.startsWith(VOLUME_PREFIX));
  const without = [...(spec.initContainers ?? []), ...spec.containers].filter(
    (container) => !container.volumeMounts?.some((mount) => mount.mountPath === MOUNT_PATH),
  );
  const volumeName = existing?.name ?? newName();
  for (const container of without) mountInto(container, volumeName);
  if (!existing && without.length > 0) spec.volumes = [...(spec.volumes ?? []), tokenVolume(volumeName)];
}

function mountInto(container: Container, name: string): void {
  container.volumeMounts = [
    ...(container.volumeMounts ?? []),
    { name, readOnly: true, mountPath: MOUNT_PATH },
  ];
}

const tokenVolume = (name: string): Volume => ({
  name,
  projected: {
    sources: [
      { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
        },
      },
    ],
    defaultMode: 0o644,
  },
});
