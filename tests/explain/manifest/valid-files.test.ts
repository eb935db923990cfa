// @module-tag slow
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are a shell's variables
/**
 * Checks that the rehearsal (which tests a manifest against disruptions) and the title page's story accept
 * manifests that work in a deployment pipeline, even with placeholders, and reject those that kubectl
 * rejects.
 */
import { expect, test } from 'vitest';
import { adaptManifest } from '../../../src/explain/manifest/adapt.ts';
import { readManifest } from '../../../src/explain/manifest/read.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import { playStart } from '../../../src/extras/rehearsal/core/events.ts';
import { buildPlan } from '../../../src/extras/rehearsal/core/plan.ts';
import { rehearse } from '../../../src/extras/rehearsal/core/rehearse.ts';
import { defaultSetup, isFatal } from '../../../src/extras/rehearsal/core/report.ts';
import { RehearsalStage } from '../../../src/extras/rehearsal/core/stage.ts';
import { app, budget, object } from '../../extras/rehearsal/core/manifests.ts';

const quick = (text: string) => rehearse(text, defaultSetup, { isQuick: true });
const single: typeof app = (changes) => app({ spec: { replicas: 1 }, ...changes });
const ingress = (number: unknown, apiVersion = 'networking.k8s.io/v1', host = 'example.com'): string => {
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'web', port: { number } } } }];
  return object(apiVersion, 'Ingress', { rules: [{ host, http: { paths } }] });
};

async function firstStart(text: string): Promise<string> {
  const stage = new RehearsalStage(buildPlan(text, defaultSetup));
  const endings: unknown[] = [];
  await playStart(stage, stage.plan.subjects, (_, ending) => void endings.push(ending));
  return endings.join();
}

async function expectToRun(manifest: string, assumption: string): Promise<void> {
  const { summary } = await tellStory({ command: '', manifest });
  expect(summary).toMatchObject({ results: [{ isWell: true }], mismatches: [] });
  expect(summary?.assumptions.map(({ id }) => id)).toContain(assumption);
  expect(await firstStart(manifest)).toBe('ok');
}

const templated = [
  app({
    spec: { replicas: 'THE_REPLICAS' },
    container: {
      image: 'THE_IMAGE',
      imagePullPolicy: 'THE_POLICY',
      resources: { requests: { cpu: 2, memory: 'THE_MEMORY' }, limits: { cpu: 'THE_CPU' } },
      securityContext: { readOnlyRootFilesystem: 'THE_FLAG' },
    },
    service: { type: 'THE_TYPE' },
  }),
  ingress('THE_OUTER_PORT', undefined, 'THE_HOST'),
  '---\napiVersion: v1\nkind: Secret\nmetadata:\n  name: login\n  namespace: THE_NAMESPACE\ndata:\n  password: THE_PASSWORD\n',
]
  .join('')
  .replaceAll('web', 'THE_NAME')
  .replaceAll('8080', 'THE_PORT');

const inStyle = (style: string): string => templated.replace(/THE_\w+/g, (name) => style.replace('X', name));

test.for(['${X}', 'X'])('placeholders like %s work in every type of field', (style) =>
  expectToRun(inStyle(style), 'placeholders'),
);

test.for('$X $(X) ${{X}} "{{X}}" __X__ <X> <%=X%> %X% %%X%% @X@ #{X}# ((X)) {X}'.split(' '))(
  'placeholders like %s get the same values as those like ${X}',
  (style) => {
    const [adapted, usual] = [style, '${X}'].map((each) => adaptManifest(readManifest(inStyle(each))));
    expect(adapted?.objects).toEqual(usual?.objects);
    expect(adapted?.assumptions.map(({ id }) => id)).toContain('placeholders');
  },
);

test('adaptManifest uses a placeholder’s default, and leaves shell variables and plain files alone', () => {
  const script = {
    command: ['sh', '-c', 'echo ${HOME} $(date)'],
    env: [{ name: 'HOST_NAME', value: '$(A)' }],
  };
  const plain = app({ container: script });
  expect(adaptManifest(readManifest(plain))).toMatchObject({ applied: plain, assumptions: [] });
  const { objects } = adaptManifest(readManifest(app({ container: script, spec: { replicas: '${N:-5}' } })));
  expect(objects[0]).toMatchObject({ spec: { replicas: 5, template: { spec: { containers: [script] } } } });
});

test.for([
  'shop',
  'IMAGE',
  'ko://example.com/cmd/shop',
  'gcr.io/PROJECT_ID/shop',
  'nginx:TAG',
  'example.com/shop:fix-typo',
  'example.com/shop@sha256:0000',
])('the image %s is assumed to exist', (image) => expectToRun(single({ container: { image } }), 'registry'));

test.for([
  { ipFamilyPolicy: 'RequireDualStack' },
  { ipFamilyPolicy: 'PreferDualStack', ipFamilies: ['IPv6', 'IPv4'] },
  { ipFamilies: ['IPv6'] },
  { clusterIP: '172.20.0.10' },
])('a Service with %j is assumed to fit the cluster’s network', (service) =>
  expectToRun(single({ service }), 'addresses'),
);

