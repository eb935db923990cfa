/** Builds manifests for rehearsal tests. A plain `app()` survives a start, rollout, drain and node loss. */
import { stringify } from 'yaml';

export const labels = { app: 'web' };

interface Changes {
  readonly kind?: string;
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
  readonly service?: object;
  readonly name?: string;
}

export const object = (apiVersion: string, kind: string, spec: object, name = 'web'): string =>
  `---\n${stringify({ apiVersion, kind, metadata: { name }, spec }, { aliasDuplicateObjects: false })}`;

export function app({
  kind = 'Deployment',
  spec,
  pod,
  container,
  service,
  name = 'web',
}: Changes = {}): string {
  const server = {
    name: 'web',
    image: 'registry.example.com/web:1',
    ports: [{ containerPort: 8080 }],
    readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 5 },
    lifecycle: { preStop: { sleep: { seconds: 3 } } },
    ...container,
  };
  const appLabels = { app: name };
  const template = { metadata: { labels: appLabels }, spec: { containers: [server], ...pod } };
  const replicas = kind === 'DaemonSet' ? undefined : 3;
  return (
    object('apps/v1', kind, { replicas, selector: { matchLabels: appLabels }, template, ...spec }, name) +
    object(
      'v1',
      'Service',
      { selector: appLabels, ports: [{ port: 80, targetPort: 8080 }], ...service },
      name,
    )
  );
}

export const budget = (spec: object, name = 'web'): string =>
  object('policy/v1', 'PodDisruptionBudget', { selector: { matchLabels: labels }, ...spec }, name);

export const autoscaler = (maxReplicas: number): string =>
  object('autoscaling/v2', 'HorizontalPodAutoscaler', {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 1,
    maxReplicas,
  });

/** The part of a Pod's spec that keeps it off the nodes that have a Pod of this app. */
export const avoiding = (name: string): object => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: name } } },
      ],
    },
  },
});

/** Kustomize files by path. The base is fine, but `prod` has one replica, so its PDB blocks a drain. */
export const overlays: Readonly<Record<string, string>> = {
  'base/app.yaml': app() + budget({ minAvailable: 1 }),
  'base/kustomization.yaml': 'resources: [app.yaml]',
  'prod/kustomization.yaml': 'resources: [../base]\nnamePrefix: prod-\npatches: [{path: patch.yaml}]',
  'prod/patch.yaml': object('apps/v1', 'Deployment', { replicas: 1 }),
  'staging/kustomization.yml': 'resources: [../base]',
};
