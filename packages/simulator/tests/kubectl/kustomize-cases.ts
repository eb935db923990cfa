/**
 * Input folders for `kubectl kustomize .`, each with the JSONPaths to check. Kustomize 5.6's results are in
 * kustomize-expected.json.
 */
const object = (apiVersion: string, kind: string, name: string, rest = ''): string =>
  `---\n{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${rest}}\n`;

const deployment = (name: string, pod = ''): string =>
  object(
    'apps/v1',
    'Deployment',
    name,
    `spec: {template: {spec: {containers: [{name: app, image: "nginx:1.27", envFrom: [{configMapRef: {name: env}}]}], ${pod}}}}`,
  );

const base = {
  'base/kustomization.yaml': 'resources: [web.yaml]\nconfigMapGenerator: [{name: env, literals: [A=0, B=0]}]',
  'base/web.yaml': deployment('web'),
};

const overlays = (field: string) => ({
  ...base,
  'kustomization.yaml': 'resources: [a, b]',
  ...Object.fromEntries(
    ['a', 'b'].map((name) => [
      `${name}/kustomization.yaml`,
      `resources: [../base]\n${field}: ${name}\nconfigMapGenerator: [{name: env, behavior: merge, literals: [A=${name}]}]`,
    ]),
  ),
});

const SELECTOR = '{matchLabels: {app: web}}';

export const cases: readonly { name: string; files: Record<string, string>; paths: string }[] = [
  {
    name: 'two prefixes',
    files: overlays('namePrefix'),
    paths: '{.metadata.name} {..configMapRef.name} {.data}',
  },
  {
    name: 'two namespaces',
    files: overlays('namespace'),
    paths: '{.metadata.namespace} {.metadata.name} {..configMapRef.name}',
  },
  {
    name: 'labels in selectors',
    files: {
      'kustomization.yaml':
        'resources: [all]\ncommonLabels: {stage: dev}\ncommonAnnotations: {a: b}\npatches:',
      all:
        deployment('web', `topologySpreadConstraints: [{labelSelector: ${SELECTOR}}]`) +
        object('policy/v1', 'PodDisruptionBudget', 'web', `spec: {selector: ${SELECTOR}}`) +
        object(
          'networking.k8s.io/v1',
          'NetworkPolicy',
          'web',
          `spec: {podSelector: {}, ingress: [{from: [{podSelector: ${SELECTOR}}]}]}`,
        ) +
        object('apps/v1', 'StatefulSet', 'db', 'spec: {volumeClaimTemplates: [{metadata: {name: data}}]}') +
        object('batch/v1', 'CronJob', 'job', 'spec: {schedule: x}'),
    },
    paths: '{.kind} {..matchLabels} {.spec.volumeClaimTemplates[*].metadata.labels}',
  },
  {
    name: 'references',
    files: {
      'kustomization.yaml':
        'resources: [all.yaml]\nnamePrefix: p-\nnamespace: shop\nsecretGenerator: [{name: key, envs: [a.env], options: {immutable: true}}]',
      'a.env': '# a comment\r\nA="1"\r\n\r\nB\r\n',
      'all.yaml':
        deployment(
          'web',
          'priorityClassName: high, serviceAccountName: web, imagePullSecrets: [{name: key}]',
        ) +
        object('scheduling.k8s.io/v1', 'PriorityClass', 'high') +
        object('storage.k8s.io/v1', 'StorageClass', 'fast') +
        object('v1', 'PersistentVolume', 'disk') +
        object('v1', 'PersistentVolumeClaim', 'data', 'spec: {volumeName: disk, storageClassName: fast}') +
        object('v1', 'ServiceAccount', 'web') +
        object('v1', 'Namespace', 'old') +
        object('rbac.authorization.k8s.io/v1', 'Role', 'web', 'rules: [{resourceNames: [key, other]}]') +
        object(
          'rbac.authorization.k8s.io/v1',
          'RoleBinding',
          'web',
          'roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}, subjects: [{kind: ServiceAccount, name: web}, {kind: ServiceAccount, name: default}, {kind: ServiceAccount, name: web, namespace: far}]',
        ) +
        object(
          'autoscaling/v2',
          'HorizontalPodAutoscaler',
          'web',
          'spec: {scaleTargetRef: {kind: Deployment, name: web}}',
        ),
    },
    paths:
      '{.metadata.name} {..priorityClassName}{..volumeName} {..storageClassName}{..resourceNames}{.roleRef.name} {.subjects[*].name} {.subjects[*].namespace}{..scaleTargetRef.name}',
  },
  {
    name: 'older fields',
    files: {
      ...base,
      'kustomization.yaml': `bases: [base]
nameSuffix: -x
patchesStrategicMerge: [more.yaml, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {paused: true}}"]
patchesJson6902: [{target: {group: apps, version: v1, kind: Deployment, name: web}, path: image.json}]`,
      'more.yaml': object('apps/v1', 'Deployment', 'web', 'spec: {replicas: 3}'),
      'image.json': '[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "httpd"}]',
    },
    paths: '{.metadata.name} {.spec.replicas} {.spec.paused} {..image}',
  },
  {
    name: 'components and targets',
    files: {
      ...base,
      'more.yaml': `{apiVersion: v1, kind: List, items: [${['api', 'old'].map((name) => deployment(name).slice(4))}]}`,
      'kustomization.yaml': `resources: [base, more.yaml]
components: [part]
replicas: [{name: web, count: 4}]
images: [{name: nginx, newName: example.com/web}, {name: example.com/web, newTag: "2"}]
patches:
- {target: {labelSelector: tier=x, name: "a.*"}, patch: '[{"op": "replace", "path": "/spec/replicas", "value": 2}, {"op": "replace", "path": "/metadata/name", "value": "new"}]'}
- {patch: '{apiVersion: apps/v1, kind: Deployment, metadata: {name: old}, $patch: delete}'}
- {target: {name: web}, patch: '{kind: Any, metadata: {name: any}, spec: {template: {spec: {containers: [{name: side, image: busybox}]}}}}'}`,
      'part/kustomization.yaml':
        'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nlabels: [{pairs: {tier: x}}]\nconfigMapGenerator: [{name: env, behavior: replace, literals: [C=1], options: {disableNameSuffixHash: true}}]',
    },
    paths: '{.metadata.name} {.spec.replicas} {..image} {.data}',
  },
];
