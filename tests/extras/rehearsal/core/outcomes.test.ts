// @module-tag slow
/**
 * Tests a rehearsal (a simulated start, rollout, drain and node loss) of one manifest for each class of
 * fault, and of similar healthy ones.
 */
import { expect, test } from 'vitest';
import { rehearse } from '../../../../src/extras/rehearsal/core/rehearse.ts';
import {
  defaultSetup,
  type RehearsalReport,
  worstFirst,
} from '../../../../src/extras/rehearsal/core/report.ts';
import { rehearsalExamples } from '../../../../src/extras/rehearsal/page/examples.ts';
import { pastedInput, podRbacDocuments } from '../../../explain/story/manifests.ts';
import { app, budget, labels, object } from './manifests.ts';
import { rehearseUntilFix } from './rehearse-until.ts';

const rehearseQuickly = (text: string, setup = defaultSetup): Promise<RehearsalReport> =>
  rehearse(text, setup, { isQuick: true });
/** Returns the outcomes of the start, rollout, drain and node loss, such as 'ok stuck ok ok'. */
const endingsOf = (report: RehearsalReport, index = 0): string =>
  (worstFirst(report)[index]?.results ?? []).map(({ ending }) => String(ending)).join(' ');
const idsOf = (report: RehearsalReport): string[] =>
  worstFirst(report)[0]?.findings.map(({ id }) => id) ?? [];

const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } };
const hostPort = { ports: [{ containerPort: 8080, hostPort: 8080 }] };
const slow = { readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 200 } };
const together = {
  affinity: {
    podAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: term }],
    },
  },
};
const spread = { topologySpreadConstraints: [{ ...term, maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }] };
const server = { name: 'web', image: 'nginx' };
const one = budget({ maxUnavailable: 1 });
const leader = { ...labels, role: 'leader' };
const mayLabel = pastedInput(...podRbacDocuments('patch')).manifest;

const cases: readonly (readonly [name: string, manifest: string, endings: string, ids: string[]])[] = [
  ['nothing wrong', app() + one, 'ok ok ok ok', []],
  ['a host port on every node', app({ container: hostPort }) + one, 'ok stuck ok ok', ['ports']],
  [
    'more host ports than nodes',
    app({ container: hostPort, spec: { replicas: 4 } }),
    'stuck null null null',
    ['ports'],
  ],
  [
    'a budget that rounds up to all Pods',
    app() + budget({ minAvailable: '70%' }),
    'ok ok blocked ok',
    ['budget'],
  ],
  ['a budget that allows one eviction', app() + budget({ minAvailable: '60%' }), 'ok ok ok ok', []],
  ['a budget without a number', app() + budget({}), 'ok ok blocked ok', ['budget']],
  [
    'a replacement without a node',
    app({ pod: spread, spec: { replicas: 6 } }) + one,
    'ok ok blocked ok',
    ['budget'],
  ],
  ['slow probes and a budget', app({ container: slow, spec: { replicas: 2 } }) + one, 'ok ok ok ok', []],
  ['minReadySeconds', app({ spec: { minReadySeconds: 200 } }) + one, 'ok ok ok ok', []],
  ['Recreate', app({ spec: { strategy: { type: 'Recreate' } } }) + one, 'ok outage ok ok', ['strategy']],
  [
    'a second port that is not declared',
    app({ service: { ports: [8080, 8443].map((port) => ({ name: `p${port}`, port })) } }) + one,
    'ok ok ok ok',
    ['undeclared port `0`'],
  ],
  [
    'a port without a name',
    app({ service: { ports: [{ port: 80, targetPort: 'http' }] } }) + one,
    'unreachable ok ok ok',
    ['no port name'],
  ],
  [
    'a label that no Pod has',
    app({ service: { selector: leader } }) + one,
    'unreachable ok ok ok',
    ['not selected'],
  ],
  [
    'a Service for a label that the app may add',
    app({ service: { selector: leader } }) + one + mayLabel,
    'null ok ok ok',
    [],
  ],
  [
    'a budget for a label that the app may add',
    app() + budget({ minAvailable: 1, selector: { matchLabels: leader } }) + mayLabel,
    'ok ok null ok',
    [],
  ],
  [
    'no preStop hook',
    app({ container: { lifecycle: undefined, readinessProbe: undefined }, spec: { replicas: 2 } }) + one,
    'ok loses-requests loses-requests ok',
    ['race'],
  ],
  [
    'all Pods on one node',
    app({ pod: together, spec: { replicas: 2 } }),
    'ok ok outage outage',
    ['unprotected', 'together'],
  ],
  ['a StatefulSet', app({ kind: 'StatefulSet' }) + one, 'ok ok ok never-recovers', ['stateful']],
  ['a bare Pod', object('v1', 'Pod', { containers: [server] }), 'ok null blocked never-recovers', ['bare']],
];

