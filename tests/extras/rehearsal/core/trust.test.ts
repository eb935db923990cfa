// @module-tag slow
/**
 * Tests that a rehearsal (a simulated start, rollout, drain and node loss) finds faults that a lucky run
 * would hide, and never suggests a harmful fix.
 */

import { preferring } from '@one-pod/simulator/internal/tests/scheduler/preferring.ts';
import { describe, expect, test } from 'vitest';
import { buildPlan } from '../../../../src/extras/rehearsal/core/plan.ts';
import { rehearse } from '../../../../src/extras/rehearsal/core/rehearse.ts';
import * as remedies from '../../../../src/extras/rehearsal/core/remedies.ts';
import {
  defaultSetup,
  type EventName,
  formatFootnote,
  type RehearsalSetup,
  type WorkloadReport,
} from '../../../../src/extras/rehearsal/core/report.ts';
import { ruleOf } from '../../../../src/extras/rehearsal/core/rules.ts';
import { app, autoscaler, budget, labels, object } from './manifests.ts';
import { hasPlayed, rehearseUntil, rehearseUntilFix } from './rehearse-until.ts';

async function rehearseFirstWorkload(
  text: string,
  setup: Partial<RehearsalSetup> = {},
  isQuick = true,
): Promise<WorkloadReport> {
  const { workloads } = await rehearse(text, { ...defaultSetup, ...setup }, { isQuick });
  return workloads[0] ?? expect.unreachable();
}
async function rehearseThrough(event: EventName, text: string): Promise<WorkloadReport> {
  return (await rehearseUntil(hasPlayed(event), text)).workloads[0] ?? expect.unreachable();
}
const fixFor = async (text: string) => (await rehearseUntilFix(text)).workloads[0]?.findings[0]?.fix;
const majorFindings = ({ findings }: WorkloadReport): string[] =>
  findings.filter(({ rank }) => rank !== 'quiet').map((each) => `${each.rank} ${ruleOf(each)}`);

const single = { replicas: 1 };
const recreate = { ...single, strategy: { type: 'Recreate' } };
const mounting = (volume: object, spec: object = single, pod: object = {}): string =>
  app({
    spec,
    pod: { volumes: [{ name: 'data', ...volume }], ...pod },
    container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  });
const disk = { persistentVolumeClaim: { claimName: 'web' } };
const folder = { hostPath: { path: '/srv/data' } };
const accessModes = ['ReadWriteOnce'];
const claim = (spec: object = {}): string =>
  object('v1', 'PersistentVolumeClaim', {
    accessModes,
    resources: { requests: { storage: '1Gi' } },
    ...spec,
  });
const withoutService = (text: string): string => text.slice(0, text.lastIndexOf('---'));
const worker = withoutService(app({ spec: recreate, container: { ports: undefined } }));
const probed = (container: object): string => app({ spec: single, container });
const gpu = { resources: { limits: { 'nvidia.com/gpu': 1 } } };
const inShop = (text: string): string => text.replace('metadata:', 'metadata:\n  namespace: shop');
const shop = object('v1', 'Namespace', {}, 'shop');
const httpGet = { port: 8080 };

describe('a ReadWriteOnce disk', () => {
  test.for([
    ['a rollout', mounting(disk) + claim(), 'rollout'],
    ['a second replica', mounting(disk, { replicas: 2 }) + claim(), 'start'],
  ] as const)('can block %s, even with one node in each zone', async ([, text, event]) => {
    expect((await rehearseThrough(event, text)).results).toContainEqual(
      expect.objectContaining({ event, ending: 'stuck', sentence: expect.stringContaining('can get stuck') }),
    );
  });

  test.for([
    ['Recreate', mounting(disk, recreate) + claim()],
    [
      'one allowed node',
      mounting(disk, single, { nodeSelector: { 'kubernetes.io/hostname': 'big' } }) + claim(),
    ],
    ['a local class', mounting(disk) + claim({ storageClassName: 'local-path' })],
    ['an NFS class', mounting(disk) + claim({ storageClassName: 'nfs-client' })],
  ] as const)('blocks nothing with %s', async ([, text]) => {
    expect((await rehearseThrough('rollout', text)).results.map(({ ending }) => ending)).not.toContain(
      'stuck',
    );
  });
});

