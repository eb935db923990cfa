/** Tests the notes about `$(NAME)` references that the kubelet leaves as text. */
import { expect, test } from 'vitest';
import { describeUnexpandedVariables } from '../../../src/explain/change/later-steps/unexpanded.ts';
import { type PodLife, readPodLife } from '../../../src/explain/questions/pod-life.ts';
import type { Run } from '../../../src/explain/questions/run.ts';
import { runText } from '../../content/run-cell.ts';
import { followEdit } from './follow-edit.ts';

async function runContainer(fields: object): Promise<PodLife<Run>> {
  const containers = [{ name: 'nginx', image: 'nginx', ...fields }];
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'nginx' }, spec: { containers } };
  const run = await runText(`import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('create configmap plain --from-literal=HOST=db');
await cluster.kubectl("create configmap nested '--from-literal=LINK=$(HOST):80'");
await cluster.kubectl('apply -f -', { stdin: ${JSON.stringify(JSON.stringify(pod))} });
await cluster.sleep('3s');`);
  const life = readPodLife(run, 'default/nginx');
  expect(life.containers[0]?.config).toBeDefined();
  return life;
}

const plain = await runContainer({});
const variables = (values: Record<string, string>): object[] =>
  Object.entries(values).map(([name, value]) => ({ name, value }));
const optional = {
  name: 'A',
  valueFrom: { configMapKeyRef: { name: 'plain', key: 'none', optional: true } },
};

test.each<[object, string]>([
  [
    { env: variables({ URL: '$(A)', A: '1' }) },
    '$(A) in URL isn’t expanded, because A is defined after URL.',
  ],
  [
    { env: variables({ URL: '$$$(A)' }) },
    '$(A) in URL isn’t expanded, because the container nginx has no variable with that name.',
  ],
  [{ env: variables({ A: '$(X)', B: '$(A)' }) }, '$(X) in A isn’t expanded'],
  [{ env: variables({ HOST: 'db', URL: '$(host)' }) }, 'the variable’s exact name is HOST.'],
  [{ env: variables({ PATH: '$(PATH):/bin' }) }, 'PATH has no earlier value in the Pod'],
  [{ env: variables({ A: '$(NGINX_VERSION)' }) }, 'NGINX_VERSION comes from the image or the runtime'],
  [{ env: variables({ A: 'B', B: '1', C: '$($(A))' }) }, 'references can’t be nested.'],
  [{ env: [optional, { name: 'B', value: '$(A)' }] }, 'the optional source of A is missing.'],
  [
    { envFrom: [{ configMapRef: { name: 'nested' } }] },
    '$(HOST) in LINK isn’t expanded, because a value from valueFrom or envFrom is copied as it is.',
  ],
  [
    { command: ['echo', '$(HOSTNAME)'] },
    '$(HOSTNAME) in command isn’t expanded, because HOSTNAME comes from',
  ],
  [{ command: ['echo'], args: ['$(date)'] }, '$(date) in args isn’t expanded'],
  [{ command: ['/bin/sh', '-ec'], args: ['echo $(date) $(POD_IP)'] }, '$(POD_IP) in args isn’t expanded'],
])('%j gets the note “%s”', async (fields, note) => {
  expect(describeUnexpandedVariables(await runContainer(fields), plain)).toEqual([
    expect.stringContaining(note),
  ]);
});

test.each<object>([
  { env: variables({ A: '1', B: '$(A) $(KUBERNETES_SERVICE_HOST)' }), command: ['echo', '$(B)'] },
  { env: variables({ A: '$$(A) $(', B: '$(A)' }), command: ['echo', '$$(X)', '$(B)'] },
  { envFrom: [{ configMapRef: { name: 'plain' } }], env: variables({ URL: '$(HOST)', HOST: 'web' }) },
  { envFrom: [{ configMapRef: { name: 'plain' } }], env: variables({ URL: '$$(HOST) $(HOST)' }) },
  { command: ['sh', '-c', 'echo $(date +%s) $((1 + 2))'] },
])('%j gets no note', async (fields) => {
  expect(describeUnexpandedVariables(await runContainer(fields), plain)).toEqual([]);
});

test('step 20 says that a variable is defined too late', { tags: ['slow'] }, async () => {
  const env =
    "[{ name: URL, value: 'http://$(POD_IP):80' }, { name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }]";
  const edit = await followEdit(20, ['image: nginx', `image: nginx\n      env: ${env}`]);
  expect(edit?.notes).toEqual(['$(POD_IP) in URL isn’t expanded, because POD_IP is defined after URL.']);
});
