/** Checks that `sourceOf` finds the engine's line that emitted each event, by comparing with stack traces. */
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { controlEtcd } from '@one-pod/simulator/internal/cluster/etcd-members.ts';
import { Etcd } from '@one-pod/simulator/internal/etcd/etcd.ts';
import { withServer } from '@one-pod/simulator/internal/tests/local-server.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { Trace } from '@one-pod/simulator/trace/trace.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  type AdmissionPlugin,
  type AnyPlugin,
  Cluster,
  compareSchedulers,
  host,
  type MutatingHook,
  type PluginFactory,
  patched,
  Status,
  type TraceEvent,
  type ValidatingHook,
} from '#engine';
import { sourceOf } from '../../../../src/browser/widgets/player/source-of.ts';
import { findEmitCalls } from '../../../../src/generator/bundles/emit-calls.ts';

const engine = resolve('packages/simulator/src');
/** One sample event for each call site, keyed by `file:line kind`. */
const emitted = new Map<string, TraceEvent>();

const { emitter } = Trace.prototype;
beforeAll(() => {
  Trace.prototype.emitter = function (this: Trace, ...as) {
    const emit = emitter.apply(this, as) as (...args: unknown[]) => number;
    return (...args) => {
      const id = emit(...args);
      const event = this.event(id);
      if (event && isSample(event)) emitted.set(`${placeOfCall(new Error().stack)} ${event.kind}`, event);
      return id;
    };
  };
});
afterAll(() => {
  Trace.prototype.emitter = emitter;
});

const samples = new Map<string, number>();

/** Whether to capture a stack trace for this event. That's slow, so only the first 25 similar ones do. */
function isSample({ kind, source, call }: TraceEvent): boolean {
  const place = `${kind} ${source} ${call}`;
  const count = (samples.get(place) ?? 0) + 1;
  samples.set(place, count);
  return count <= 25;
}

/** Returns the `file:line` that emitted an event. Skips this test's frame, and wrappers named `emit`. */
function placeOfCall(stack = ''): string {
  const frames = stack.replaceAll('\\', '/').split('\n').slice(2);
  const call = frames.find((frame) => frame.includes('/simulator/src/') && !/\bemit \(/.test(frame)) ?? '';
  return /.*\/simulator\/src\/(.+:\d+):\d+\)?$/.exec(call)?.[1] ?? '';
}

const pods = [{ operations: ['CREATE' as const], resources: ['pods'] }];

const AddSidecar: MutatingHook = {
  name: 'add-sidecar.example.com',
  rules: pods,
  review: ({ object }) => ({
    allowed: true,
    patch: patched(object, (pod) => {
      pod.spec.containers.push({ name: 'sidecar', image: 'busybox', command: ['sleep', '1d'] });
    }),
  }),
};

const Broken: MutatingHook = {
  name: 'broken.example.com',
  rules: pods,
  failurePolicy: 'Ignore',
  review: () => {
    throw new Error('broken');
  },
};

const Allow: ValidatingHook = { name: 'allow.example.com', rules: pods, review: () => ({ allowed: true }) };

const Skipped: ValidatingHook = {
  ...Allow,
  name: 'skipped.example.com',
  matchConditions: [{ name: 'never', expression: 'false' }],
};

const Panics: AdmissionPlugin = {
  name: 'Panics',
  handles: ({ name }) => name === 'panic',
  admit() {},
  validate() {
    throw new Error('panic');
  },
};

const WaitForever: PluginFactory<object, AnyPlugin> = {
  name: 'WaitForever',
  defaultArgs: {},
  create: () => ({
    name: 'WaitForever',
    permit: (pod) => (pod.metadata.name === 'waits' ? { status: Status.wait(), timeout: '1s' } : undefined),
  }),
};

const policy = (kind: string, spec: object) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind,
  metadata: { name: 'policy' },
  spec,
});

async function admission(): Promise<void> {
  const cluster = new Cluster({
    admission: {
      mutating: [AddSidecar, Broken],
      validating: [Allow, Skipped],
      plugins: [Panics],
      disabled: ['Priority'],
    },
    scheduler: { plugins: [{ plugin: WaitForever }] },
  });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('run panic --image nginx');
  await cluster.kubectl('run nobody --image nginx -n nowhere');
  await cluster.kubectl('run waits --image nginx');
  await cluster.kubectl('auth can-i create pods');
  await cluster.kubectl('create configmap settings --from-literal=a=b');
  await cluster.kubectl('label pod nginx team=web');
  await cluster.kubectl('expose pod nginx --port 80');
  const log = await cluster.watch('/api/v1/pods');
  await log.stop();
  const resourceRules = [{ apiGroups: [''], apiVersions: ['v1'], ...pods[0] }];
  const expression =
    "Object{metadata: Object.metadata{labels: {'team': {'denied': 'web'}[object.metadata.labels.run]}}}";
  await cluster.create(
    policy('MutatingAdmissionPolicy', {
      matchConstraints: { resourceRules },
      reinvocationPolicy: 'Never',
      mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression } }],
    }),
  );
  await cluster.create(policy('MutatingAdmissionPolicyBinding', { policyName: 'policy' }));
  await cluster.create(
    policy('ValidatingAdmissionPolicy', {
      matchConstraints: { resourceRules },
      validations: [{ expression: 'false' }],
    }),
  );
  await cluster.create(
    policy('ValidatingAdmissionPolicyBinding', { policyName: 'policy', validationActions: ['Deny'] }),
  );
  await cluster.kubectl('run denied --image nginx');
  await cluster.kubectl('run denied --image nginx --labels team=none');
}

