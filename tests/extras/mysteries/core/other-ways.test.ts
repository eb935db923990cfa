/**
 * Tests fixes that the files of the mysteries (troubleshooting exercises) don't list. Real fixes must pass,
 * and mere workarounds must fail.
 */
// @module-tag slow
import { expect, test } from 'vitest';
import { evaluateGoals } from '../../../../src/extras/mysteries/core/check.ts';
import { runLine, startMystery } from '../../../../src/extras/mysteries/core/run.ts';
import { buildVariant } from '../../../../src/extras/mysteries/core/variant.ts';
import { bookMystery } from './book-mysteries.ts';

/** Whether the commands solve the mystery. They replace its `fix`, so that names like <app> get filled in. */
async function isSolved(id: string, seed: number, fix: string[]): Promise<boolean> {
  const mystery = bookMystery(id);
  const variant = buildVariant(
    { ...mystery, causes: mystery.causes.map((cause) => ({ ...cause, fix })) },
    seed,
  );
  const started = await startMystery(variant);
  for (const line of variant.causes[0]?.fix ?? [])
    expect(await runLine(started.cluster, line)).toMatchObject({ exitCode: 0 });
  return (await evaluateGoals(started, variant)).solved;
}

const patchPod = (spec: object): string =>
  `kubectl patch deployment <app> -p '${JSON.stringify({ spec: { template: { spec } } })}'`;

test.each<[string, number, string[]]>([
  [
    'bad-address',
    1,
    ['kubectl create service externalname <api> --external-name=<api>.<ns>.svc.cluster.local'],
  ],
  [
    'wont-drain',
    1,
    [
      'kubectl cordon node-1',
      'kubectl rollout restart deployment <app>',
      'kubectl rollout status deployment <app>',
      'kubectl scale deployment <app> --replicas=3',
    ],
  ],
  [
    'timed-out',
    3,
    [
      'kubectl label pod <client> app=<allowed> --overwrite',
      'kubectl config set-context --current --namespace=<ns>',
    ],
  ],
  [
    'refused',
    2,
    [
      'ssh control-plane cp <etcd> /root/etcd.yaml',
      `ssh control-plane "sed -i '/--cert-file/d; /--key-file/d' <etcd>"`,
      'sleep 1m',
      `ssh control-plane "sed s/server-new.crt/server.crt/ /root/etcd.yaml > <etcd>"`,
    ],
  ],
  ['never-replaced', 1, ['kubectl delete node node-1']],
  ['never-up', 1, [patchPod({ containers: [{ name: 'app', livenessProbe: { initialDelaySeconds: 60 } }] })]],
  [
    'no-answer',
    1,
    [
      `kubectl patch deployment <app> -p '{"spec":{"template":{"metadata":{"labels":{"tier":"web"}}}}}'`,
      'kubectl set selector service <app> tier=web',
    ],
  ],
  [
    'no-image',
    2,
    [
      `kubectl patch serviceaccount default -p '{"imagePullSecrets":[{"name":"registry-login"}]}'`,
      'kubectl delete pods --all',
    ],
  ],
  ['no-pods', 2, ['sleep 12m', 'kubectl create serviceaccount <account> -n <ns>']],
  ['says-running', 1, ['sleep 10m', 'ssh node-1 systemctl restart kubelet']],
  ['stuck-pending', 2, [patchPod({ tolerations: [{ key: 'maintenance', operator: 'Exists' }] })]],
  [
    'stuck-rollout',
    1,
    [
      'kubectl scale deployment <app> --replicas=0',
      'sleep 10s',
      'kubectl scale deployment <app> --replicas=2',
    ],
  ],
  [
    'always-rejected',
    1,
    ['kubectl run spare -n <ns> --image=nginx --labels=app=<guard>,example.com/exempt=yes'],
  ],
])('%s with seed %i accepts an alternative fix', async (id, seed, fix) => {
  expect(await isSolved(id, seed, fix)).toBe(true);
});

test.each<[string, number, string[]]>([
  ['never-up', 2, ['kubectl delete deployment <app>']],
  ['never-up', 2, ['kubectl scale deployment <app> --replicas=0']],
  ['no-answer', 1, ['kubectl label pods -l app=<app> app=<selected> --overwrite']],
  ['no-last-words', 1, ['kubectl delete deployment <app>', 'kubectl create deployment <app> --image=nginx']],
  ['timed-out', 2, ['kubectl delete networkpolicies --all -n <ns>', 'kubectl delete pod stranger']],
])('%s with seed %i rejects a workaround that doesn’t fix the cause (%#)', async (id, seed, fix) => {
  expect(await isSolved(id, seed, fix)).toBe(false);
});
