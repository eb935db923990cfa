// @module-tag slow
/**
 * Tests the threshold of each rule in a rehearsal, which plays four events on an app: its start, a rollout, a
 * drain and a node's loss. Each test has two inputs that differ in one value.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from 'vitest';
import {
  defaultSetup,
  type RehearsalReport,
  type RehearsalSetup,
} from '../../../../src/extras/rehearsal/core/report.ts';
import { ruleOf } from '../../../../src/extras/rehearsal/core/rules.ts';
import { app, autoscaler, avoiding, budget, labels, object } from './manifests.ts';
import { rehearseUntil } from './rehearse-until.ts';

type Input = string | readonly [text: string, setup: Partial<RehearsalSetup>];

/**
 * Defines a test that only the first value produces `finding`, which is a rank and a rule, such as 'fatal
 * budget'. For that rule, the second value must produce no finding, or one with the rank `otherwise`.
 * Both runs stop after the event that shows the finding, unless `otherwise` is set or this is a soak run.
 */
function testBoundary<T>(
  finding: string,
  values: readonly [T, T],
  inputFor: (value: T) => Input,
  otherwise?: string,
): void {
  test(`only the first of ${JSON.stringify(values)} gets the finding “${finding}”`, async () => {
    const [rank, rule] = finding.split(' ');
    const rankIn = ({ workloads }: RehearsalReport) =>
      workloads.flatMap(({ findings }) => findings).find((each) => ruleOf(each) === rule)?.rank;
    const ranks: unknown[] = [];
    let needed: number | undefined;
    for (const input of values.map(inputFor)) {
      const [text, setup] = typeof input === 'string' ? [input] : input;
      let played = 0;
      const isEnough = (report: RehearsalReport): boolean => {
        played++;
        if (rankIn(report) === rank) needed ??= played;
        return played === needed && !otherwise && !isSoak;
      };
      ranks.push(rankIn(await rehearseUntil(isEnough, text, { setup: { ...defaultSetup, ...setup } })));
    }
    expect(ranks).toEqual([rank, otherwise]);
  });
}

const one: typeof app = (changes) => app({ ...changes, spec: { replicas: 1, ...changes?.spec } });
const two: typeof app = (changes) => app({ ...changes, spec: { replicas: 2, ...changes?.spec } });
const rolling = (maxSurge: number, maxUnavailable: number): object => ({
  strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
});
const httpGet = { port: 8080 };
const readyAfter = (initialDelaySeconds: number): object => ({
  readinessProbe: { httpGet, initialDelaySeconds },
});
const hostPort = { ports: [{ containerPort: 8080, hostPort: 8080 }] };
const mounting = (volume: object, container: object = {}) => ({
  pod: { volumes: [{ name: 'data', ...volume }] },
  container: { volumeMounts: [{ name: 'data', mountPath: '/data' }], ...container },
});
const disk = { persistentVolumeClaim: { claimName: 'web' } };
const accessModes = ['ReadWriteOnce'];
const claim = (storage = '1Gi', spec: object = {}): string =>
  object('v1', 'PersistentVolumeClaim', { accessModes, resources: { requests: { storage } }, ...spec });
const settings = (value = 'a'): string =>
  object('v1', 'ConfigMap', { color: value }, 'settings').replace('spec:', 'data:');
const reading = (name: string, key: string): string =>
  one({ container: { env: [{ name: 'A', valueFrom: { configMapKeyRef: { name, key } } }] } }) + settings();

// Drains and dead nodes.
testBoundary('fatal budget', [2, 1], (minAvailable) => two() + budget({ minAvailable }));
testBoundary(
  'fatal budgets',
  ['web', 'other'],
  (name) =>
    two() +
    budget({ minAvailable: 1 }) +
    budget({ minAvailable: 1, selector: { matchLabels: { app: name } } }, 'second'),
);
testBoundary('fatal bare', ['Pod', 'ReplicaSet'], (kind) =>
  kind === 'Pod' ? object('v1', kind, { containers: [{ name: 'web', image: 'nginx' }] }) : one({ kind }),
);
testBoundary(
  'outage unprotected',
  [2, 1],
  (maxUnavailable) => two({ container: readyAfter(30) }) + budget({ maxUnavailable }),
);
testBoundary('outage together', ['podAffinity', 'podAntiAffinity'], (kind) => {
  const podAffinityTerm = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: labels } };
  return two({
    pod: {
      affinity: {
        [kind]: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm }] },
      },
    },
  });
});
testBoundary(
  'outage stateful',
  [1, 2],
  (replicas) => app({ kind: 'StatefulSet', spec: { replicas } }),
  'quiet',
);
testBoundary('outage stranded', [undefined, 600], (tolerationSeconds) =>
  one({ pod: { tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds }] } }),
);
testBoundary('quiet one-replica', [1, 2], (replicas) => app({ spec: { replicas } }));
testBoundary('quiet one-node', [1, 2], (nodes) => [one(), { nodes }]);

// Rollouts.
testBoundary('outage strategy', [2, 1], (unavailable) => two({ spec: rolling(1, unavailable) }));
testBoundary('fatal quota', [1, 2], (pods) => object('v1', 'ResourceQuota', { hard: { pods } }) + one());
testBoundary('fatal anti-affinity', [2, 3], (nodes) => [two({ pod: avoiding('web') }), { nodes }]);
testBoundary('fatal ports', [2, 3], (nodes) => [two({ container: hostPort }), { nodes }]);
testBoundary('depends spare-device', [1, 0], (gpus) =>
  one({ container: { resources: { limits: { 'nvidia.com/gpu': gpus } } } }),
);