async function scheduling(): Promise<void> {
  const cluster = new Cluster({ nodes: [{ name: 'only', cpu: '2' }] });
  const run = (name: string, cpu: string, spec: object = {}) =>
    cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: {
        ...spec,
        containers: [{ name: 'app', image: 'nginx', resources: { requests: { cpu } } }],
      },
    });
  await run('humble', '1500m');
  await cluster.until({ pod: 'humble', phase: 'Running' });
  await run('critical', '1500m', { priorityClassName: 'system-cluster-critical' });
  await cluster.sleep('40s');
  await run('too-big', '8');
  await run('no-volume', '1m', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'none' } }] });
  await cluster.sleep('1s');
  await cluster.whatIf('too-big', { node: 'only', allocatable: { cpu: '16' } });
  await cluster.whatIf('too-big', { node: 'only', unschedulable: true });
  await cluster.kubectl('delete pod too-big');
}

/** Calls a webhook and two scheduler extenders over HTTP. The second extender's server has stopped. */
async function servers(): Promise<void> {
  let stopped = '';
  const answer = (): object => [];
  await withServer(answer, async (url) => void (stopped = url));
  await withServer(answer, async (url) => {
    const extender = { prioritizeVerb: 'prioritize', weight: 1 };
    const extenders = [url, stopped].map((urlPrefix) => ({ urlPrefix, ...extender }));
    const hook = { name: 'server.example.com', clientConfig: { url }, rules: pods };
    const cluster = new Cluster({
      admission: { validating: [{ ...hook, failurePolicy: 'Ignore' }] },
      scheduler: { config: { extenders } },
    });
    await cluster.kubectl('run nginx --image nginx');
    await cluster.sleep('1s');
  });
}

async function running(): Promise<void> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('run crash --image busybox -- sh -c "exit 1"');
  await cluster.kubectl('run once --image busybox --restart Never -- true');
  await cluster.kubectl(
    'create secret docker-registry key --docker-server private.example.com --docker-username me --docker-password guess',
  );
  await cluster.kubectl(
    `run private --image private.example.com/shop:1.0 --overrides '{"spec":{"imagePullSecrets":[{"name":"key"}]}}'`,
  );
  await cluster.kubectl('run missing --image nginx:no-such-tag');
  await cluster.kubectl('run typo --image busybox -- no-such-program');
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'probed' },
    spec: {
      containers: [{ name: 'web', image: 'nginx', readinessProbe: { httpGet: { path: '/', port: 80 } } }],
    },
  });
  await cluster.create({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'teams.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'teams', kind: 'Team' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  });
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  await cluster.setFaults([{ registry: 'docker.io' }]);
  await cluster.setFaults([]);
  await cluster.sleep('1m');
  await cluster.kubectl('delete pod nginx');
  await cluster.kubectl('delete pod crash missing --force --grace-period 0');
  await cluster.sleep('10s');
  await cluster.stop('containerd/node-1');
  await cluster.sleep('2s');
  await cluster.stop('kubelet/node-1');
  await cluster.setFaults([]);
  await cluster.sleep('2s');
}

async function network(): Promise<void> {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  await cluster.ssh('node-1', `curl ${cluster.pod('nginx')?.status?.podIP}`);
  await cluster.kubectl('expose pod nginx --port 80');
  await cluster.sleep('2s');
  await cluster.kubectl('run client --image busybox --restart Never -- wget -O- nginx');
  await cluster.until({ pod: 'client', phase: 'Succeeded' });
  await cluster.kubectl('delete pod nginx');
  await cluster.proxy({ certificate: 'impostor.crt' });
  await cluster.kubectl('get pods');
}

async function logsAndExec(): Promise<void> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', settled: true });
  await cluster.kubectl('exec nginx -- true');
  await cluster.kubectl('logs nginx');
  await cluster.ssh('node-1', 'rm /var/log/pods/default_nginx_*/nginx/0.log');
  await cluster.kubectl('logs nginx');
}

/** Runs a custom controller that fails once, succeeds once, and then hangs. */
async function customController(): Promise<void> {
  // Keep the engine from printing the controller's error.
  host.readerError = () => {};
  let calls = 0;
  const reconcile = async () => {
    if (++calls === 1) throw new Error('not yet');
    if (calls > 2) await cluster.sleep('1h');
    return { requeueAfter: '1s' } as const;
  };
  const cluster = new Cluster({ controllers: [{ name: 'own', watch: 'Secret', reconcile }] });
  await cluster.kubectl('create secret generic key');
  await expect(cluster.sleep('10s')).rejects.toThrow('Stopped the controller own');
}

