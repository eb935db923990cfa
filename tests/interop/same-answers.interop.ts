/** Gives the same scheduler profiles, CEL expressions, webhook patches and tokens to the engine and the real programs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  issueServerCertificate,
  LOOPBACK_NAMES,
  loadOrCreateAuthority,
} from '@one-pod/simulator/internal/node/certificates.ts';
import { findFreePort } from '@one-pod/simulator/internal/tests/free-port.ts';
import { start } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished, test } from 'vitest';
import { Cluster, type PatchOperation } from '#engine';
import { listen } from '../../src/cli/server/listen.ts';
import type { Json } from '../cli/running-service.ts';
import { type RealCluster, startRealCluster } from './real-cluster.ts';
import { expressions, patches, profiles, weights } from './same-answers.ts';

type Side = Cluster | RealCluster;

/** Runs kubectl, with `items` in the file all.json. Returns everything that it prints. */
async function run(side: Side, line: string, items: readonly object[] = []): Promise<string> {
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  if (!(side instanceof Cluster)) writeFileSync(join(side.folder, 'all.json'), text);
  const { stdout, stderr } = await (side instanceof Cluster
    ? side.kubectl(line, { files: { 'all.json': text } })
    : side.shell(`kubectl ${line}`));
  return stdout + stderr;
}

const create = (side: Side, items: readonly object[], flags = ''): Promise<string> =>
  run(side, `create --validate=false -f all.json ${flags}`, items);
const list = async (side: Side, resource: string): Promise<Json[]> =>
  JSON.parse(await run(side, `get ${resource} -o json`)).items;

const pod = (name: string, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { case: name } },
  spec: {
    automountServiceAccountToken: false,
    containers: [
      {
        name: 'web',
        image: 'nginx',
        ports: [{ containerPort: 80 }],
        resources: { requests: { cpu: '10m' } },
      },
    ],
    ...spec,
  },
});

const apiVersion = 'admissionregistration.k8s.io/v1';
const rules = [
  { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE' as const], resources: ['pods'] },
];

function configure({ folder, kubeconfig }: RealCluster, config: object): string {
  const file = join(folder, 'scheduler.json');
  const kind = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: 'KubeSchedulerConfiguration' };
  writeFileSync(
    file,
    JSON.stringify({
      ...kind,
      ...config,
      clientConnection: { kubeconfig },
      leaderElection: { leaderElect: false },
    }),
  );
  return `--config=${file}`;
}