test.for<[string, string, string[], Partial<RehearsalSetup>?]>([
  ['a database that stays down', mounting(disk, recreate) + claim(), ['outage stranded']],
  ['a StatefulSet that stays down', app({ kind: 'StatefulSet', spec: single }), ['outage stateful']],
  ['data in a hostPath', mounting(folder), ['outage host-path']],
  [
    'data in a PersistentVolume’s hostPath',
    mounting(disk) +
      claim({ storageClassName: 'manual' }) +
      object('v1', 'PersistentVolume', {
        storageClassName: 'manual',
        accessModes,
        capacity: { storage: '1Gi' },
        ...folder,
      }),
    ['outage host-path'],
  ],
  ['the node’s own logs', mounting({ hostPath: { path: '/var/log' } }), []],
  [
    'a slow-starting nginx without a readiness probe',
    probed({ image: 'nginx', readinessProbe: undefined, lifecycle: undefined }),
    ['outage early'],
    { startSeconds: 30 },
  ],
  [
    'a slow-starting app without a readiness probe',
    probed({ readinessProbe: undefined }),
    ['outage early'],
    { startSeconds: 30 },
  ],
  [
    'a probe that we cannot run',
    probed({ readinessProbe: { exec: { command: ['/ready'] } } }),
    [],
    { startSeconds: 30 },
  ],
  [
    'a killed app that looks ready',
    probed({ readinessProbe: undefined, livenessProbe: { httpGet } }),
    ['fatal liveness'],
    { startSeconds: 60 },
  ],
  [
    'probes that disagree',
    probed({ readinessProbe: { httpGet, initialDelaySeconds: 60 }, livenessProbe: { httpGet } }),
    ['depends liveness'],
  ],
  [
    'a startup probe that waits',
    probed({ startupProbe: { httpGet, failureThreshold: 30 }, livenessProbe: { httpGet } }),
    [],
    { startSeconds: 60 },
  ],
  ['a single worker', worker, []],
  ['a database without a volume', probed({ image: 'postgres:17' }), ['depends empty-database']],
  ['a database’s client', probed({ image: 'postgres:17', command: ['psql'] }), []],
  ['a claim from another file', mounting(disk), ['depends attached-elsewhere']],
  ['a claim from another file, with Recreate', mounting(disk, recreate), []],
  [
    'a class in an annotation',
    mounting(disk) +
      claim().replace(
        'metadata:',
        'metadata:\n  annotations: {volume.beta.kubernetes.io/storage-class: nfs}',
      ),
    [],
  ],
  ['a GPU', probed(gpu), ['depends spare-device']],
  ['a GPU with Recreate', app({ spec: recreate, container: gpu }), []],
  ['a Service that needs --namespace', inShop(probed({})), ['depends not-selected']],
  ['a claim that needs --namespace', mounting(disk) + inShop(claim()), ['depends claim']],
  ['a Service outside the namespace that’s created', shop + inShop(probed({})), ['fatal not-selected']],
])('a rehearsal has the expected major findings for %s', async ([, text, findings, setup]) => {
  expect(majorFindings(await rehearseFirstWorkload(text, setup))).toEqual(findings);
});

test('a liveness probe that would only kill a slow-starting app is a warning', async () => {
  expect(
    majorFindings(
      await rehearseFirstWorkload(probed({ livenessProbe: { httpGet, periodSeconds: 2 } }), {}, false),
    ),
  ).toEqual(['depends liveness']);
});

test('an outage that only a slow-starting app would have is a warning with its own cause', async () => {
  expect(
    majorFindings(await rehearseFirstWorkload(probed({ readinessProbe: undefined }), {}, false)),
  ).toEqual(['depends early']);
});

test('a preStop hook that can’t be simulated gets no verdict, and a PDB fix is still suggested', async () => {
  const hooked = app({
    container: { lifecycle: { preStop: { exec: { command: ['nginx', '-s', 'quit'] } } } },
  });
  const { results } = await rehearseFirstWorkload(hooked + budget({ maxUnavailable: 1 }), {
    sigterm: 'lingers',
  });
  expect(results.map(({ ending }) => ending)).toEqual(['ok', null, null, 'ok']);
  const fix = await fixFor(hooked + budget({ maxUnavailable: 0 }));
  expect(fix?.diff).toContain('+  maxUnavailable: 1');
});

test('the report says that a NetworkPolicy wasn’t checked', async () => {
  const policy = object('networking.k8s.io/v1', 'NetworkPolicy', { podSelector: {} });
  expect(formatFootnote(await rehearseThrough('start', probed({}) + policy))).toContain(
    'the NetworkPolicy `web`',
  );
});

test('the namespace’s placeholder has one value everywhere, and a variable’s name isn’t a placeholder', () => {
  const env = [{ name: 'APP__SERVER__HOST', value: 'a' }];
  const deployment = inShop(withoutService(app({ name: 'shop', container: { env } }))).replaceAll(
    'shop',
    '$NS',
  );
  const service = inShop(object('v1', 'Service', { selector: { app: 'shop' }, ports: [{ port: 8080 }] }));
  const { mismatches, manifest } = buildPlan(deployment + service + claim(), defaultSetup);
  expect(mismatches).toEqual([]);
  expect(new Set(manifest.guesses.flatMap(({ variables }) => variables))).toEqual(new Set(['NS']));
});

test('the fix for an autoscaler with a missing target doesn’t suggest an unrelated workload', () => {
  const scaleTargetRef = { kind: 'Deployment', name: 'checkout' };
  const text =
    app() + app({ name: 'mail' }) + object('autoscaling/v2', 'HorizontalPodAutoscaler', { scaleTargetRef });
  expect(buildPlan(text, defaultSetup).mismatches[0]?.fixes[0]).toContain('comes from somewhere else');
});

