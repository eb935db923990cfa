/** The parts of the manifests that run a webhook or an extender in a cluster. */
import { createHash } from 'node:crypto';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { stringify } from 'yaml';
import type { ProgramFile } from '../program.ts';
import { UsageError, UserError } from '../user-error.ts';

/** The name and namespace of all objects that belong to one webhook or extender. */
export interface Installation {
  readonly name: string;
  readonly namespace: string;
}

export const installFlags = {
  name: { type: 'string' },
  namespace: { type: 'string' },
  image: { type: 'string' },
} as const;

export const installHelp = `\
  --image IMAGE       don't serve; print manifests that run it in the cluster
  --name NAME         the name in the manifests (default: the file's name)
  --namespace NAME    an existing namespace to use (default: create one-pod-NAME)`;

/**
 * The size limit of a program's ConfigMap. `kubectl apply` copies it into an annotation (256 KiB at most).
 */
const PROGRAM_BYTES_MAX = 250_000;
const PREFIX = 'one-pod-';
const NAME_CHARACTERS = 'lowercase letters, digits and hyphens';

export function parseInstallation(
  file: string,
  flags: { readonly name?: string; readonly namespace?: string },
): Installation {
  const words = basename(file)
    .toLowerCase()
    .replace(/\.\w+$/, '')
    .slice(0, 50)
    .match(/[a-z][a-z\d]*|(?<=[a-z].*)\d+/g);
  const { name = words?.join('-') ?? 'program', namespace = PREFIX + name } = flags;
  if (!/^[a-z](?:[a-z\d-]{0,53}[a-z\d])?$/.test(name))
    throw new UsageError(`--name must start with a letter, and can have up to 55 ${NAME_CHARACTERS}.`);
  checkNamespaceName('--namespace', namespace);
  return { name, namespace };
}

export function checkNamespaceName(flag: string, namespace: string): void {
  if (!/^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(namespace))
    throw new UsageError(`${flag} can have up to 63 ${NAME_CHARACTERS}.`);
}

/**
 * Returns the name for cluster-scoped objects. It has a prefix, so that they don't replace somebody else's.
 */
export const clusterWideName = ({ name }: Installation): string => PREFIX + name;

/**
 * Returns the Namespace to create, or `[]` if the user chose an existing one. That one stays out of the
 * manifests, because `kubectl delete -f` would delete everything in it.
 */
export const namespaceManifests = ({ name, namespace }: Installation): object[] =>
  namespace === PREFIX + name ? [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }] : [];

export const labelsOf = ({ name }: Installation): object => ({
  'app.kubernetes.io/name': name,
  'app.kubernetes.io/part-of': 'one-pod',
});

/**
 * Formats objects as YAML documents below a comment header. Uses YAML 1.1, as Kubernetes does, so that a
 * string such as `yes` gets quotes.
 */
export function toYaml(comments: readonly string[], objects: readonly object[]): string {
  const documents = objects.map((object) =>
    stringify(object, { version: '1.1', lineWidth: 0, aliasDuplicateObjects: false }),
  );
  return (
    comments.map((comment) => `# ${comment.replace(/[\s\p{Cc}]+/gu, ' ')}\n`).join('') +
    documents.join('---\n')
  );
}

/** A container's security settings, which meet the `restricted` Pod Security level. */
export const securityContext = {
  runAsNonRoot: true,
  runAsUser: 1000,
  allowPrivilegeEscalation: false,
  readOnlyRootFilesystem: true,
  capabilities: { drop: ['ALL'] },
  seccompProfile: { type: 'RuntimeDefault' },
};

/**
 * Builds a ConfigMap, volume and mount for the program's files, so that one image can run any program.
 * `entry` is the main file's path in the container.
 */
export function buildProgramMount({ name, namespace }: Installation, files: readonly ProgramFile[]) {
  let folder = dirname(resolve(files[0]?.file ?? ''));
  while (files.some(({ file }) => relative(folder, file).startsWith(`..${sep}`))) folder = dirname(folder);
  const items = files.map(({ file }, index) => ({
    key: `${index}-${basename(file).replace(/[^\w.-]/g, '_')}`,
    path: relative(folder, file).replaceAll(sep, '/'),
  }));
  const data = Object.fromEntries(items.map(({ key }, index) => [key, files[index]?.source]));
  if (Buffer.byteLength(JSON.stringify(data)) > PROGRAM_BYTES_MAX)
    throw new UserError(
      `The program's files are too large for the manifests. The limit is ${PROGRAM_BYTES_MAX} bytes.`,
    );
  const metadata = { name: `${name}-program`, namespace };
  return {
    configMap: { apiVersion: 'v1', kind: 'ConfigMap', metadata, data },
    volume: { name: 'program', configMap: { name: metadata.name, items } },
    mount: { name: 'program', mountPath: '/app/program', readOnly: true },
    entry: `/app/program/${items[0]?.path}`,
  };
}

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** Pod settings that prefer worker nodes, but tolerate the control plane, which may be the only node. */
const preferWorkers = {
  tolerations: [{ key: CONTROL_PLANE, effect: 'NoSchedule' }],
  affinity: {
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight: 100, preference: { matchExpressions: [{ key: CONTROL_PLANE, operator: 'DoesNotExist' }] } },
      ],
    },
  },
};

/**
 * Builds a Deployment.
 * @param mounted data that the Pods only read at startup. Its checksum makes a change trigger a rollout.
 */
export function buildDeployment(
  installation: Installation,
  spec: object,
  podSpec: object,
  mounted: unknown,
): object {
  const labels = labelsOf(installation);
  const checksum = createHash('sha256').update(JSON.stringify(mounted)).digest('hex').slice(0, 16);
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: installation,
    spec: {
      ...spec,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels, annotations: { 'one-pod/checksum': checksum } },
        spec: {
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          ...preferWorkers,
          ...podSpec,
        },
      },
    },
  };
}