test('scheduler profiles give the same errors and results as in the real scheduler', async (context) => {
  const nodes = [{ name: 'node-1' }, { name: 'node-2' }];
  const real = await startRealCluster(context, nodes);
  for (const plugins of weights) {
    const config = { profiles: [{ plugins }] };
    const scheduler = start('kube-scheduler', ['--secure-port=0', configure(real, config)]);
    const [realMessage] = await scheduler
      .waitForOutput(/Starting Kubernetes Scheduler|initializing profiles[^"\n]*/)
      .finally(scheduler.stop);
    const ours = await new Cluster({ scheduler: { config } })
      .sleep('1s')
      .then(() => 'Starting Kubernetes Scheduler', String);
    expect.soft(ours, JSON.stringify(plugins)).toContain(realMessage);
  }
  const ours = new Cluster({ nodes, scheduler: { config: { profiles } } });
  for (const side of [ours, real])
    await create(
      side,
      profiles.map(({ schedulerName }) => pod(schedulerName, { schedulerName })),
    );
  real.start('kube-scheduler', configure(real, { profiles }));
  await ours.sleep('5s');
  const outcomes = async (side: Side): Promise<string[]> =>
    (await list(side, 'pods')).map(
      ({ metadata, spec, status }) =>
        `${metadata.name}: ${spec.nodeName ? 'bound' : status.conditions?.[0].message.replace(/node-\d/, 'NODE')}`,
    );
  await expect.poll(async () => String(await outcomes(real))).not.toContain('undefined');
  expect(await outcomes(ours)).toEqual(await outcomes(real));
});

test('CEL expressions are evaluated and type-checked as in real Kubernetes', async (context) => {
  const [real, ours] = [await startRealCluster(context), new Cluster()];
  const objects = expressions.flatMap((expression, index) => {
    const metadata = { name: `case-${index}` };
    const matchConstraints = {
      resourceRules: rules,
      objectSelector: { matchLabels: { case: metadata.name } },
    };
    return [
      {
        apiVersion,
        kind: 'ValidatingAdmissionPolicy',
        metadata,
        spec: { matchConstraints, validations: [{ expression }] },
      },
      {
        apiVersion,
        kind: 'ValidatingAdmissionPolicyBinding',
        metadata,
        spec: { policyName: metadata.name, validationActions: ['Deny'] },
      },
    ];
  });
  expect.soft(await create(ours, objects)).toBe(await create(real, objects));
  real.start(
    'kube-controller-manager',
    `--kubeconfig=${real.kubeconfig}`,
    '--controllers=validatingadmissionpolicy-status-controller',
    '--leader-elect=false',
  );
  await ours.sleep('30s');
  // The real check adds a random number to a type's name.
  const checks = async (side: Side): Promise<Json[]> =>
    (await list(side, 'validatingadmissionpolicies')).map(({ status }) =>
      JSON.stringify(status.typeChecking)?.replace(/Pod\d+/g, 'Pod'),
    );
  await expect.poll(() => checks(real), { interval: 3_000 }).not.toContain(undefined);
  expect.soft(await checks(ours)).toEqual(await checks(real));
  const pods = expressions.map((_, index) => pod(`case-${index}`));
  expect(await create(ours, pods)).toBe(await create(real, pods));
});

test("a webhook's patches have the same results as on the real API server", async (context) => {
  const real = await startRealCluster(context);
  const patchFor = (name: string): PatchOperation[] => [patches[Number(name)] as PatchOperation];
  const tls = await issueServerCertificate(await loadOrCreateAuthority(real.folder), LOOPBACK_NAMES);
  const server = await listen({ port: await findFreePort('127.0.0.1'), tls }, async (incoming, outgoing) => {
    const { request, ...review }: Json = await json(incoming);
    const patch = btoa(JSON.stringify(patchFor(request.name)));
    outgoing.setHeader('content-type', 'application/json');
    outgoing.end(
      JSON.stringify({
        ...review,
        response: { uid: request.uid, allowed: true, patchType: 'JSONPatch', patch },
      }),
    );
  });
  onTestFinished(server.close);
  const hook = { name: 'patch.example.com', rules };
  const clientConfig = { url: server.url, caBundle: readFileSync(join(real.folder, 'ca.crt'), 'base64') };
  const webhooks = [{ ...hook, clientConfig, sideEffects: 'None', admissionReviewVersions: ['v1'] }];
  await create(real, [
    { apiVersion, kind: 'MutatingWebhookConfiguration', metadata: { name: 'patch' }, webhooks },
  ]);
  // Wait for the API server to notice the new webhook.
  await sleep(2_000);
  const ours = new Cluster({
    admission: { mutating: [{ ...hook, review: ({ name }) => ({ allowed: true, patch: patchFor(name) }) }] },
  });
  const pods = patches.map((_, index) => pod(String(index)));
  const flags = `-o 'jsonpath={.metadata.name} {.metadata.labels} {.spec.containers[*].ports}{"\\n"}'`;
  expect(await create(ours, pods, flags)).toBe(await create(real, pods, flags));
});

test('TokenReviews give the same errors for invalid tokens as on the real API server', async (context) => {
  const reasons = async (side: Side): Promise<string> => {
    for (const line of ['sa gone', 'sa again', 'secret generic gone', 'secret generic again'])
      await run(side, `create ${line}`);
    const bound = 'default --bound-object-kind Secret --bound-object-name';
    const tokens: string[] = [];
    for (const line of [
      'default --audience a --audience b',
      'gone',
      'again',
      `${bound} gone`,
      `${bound} again`,
    ])
      tokens.push((await run(side, `create token ${line}`)).trim());
    tokens.push(String(tokens[0]).replace(/[^.]+$/, 'AAAA'), 'a.b.c', 'password');
    for (const line of ['delete sa,secret gone again', 'create sa again', 'create secret generic again'])
      await run(side, line);
    const reviews = tokens.map((token) => ({
      apiVersion: 'authentication.k8s.io/v1',
      kind: 'TokenReview',
      spec: { token },
    }));
    return (await create(side, reviews, `-o 'jsonpath={.status.error}{"\\n"}'`)).replace(
      /\([\w-]{36}\)/g,
      '(UID)',
    );
  };
  const real = await startRealCluster(context);
  expect(await reasons(new Cluster())).toBe(await reasons(real));
});