test('without a Service, the report says that requests weren’t checked', async () => {
  expect(
    formatFootnote(await rehearseThrough('start', withoutService(app()) + budget({ maxUnavailable: 1 }))),
  ).toMatch(/We didn't check requests/);
});

test('if a PersistentVolumeClaim is missing, the report says that its disk wasn’t checked', async () => {
  expect(formatFootnote(await rehearseThrough('start', mounting(disk)))).toMatch(
    /We didn't check whether the disk of the claim `web`/,
  );
});

test('a canary has no outage while the stable Pods answer', async () => {
  const track = (name: string, spec: object): string =>
    withoutService(app({ name, spec })).replace(/^( +)app: (\w+)$/gm, '$1app: web\n$1track: $2');
  const service = object('v1', 'Service', { selector: labels, ports: [{ port: 8080 }] });
  const canary = await rehearseFirstWorkload(
    track('canary', recreate) + track('stable', {}) + service + budget({ minAvailable: 2 }),
  );
  expect(canary.results.map(({ ending }) => ending)).toEqual(['ok', 'ok', 'ok', 'ok']);
});

describe('a fix', () => {
  const planned = (text: string) => {
    const plan = buildPlan(text, defaultSetup);
    return [plan, plan.subjects[0] ?? expect.unreachable()] as const;
  };

  test.for([
    ['an app that we know nothing about', app({ spec: single }), 0],
    ['an autoscaler that may run two', app({ spec: single }) + autoscaler(2), 1],
    ['an autoscaler that may not', app({ spec: single }) + autoscaler(1), 0],
    ['a claim', mounting(disk) + autoscaler(2), 0],
    ['a hostPath', mounting(folder) + autoscaler(2), 0],
    ['an NFS share', mounting({ nfs: { server: 'nas', path: '/' } }) + autoscaler(2), 0],
    ['an emptyDir', mounting({ emptyDir: {} }) + autoscaler(2), 1],
    ['a GPU', probed(gpu) + autoscaler(2), 0],
  ] as const)('only adds a replica where the manifest allows two: %s', ([, text, offered]) => {
    expect(remedies.addSecondReplica(planned(text)[1])).toHaveLength(offered);
  });

  test.for([
    [{ type: 'Recreate' }, 0],
    [{ rollingUpdate: { maxSurge: 0, maxUnavailable: 3 } }, 0],
    [{ rollingUpdate: { maxSurge: 1, maxUnavailable: 3 } }, 1],
  ] as const)('only runs two versions at once if the strategy already does: %j', ([strategy, offered]) => {
    expect(remedies.startNewPodFirst(planned(app({ spec: { strategy } }))[1])).toHaveLength(offered);
  });

  test('frees a stuck disk without changing the strategy’s type', async () => {
    const fix = await fixFor(mounting(disk) + claim());
    expect(fix?.diff.join('').replace(/[+ ]+/g, ' ')).toBe(
      ' strategy: rollingUpdate: maxSurge: 0 maxUnavailable: 1',
    );
  });

  test('copies spec.selector, without the Pod’s version label', () => {
    const [plan, subject] = planned(app().replace('  labels:\n', '  labels:\n        version: v1\n'));
    const fixes = JSON.stringify([remedies.addBudget(plan, subject), remedies.spreadOut(subject)]);
    expect(fixes.match(/"matchLabels":.*?}/g)).toEqual(Array(2).fill('"matchLabels":{"app":"web"}'));
  });

  test.for([
    [{ app: 'wbe' }, 1],
    [{ ...labels, color: 'green' }, 0],
  ] as const)('only changes a selector that has a typo: %j', ([selector, offered]) => {
    const place = { document: 1, path: ['spec', 'selector'] };
    expect(remedies.selectPods(...planned(app({ service: { selector } })), place)).toHaveLength(offered);
  });

  test.for([
    [mounting(folder, {}), 0],
    [app({ spec: single }), 0],
    [app({ spec: { replicas: 2 } }), 1],
    [app({ kind: 'StatefulSet', spec: { replicas: 2 } }), 0],
    [app({ kind: 'StatefulSet' }), 1],
  ] as const)('doesn’t relax a PDB that protects data, a single Pod or a quorum (%#)', ([text, offered]) => {
    expect(remedies.allowOneDisruption(planned(text)[1], 2)).toHaveLength(offered);
  });

  test('that adds a preStop sleep also extends the grace period', () => {
    const [, subject] = planned(
      app({ pod: { terminationGracePeriodSeconds: 6 }, container: { lifecycle: undefined } }),
    );
    expect(remedies.addPreStopSleep(subject).edits.map(({ value }) => value)).toEqual([
      { sleep: { seconds: 5 } },
      11,
    ]);
  });
});

test('a preferred node affinity that the scheduler can’t parse stops the first start', async () => {
  const report = await rehearseFirstWorkload(app({ pod: preferring('Gt', '16Gi') }));
  expect([report.results[0]?.ending, majorFindings(report)]).toEqual(['stuck', ['fatal invalid-preference']]);
});