test.for(cases)(
  'a rehearsal has the expected outcomes for a manifest with %s',
  async ([, manifest, endings, ids]) => {
    const report = await rehearseQuickly(manifest);
    expect([endingsOf(report), idsOf(report)]).toEqual([endings, ids]);
  },
);

test('a rehearsal uses the setup’s node count, SIGTERM behavior and startup time', async () => {
  const manifest = app({ container: { ...hostPort, lifecycle: undefined } }) + one;
  expect(endingsOf(await rehearseQuickly(manifest, { ...defaultSetup, nodes: 4, sigterm: 'lingers' }))).toBe(
    'ok ok ok ok',
  );
  const late = await rehearseQuickly(app({ container: { readinessProbe: undefined } }), {
    ...defaultSetup,
    startSeconds: 15,
  });
  expect(idsOf(late)).toEqual(['early']);
});

test('with one node, an outage is attributed to the node count, not the manifest', async () => {
  const report = await rehearseQuickly(app(), { ...defaultSetup, nodes: 1 });
  expect([endingsOf(report), idsOf(report)]).toEqual(['ok ok outage never-recovers', ['one node']]);
});

test.for<[object, string]>([
  [{ volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'web' } }] }, "can't leave its zone"],
  [
    {
      nodeSelector: { 'node-role.kubernetes.io/control-plane': '' },
      tolerations: [{ operator: 'Exists', effect: 'NoSchedule' }],
    },
    'one control-plane node',
  ],
])(
  'the report says if a Pod only stays down because of the simulated cluster’s layout (%#)',
  async ([pod, assumption]) => {
    const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const spec = { replicas: 1, strategy: { type: 'Recreate' } };
    const report = await rehearseQuickly(app({ pod, spec }) + object('v1', 'PersistentVolumeClaim', claim));
    expect(endingsOf(report)).toMatch(/never-recovers$/);
    expect(report.assumptions).toContainEqual(expect.stringContaining(assumption));
  },
);

test('an outage’s last snapshot shows the Pods as they were when it began', async () => {
  const report = await rehearseQuickly(
    app({ pod: together, spec: { replicas: 2, strategy: { type: 'Recreate' } } }),
  );
  const finalEvidence = report.workloads[0]?.results.map(({ shots }) => shots.at(-1)?.evidence) ?? [];
  expect(finalEvidence.map((evidence) => evidence?.words)).toEqual([
    undefined,
    'The old Pods stopped first',
    'The last ready Pod was evicted',
    expect.stringMatching(/^All Pods were on node-\d$/),
  ]);
  expect(finalEvidence[1]?.fleet.pods.map(({ state }) => state)).toEqual(['stopping', 'stopping']);
});

test('a blocked drain doesn’t count against another workload', async () => {
  const report = await rehearseQuickly(app({ name: 'other' }) + app() + budget({ maxUnavailable: 0 }));
  expect(worstFirst(report).map(({ name }) => name)).toEqual(['web', 'other']);
  expect([endingsOf(report), endingsOf(report, 1)]).toEqual(['ok ok blocked ok', 'ok ok ok ok']);
});

test('applying the suggested fixes in turn repairs the first example, and keeps its comment', async () => {
  let manifest = rehearsalExamples[0]?.manifest ?? '';
  const seen: string[] = [];
  for (let round = 0; round < 3; round++) {
    const report = await rehearseUntilFix(manifest);
    seen.push(endingsOf(report));
    manifest = report.workloads[0]?.findings[0]?.fix?.manifest ?? manifest;
  }
  expect(seen).toEqual([
    'ok stuck blocked ok',
    'ok loses-requests blocked ok',
    'ok loses-requests loses-requests ok',
  ]);
  expect(endingsOf(await rehearseQuickly(manifest))).toBe('ok ok ok ok');
  expect(manifest).toContain('# Never two on one node.');
});
