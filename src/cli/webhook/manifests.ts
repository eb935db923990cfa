/** The manifests that install a webhook. */
import { base64 } from '@one-pod/simulator/api/encoding/base64.ts';
import { issueServerCertificate, type KeyPair } from '@one-pod/simulator/internal/node/certificates.ts';
import {
  buildDeployment,
  buildProgramMount,
  clusterWideName,
  type Installation,
  labelsOf,
  namespaceManifests,
  securityContext,
  toYaml,
} from '../service/manifests.ts';
import type { HookSettings } from './hooks.ts';
import { describeReach, type Reach } from './reach.ts';
import type { HookProgram } from './thread.ts';

export const PORT = 9443;

/** Names both kinds, so that it also removes a hook of the other kind from an earlier version of the file. */
export const formatRemovalCommand = (installation: Installation): string =>
  `kubectl delete mutatingwebhookconfiguration,validatingwebhookconfiguration ${clusterWideName(installation)} --ignore-not-found`;

/** Returns the YAML that registers a webhook server that runs outside the cluster. */
export function manifestsForUrl(
  hooks: readonly HookSettings[],
  installation: Installation,
  reach: Reach,
  url: string,
  ca: string,
): string {
  return toYaml(
    [
      describeReach(reach),
      'Install this with kubectl apply -f. Before you stop the server, remove the hooks with:',
      formatRemovalCommand(installation),
    ],
    buildWebhookConfigurations(hooks, installation, reach, (path) => ({
      url: url + path,
      caBundle: base64(ca),
    })),
  );
}

/** Returns the YAML that runs the webhook in the cluster, as two replicas that prefer different nodes. */
export async function manifestsForImage(
  { hooks, files }: HookProgram,
  installation: Installation,
  reach: Reach,
  image: string,
  authority: KeyPair,
): Promise<string> {
  const { name, namespace } = installation;
  const metadata = installation;
  const selector = { matchLabels: labelsOf(installation) };
  const program = buildProgramMount(installation, files);
  const { cert, key } = await issueServerCertificate(authority, [`${name}.${namespace}.svc`]);
  const probe = (path: string) => ({ httpGet: { scheme: 'HTTPS', port: 'https', path }, timeoutSeconds: 5 });
  const container = {
    name: 'webhook',
    image,
    args: [
      'webhook',
      program.entry,
      '--host=$(POD_IP)',
      '--tls-cert=/tls/tls.crt',
      '--tls-key=/tls/tls.key',
      '--quiet',
      `--name=${name}`,
      ...(hooks.some(({ mutates }) => mutates) ? [] : ['--validating']),
    ],
    env: [{ name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }],
    ports: [{ name: 'https', containerPort: PORT }],
    startupProbe: { ...probe('/readyz'), periodSeconds: 2, failureThreshold: 60 },
    readinessProbe: probe('/readyz'),
    livenessProbe: probe('/healthz'),
    // The Service needs a moment to stop sending requests.
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
    resources: { requests: { cpu: '50m', memory: '128Mi' }, limits: { memory: '512Mi' } },
    securityContext,
    volumeMounts: [program.mount, { name: 'tls', mountPath: '/tls', readOnly: true }],
  };
  const pod = {
    automountServiceAccountToken: false,
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: 'kubernetes.io/hostname',
        whenUnsatisfiable: 'ScheduleAnyway',
        labelSelector: selector,
        // During an update, the old Pods don't count. Otherwise, both new ones could end up on the same node.
        matchLabelKeys: ['pod-template-hash'],
      },
    ],
    containers: [container],
    volumes: [program.volume, { name: 'tls', secret: { secretName: name } }],
  };
  const caBundle = base64(authority.cert);
  return toYaml(
    [
      describeReach(reach),
      'Install this with kubectl apply -f. It contains a private key, so keep it out of Git.',
      'The certificate expires in a year. To renew it, run the same command and apply the result.',
      'If the hooks block your cluster, remove them with:',
      formatRemovalCommand(installation),
    ],
    [
      ...namespaceManifests(installation),
      program.configMap,
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata,
        type: 'kubernetes.io/tls',
        data: { 'tls.crt': base64(cert), 'tls.key': base64(key) },
      },
      buildDeployment(installation, { replicas: 2 }, pod, [program.configMap, caBundle]),
      {
        apiVersion: 'v1',
        kind: 'Service',
        metadata,
        spec: { selector: selector.matchLabels, ports: [{ port: 443, targetPort: 'https' }] },
      },
      {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata,
        spec: { selector, maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' },
      },
      ...buildWebhookConfigurations(hooks, installation, reach, (path) => ({
        service: { ...installation, path },
        caBundle,
      })),
    ],
  );
}

/** A `namespaceSelector` doesn't skip cluster-scoped objects, such as nodes, so the rules have to. */
const limitToNamespaced = (rules: HookSettings['rules']): HookSettings['rules'] =>
  rules.filter(({ scope }) => scope !== 'Cluster').map((rule) => ({ ...rule, scope: 'Namespaced' }));

function buildWebhookConfigurations(
  hooks: readonly HookSettings[],
  installation: Installation,
  { only, exempt }: Reach,
  clientConfig: (path: string) => object,
): object[] {
  const key = 'kubernetes.io/metadata.name';
  const notExempt = { key, operator: 'NotIn', values: exempt };
  return [true, false]
    .map((mutating) => ({
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: mutating ? 'MutatingWebhookConfiguration' : 'ValidatingWebhookConfiguration',
      metadata: { name: clusterWideName(installation) },
      webhooks: hooks
        .filter(({ mutates }) => mutates === mutating)
        .map(({ mutates: _, path, rules, namespaceSelector, ...settings }) => ({
          ...settings,
          admissionReviewVersions: ['v1'],
          rules: (only ? limitToNamespaced(rules) : rules).map(
            ({ apiGroups = ['*'], apiVersions = ['*'], ...rule }) => ({
              apiGroups,
              apiVersions,
              ...rule,
            }),
          ),
          namespaceSelector: {
            ...namespaceSelector,
            matchExpressions: [
              ...(namespaceSelector?.matchExpressions ?? []),
              notExempt,
              ...(only ? [{ key, operator: 'In', values: [only] }] : []),
            ],
          },
          clientConfig: clientConfig(path),
        })),
    }))
    .filter(({ webhooks }) => webhooks.length > 0);
}
