/**
 * The manifests that run a second kube-scheduler in the cluster. That also works on managed clusters, where you can't
 * configure the default one.
 */
import { imageReference } from '@one-pod/simulator/api/image-reference.ts';
import { KUBERNETES_VERSION } from '@one-pod/simulator/api/kubernetes-version.ts';
import {
  buildDeployment,
  buildProgramMount,
  clusterWideName,
  type Installation,
  namespaceManifests,
  securityContext,
  toYaml,
} from '../service/manifests.ts';
import { UsageError } from '../user-error.ts';
import { buildSchedulerConfiguration, type Endpoint, PORT } from './configuration.ts';
import type { PluginProgram } from './thread.ts';

const OFFICIAL_IMAGE = 'registry.k8s.io/kube-scheduler';
export const SCHEDULER_IMAGE: string = `${OFFICIAL_IMAGE}:v${KUBERNETES_VERSION}`;

/** Throws a UsageError for an image that no node could pull, such as one whose tag is `v1.31.5+k3s1`. */
export function checkSchedulerImage(image: string): void {
  const [name, tag = ''] = image.split(/[:@]/);
  // The official image only has tags for Kubernetes' own releases, and none for a vendor's `v1.31.5-eks-1`.
  if (name === OFFICIAL_IMAGE && !/^(?:v\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.\d+)?|sha256)$/.test(tag)) {
    const version = /\d+\.\d+\.\d+/.exec(tag)?.[0] ?? KUBERNETES_VERSION;
    throw new UsageError(
      `There's no image ${image}. Use the plain version, as in ${OFFICIAL_IMAGE}:v${version}.`,
    );
  }
  if (!imageReference.test(image))
    throw new UsageError(`--scheduler-image must look like ${SCHEDULER_IMAGE}, not "${image}".`);
}

const SIDECAR: Endpoint = { url: `http://127.0.0.1:${PORT}`, watches: true };

/**
 * The resources of both the scheduler and the extender. There's no memory limit, because they need more in a
 * larger cluster.
 */
const resources = { requests: { cpu: '100m', memory: '128Mi' } };

const configMount = { name: 'config', mountPath: '/config', readOnly: true };

interface Sidecar {
  readonly image: string;
  /** The value of `--weight`. */
  readonly weight?: number | undefined;
}

/**
 * Builds the scheduler's Deployment, configuration and RBAC objects.
 * @param extender the endpoint of an extender outside the cluster, or the image to run as a sidecar
 */
export function buildSchedulerManifests(
  plugins: PluginProgram,
  installation: Installation,
  schedulerImage: string,
  extender: Endpoint | Sidecar,
): object[] {
  const { name } = installation;
  const sidecar = 'image' in extender ? buildSidecar(plugins, installation, extender) : undefined;
  const configuration = buildSchedulerConfiguration(plugins, name, 'image' in extender ? SIDECAR : extender);
  const configMaps = [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: installation,
      data: { 'config.yaml': toYaml([], [configuration]), ...sidecar?.configFiles },
    },
    ...(sidecar ? [sidecar.configMap] : []),
  ];
  // kube-scheduler only has /livez and /readyz from 1.31 on, and the image may be older.
  const probe = { httpGet: { scheme: 'HTTPS', port: 10259, path: '/healthz' }, timeoutSeconds: 15 };
  const pod = {
    serviceAccountName: name,
    ...(sidecar && { initContainers: [sidecar.container] }),
    containers: [
      {
        name: 'kube-scheduler',
        image: schedulerImage,
        command: ['kube-scheduler', '--config=/config/config.yaml'],
        readinessProbe: probe,
        livenessProbe: { ...probe, failureThreshold: 8 },
        resources,
        securityContext,
        volumeMounts: [configMount],
      },
    ],
    volumes: [{ name: 'config', configMap: { name } }, ...(sidecar ? [sidecar.volume] : [])],
  };
  return [
    ...namespaceManifests(installation),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: installation },
    roleBinding(installation, 'system:kube-scheduler'),
    roleBinding(installation, 'system:volume-scheduler'),
    roleBinding(installation, 'extension-apiserver-authentication-reader', 'kube-system'),
    ...configMaps,
    // Without leader election, the old scheduler has to stop before the new one starts.
    buildDeployment(installation, { replicas: 1, strategy: { type: 'Recreate' } }, pod, configMaps),
  ];
}

/**
 * Builds the extender's sidecar container, with its ConfigMap and volume. The scheduler only starts once the
 * sidecar is ready. `configFiles` go into the scheduler's ConfigMap.
 */
function buildSidecar(
  { files, pluginConfiguration }: PluginProgram,
  installation: Installation,
  { image, weight }: Sidecar,
) {
  const { configMap, volume, mount, entry } = buildProgramMount(installation, files);
  // The kubelet can't reach the Pod's loopback address with httpGet.
  const probe = (path: string) => ({
    exec: {
      command: ['node', '-e', `fetch('${SIDECAR.url}${path}').then(({ ok }) => process.exit(ok ? 0 : 1))`],
    },
    timeoutSeconds: 10,
  });
  const container = {
    name: 'extender',
    image,
    args: [
      'extender',
      entry,
      '--quiet',
      ...(weight ? [`--weight=${weight}`] : []),
      ...(pluginConfiguration ? ['--config=/config/plugins.yaml'] : []),
    ],
    restartPolicy: 'Always',
    startupProbe: { ...probe('/readyz'), periodSeconds: 5, failureThreshold: 120 },
    livenessProbe: { ...probe('/healthz'), periodSeconds: 30 },
    resources,
    securityContext,
    volumeMounts: [mount, configMount],
  };
  const configFiles = pluginConfiguration && { 'plugins.yaml': toYaml([], [pluginConfiguration]) };
  return { configMap, configFiles, volume, container };
}

/** Binds the service account to a ClusterRole, or to a Role if there's a `namespace`. */
function roleBinding(installation: Installation, role: string, namespace?: string): object {
  const kind = namespace ? 'Role' : 'ClusterRole';
  return {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: `${kind}Binding`,
    metadata: { name: `${clusterWideName(installation)}:${role}`, namespace },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: role },
    subjects: [{ kind: 'ServiceAccount', ...installation }],
  };
}