// Probes and hooks. By default, the liveness probe fails for the third time after 20 s.
testBoundary('depends liveness', [21, 20], (delay) =>
  one({ container: { ...readyAfter(delay), livenessProbe: { httpGet } } }),
);
testBoundary('depends liveness', [18, 17], (delay) =>
  one({
    container: {
      ...readyAfter(delay),
      startupProbe: { httpGet, initialDelaySeconds: 5, periodSeconds: 4, failureThreshold: 4 },
    },
  }),
);
testBoundary('fatal liveness', [31, 19], (startSeconds) => [
  one({ container: { livenessProbe: { httpGet } } }),
  { startSeconds },
]);
testBoundary('outage early', [undefined, { httpGet }], (readinessProbe) => [
  one({ container: { readinessProbe } }),
  { startSeconds: 15 },
]);
testBoundary('depends race', [0, 2], (seconds) =>
  two({ container: { lifecycle: { preStop: { sleep: { seconds } } } } }),
);
testBoundary('depends slow-hook', ['30', '29'], (seconds) =>
  one({ container: { lifecycle: { preStop: { exec: { command: ['sleep', seconds] } } } } }),
);
testBoundary('depends unready-addresses', [true, false], (publishNotReadyAddresses) =>
  two({ service: { publishNotReadyAddresses }, container: { lifecycle: undefined } }),
);
testBoundary(
  'depends autoscaler',
  ['memory', 'cpu'],
  (resource) => one({ container: { resources: { requests: { [resource]: '1' } } } }) + autoscaler(2),
);

// Volumes.
testBoundary(
  'fatal attached-elsewhere',
  [1, 0],
  (surge) => one({ ...mounting(disk), spec: rolling(surge, 1 - surge) }) + claim(),
);
testBoundary('outage host-path', ['/var/logbook', '/var/log/book'], (path) =>
  one(mounting({ hostPath: { path } })),
);
testBoundary<object>('depends empty-database', [{ emptyDir: {} }, disk], (volume) =>
  one(mounting(volume, { image: 'postgres:17' })),
);
testBoundary('depends no-matching-volume', ['1025Mi', '1024Mi'], (storage) => {
  const local = { storageClassName: 'local' };
  const volume = object('v1', 'PersistentVolume', {
    ...local,
    accessModes,
    capacity: { storage: '1Gi' },
    hostPath: { path: '/data' },
  });
  const storageClass = object('storage.k8s.io/v1', 'StorageClass', {}, 'local').replace(
    'spec: {}',
    'provisioner: kubernetes.io/no-provisioner\nvolumeBindingMode: WaitForFirstConsumer',
  );
  return storageClass + volume + claim(storage, local) + one(mounting(disk));
});

// References to other objects, ports and keys.
testBoundary('fatal not-selected', ['wbe', 'web'], (name) => one({ service: { selector: { app: name } } }));
testBoundary('fatal no-port-name', ['https', 'http'], (targetPort) =>
  one({
    container: { ports: [{ name: 'http', containerPort: 8080 }] },
    service: { ports: [{ port: 80, targetPort }] },
  }),
);
testBoundary('depends undeclared-port', [8081, 8080], (port) => one({ service: { ports: [{ port }] } }));
testBoundary(
  'fatal wrong-port',
  [8080, 80],
  (number) =>
    one() +
    object('networking.k8s.io/v1', 'Ingress', {
      defaultBackend: { service: { name: 'web', port: { number } } },
    }),
);
testBoundary('fatal no-object', ['setings', 'settings'], (name) => reading(name, 'color'));
testBoundary('fatal no-key', ['colors', 'color'], (key) => reading('settings', key));

// A finding that depends on a guess, such as the number of nodes, is only a warning ('depends').
const guessed = { guessesNodes: true };
testBoundary('depends too-large-to-apply', [262_144, 261_800], (size) => one() + settings('a'.repeat(size)));
testBoundary(
  'depends anti-affinity',
  [true, false],
  (guessesNodes) => [app({ pod: avoiding('web'), spec: { replicas: 5 } }), { guessesNodes }],
  'fatal',
);
testBoundary(
  'depends ports',
  ['Deployment', 'DaemonSet'],
  (kind) => {
    const spec =
      kind === 'DaemonSet' ? { updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } } : {};
    return [app({ kind, spec, container: hostPort }), guessed];
  },
  'fatal',
);
const scaler = (name: string): string =>
  object('keda.sh/v1alpha1', 'ScaledObject', { scaleTargetRef: { name } });
testBoundary(
  'depends budget',
  ['web', 'other'],
  (name) => [one() + budget({ minAvailable: 1 }) + scaler(name), guessed],
  'fatal',
);
testBoundary(
  'depends budget',
  ['99%', '100%'],
  (minAvailable) => one() + budget({ minAvailable }) + scaler('web'),
  'fatal',
);
const withShop = (custom: string): string =>
  one({ service: { selector: { app: 'shop' } } }).replace(/(Service\n.*\n.*)web/, '$1shop') + custom;
testBoundary('depends not-selected', ['other', 'shop'], (name) =>
  withShop(object('argoproj.io/v1alpha1', 'Rollout', { template: { metadata: { labels: { app: name } } } })),
);
testBoundary(
  'depends not-selected',
  [true, false],
  (hasCustom) => withShop(hasCustom ? object('example.com/v1', 'Shop', {}) : ''),
  'fatal',
);