/**
 * Runs what the workbenches run: an admission trial, with a webhook whose patch doesn't apply and a policy
 * whose params are missing, and then a comparison of schedulers.
 */
async function workbenches(): Promise<void> {
  const fileOf = (path: string): string => readFileSync(`content/cells/workbench/${path}`, 'utf8');
  const { files } = host;
  host.files = {
    'policy.yaml': `${fileOf('validate/policy.yaml').replace('spec:', 'spec:\n  paramKind: {apiVersion: v1, kind: ConfigMap}')}  paramRef: {name: none, parameterNotFoundAction: Allow}`,
    'objects.yaml': Object.entries({ shop: 'Secret', bank: 'Secret', cafe: 'ConfigMap' })
      .map(([name, kind]) => `apiVersion: v1\nkind: ${kind}\nmetadata: {name: key, namespace: ${name}}`)
      .join('\n---\n'),
  };
  const hook: MutatingHook = {
    name: 'own.example.com',
    rules: [{ operations: ['CREATE'], resources: ['secrets'] }],
    review: ({ object }) => ({
      allowed: true,
      warnings: [object.metadata.labels?.['absent'] ?? 'a'],
      auditAnnotations: { b: 'c' },
      patch: [{ op: 'remove', path: '/d' }],
    }),
  };
  // This hook makes the trial guess a namespace's labels. It matches ConfigMaps, because the first hook's
  // patch fails for Secrets, and nothing is guessed for a mutating hook after a rejection.
  const guessing: MutatingHook = {
    ...hook,
    name: 'prod.example.com',
    rules: [{ operations: ['CREATE'], resources: ['configmaps'] }],
    namespaceSelector: { matchLabels: { env: 'prod' } },
  };
  const cluster = new Cluster({ admission: { mutating: [hook, guessing] } });
  await cluster.applyPolicies('policy.yaml');
  await cluster.sendEach('objects.yaml', { findGaps: true });
  await expect(cluster.applyPolicies('objects.yaml')).rejects.toThrow('has no ValidatingAdmissionPolicy');
  host.files = files;
  await cluster.kubectl('label namespace default pod-security.kubernetes.io/warn=restricted');
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('get pods --context none');
  await compareSchedulers({ cluster: fileOf('score/cluster.yaml'), days: 1 });
}

async function etcdAlone(): Promise<void> {
  const sim = new Simulation();
  const etcd = new Etcd(sim, new Trace(sim));
  await sim.call('write', async () => {
    await etcd.put('/a', 1);
    await etcd.compact(2);
    await etcd.grantLease(1);
    await sim.sleep('2s');
  });
}

async function etcdMembers(): Promise<void> {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const etcd = new Etcd(sim, trace);
  await sim.call('write', async () => {
    await controlEtcd({ sim, trace, etcd }, 'addMember', ['etcd-2']);
    await controlEtcd({ sim, trace, etcd }, 'crash', ['etcd-2']);
    await etcd.put('/a', 1, await etcd.grantLease(1));
    await etcd.compact(2);
    await sim.sleep('2s');
  });
}

async function withoutCredentials(): Promise<void> {
  const cluster = new Cluster();
  await cluster.kubectl('config unset users.kubernetes-admin');
  await cluster.kubectl('get pods');
}

test('sourceOf finds the right line for every emit call in the engine', { tags: ['slow'] }, async () => {
  for (const scenario of [
    admission,
    scheduling,
    servers,
    running,
    network,
    logsAndExec,
    customController,
    workbenches,
    etcdAlone,
    etcdMembers,
    withoutCredentials,
  ])
    await scenario();
  const wrong: string[] = [];
  for (const [place, event] of emitted) {
    const found = await sourceOf(event);
    if (place !== `${found?.file}:${found?.line} ${event.kind}`)
      wrong.push(`${place} leads to ${found?.file}:${found?.line}`);
  }
  expect(wrong).toEqual([]);
  const calls = findEmitCalls().map(({ file, line, kind }) => `${file}:${line} ${kind}`);
  expect(calls.filter((call) => !emitted.has(call))).toEqual([]);
});

test('findEmitCalls names a function that starts before each call', () => {
  for (const { file, functionName, line } of findEmitCalls()) {
    const lines = readFileSync(join(engine, file), 'utf8').split('\n');
    expect(functionName).not.toBe('');
    expect(lines.slice(0, line).join(' ')).toContain(functionName);
  }
});

test('sourceOf returns undefined for an event that a reader’s program emits', async () => {
  const cluster = new Cluster();
  cluster.trace.emitter('program', 'cell.ts')('program.noted', 1, { message: 'here' });
  const [event] = cluster.trace.events;
  expect(event).toMatchObject({ source: 'cell.ts', basis: 'modelled', step: 1 });
  expect(await sourceOf(event as TraceEvent)).toBeUndefined();
});