test.for([
  ['{{ .Values.image }}', 'helm template'],
  ['{{ registry }}/shop', 'Render it'],
  ['{ { image } }', 'Render it'],
  ['{{ .Image }}', 'Render it'],
  ['a\n{% if debug %}', 'Render it'],
  ['a\n<% if debug %>', 'Render it'],
  ['a\n${MORE_FIELDS}', 'Render it'],
  ['"{{ a }}"\n b: c', "isn't valid YAML"],
] as const)('the error for the unparsable template %j has the right advice', ([image, advice]) => {
  expect(() => readManifest(app().replace('registry.example.com/web:1', image))).toThrow(advice);
});

const partner = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'cache' } } };
const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }];
const claim = {
  volumeName: 'ours',
  accessModes: ['ReadWriteMany'],
  resources: { requests: { storage: '1Gi' } },
};

test.for(
  Object.entries({
    'a budget for an unknown number of replicas':
      app({ spec: { replicas: '$N' } }) + budget({ minAvailable: 2 }),
    'an undeclared port': single({ service: { ports: [{ port: 3000 }] } }),
    'a Service for other Pods':
      single() + object('v1', 'Service', { selector: { app: 'db' }, ports: [{ port: 5432 }] }, 'db'),
    'an affinity for other Pods': single({
      pod: { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [partner] } } },
    }),
    'a volume from another file': single({ pod: { volumes } }) + object('v1', 'PersistentVolumeClaim', claim),
    'a command from a placeholder': single({ container: { image: 'busybox', command: ['${PROGRAM}'] } }),
    'a Pod for Windows': single({ pod: { os: { name: 'windows' } } }),
    'a node by name': single({ pod: { nodeName: 'worker-9' } }),
    'an AppArmor profile': single({
      pod: { securityContext: { appArmorProfile: { type: 'RuntimeDefault' } } },
    }),
  }),
)('%s is only a warning', async ([, manifest]) => {
  const [workload] = (await quick(manifest)).workloads;
  expect(workload?.results.filter(({ ending }) => isFatal(ending))).toEqual([]);
  expect(workload?.findings[0]?.rank).toBe('depends');
});

test('a Service or an Ingress with a wrong port is reported as unreachable', async () => {
  const nginx = (port: number): string =>
    single({ container: { image: 'nginx' }, service: { ports: [{ port }] } });
  expect(buildPlan(nginx(80), defaultSetup).mismatches).toEqual([]);
  expect(await firstStart(nginx(81))).toBe('unreachable');
  expect(await firstStart(single() + ingress(8080))).toBe('unreachable');
});

test.for<[string, string]>([
  ['Ingress `web`', single() + ingress(80, 'networking.k8s.io/v1beta1')],
  ['PodSecurityPolicy `web`', single() + object('policy/v1beta1', 'PodSecurityPolicy', {})],
  ['ConfigMap `web`', single() + object('v1', 'ConfigMap', { a: 'b' })],
  ['Service `web`', single({ service: { ipFamilies: ['IPv4', 'IPv6'] } })],
  ['Deployment `web`', single({ container: { args: [1] } })],
  [
    'Deployment `web`',
    single({ container: { image: 'a:${TAG}', ports: [{ name: 'HTTP', containerPort: 8080 }] } }),
  ],
  [
    'Namespace `shop`',
    object('v1', 'Namespace', { a: 'b' }, 'shop') + single().replace(/^metadata:/gm, '$&\n  namespace: shop'),
  ],
])('the error for a rejected manifest names the %s (%#)', async ([subject, manifest]) => {
  await expect(quick(manifest)).rejects.toThrow(`kubectl can't apply the ${subject}.`);
  const [first, ...others] = (await tellStory({ command: '', manifest })).summary?.results ?? [];
  expect(first).toMatchObject({ subject, isWell: false });
  for (const { isWell, text } of others) if (!isWell) expect(text).toContain(subject);
});

test('another registry’s pause image starts', async () => {
  expect(
    await firstStart(object('v1', 'Pod', { containers: [{ name: 'a', image: 'example.com/pause:3.8' }] })),
  ).toBe('ok');
});

test('the error for a partial Deployment says that it may be a Kustomize patch', async () => {
  await expect(quick(object('apps/v1', 'Deployment', { replicas: 2 }))).rejects.toThrow(
    'a patch for Kustomize',
  );
});

test('a rehearsal skips a custom resource, and lists it among its assumptions', async () => {
  const { assumptions } = await quick(single() + object('gateway.networking.k8s.io/v1', 'HTTPRoute', {}));
  expect(assumptions).toContainEqual(expect.stringContaining('We skipped the HTTPRoute `web`'));
});

test('no fix is suggested if it would need a name that’s only a placeholder', async () => {
  const readinessProbe = { httpGet: { port: 8080 }, initialDelaySeconds: 30 };
  const { workloads } = await rehearse(
    app({ name: '$APP', spec: { replicas: 2 }, container: { readinessProbe } }),
    defaultSetup,
  );
  expect(workloads[0]?.findings.map(({ id, fix }) => [id, fix])).toContainEqual(['unprotected', undefined]);
});
