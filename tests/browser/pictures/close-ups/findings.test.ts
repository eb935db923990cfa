/**
 * Tests each goal's "finding", the sentence shown when the goal is met. It must be true of the run, even if
 * the reader's solution differs from the book's.
 */

import { isQuickStep, slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../../../src/browser/pictures/close-ups/load-close-up.ts';
import {
  codeSolution,
  type Solution,
  solutions,
  workbenchSolutions,
} from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { play } from './play.ts';

const kubectl = (line: string): string => `await cluster.kubectl('${line}');`;
const moveToken =
  "spec.automountServiceAccountToken = false; spec.containers[0].volumeMounts[0].mountPath = '/t';";
const accountOptsOut = kubectl('patch sa default -p "automountServiceAccountToken: false"');
const overwriteSecond = "spec.containers[1] = { name: 'log', image: 'busybox' };";
const deleteNginx = ["await cluster.sleep('10ms');", kubectl('delete pod nginx')] as const;
const taintNode2 = [/(?=await cluster.kubectl)/, kubectl('taint node node-2 a:PreferNoSchedule')] as const;
const powerCycle = [
  'setFaults([])',
  "stop('node-1'); await cluster.sleep('20s'); await cluster.setFaults([])",
] as const;

/** The test cases. A row without a finding looks like a solution, but must not meet the goal. */
const rows: [step: string, goal: number, change: Solution, finding?: string][] = [
  ['command-line', 0, { name: 'web', flags: ['-l app=shop'] }],
  ['command-line', 0, { flags: [`--overrides '{"metadata":{"labels":null}}'`] }, 'doesn’t need that label'],
  ['command-line', 1, { name: 'web', flags: ['-l app=nginx'] }, 'but the name doesn’t'],
  [
    'kubeconfig',
    0,
    codeSolution({}, ['--image nginx', '--image nginx -s https://10.0.9.5:6443']),
    'No other entry',
  ],
  [
    'kubeconfig',
    1,
    codeSolution({ context: 'test', KUBECONFIG: 'prod.yaml:~/.kube/config' }, [
      '--image',
      '-s 10.0.9.6 --image',
    ]),
  ],
  ['tcp-and-tls', 0, { impostor: 'impostor.crt', flags: ['--insecure-skip-tls-verify'] }],
  ['tcp-and-tls', 0, { impostor: 'apiserver.crt', flags: ['--tls-server-name kubernetes'] }, 'Stolen keys'],
  ['tcp-and-tls', 1, { impostor: 'apiserver.crt', flags: ['-n nowhere'] }, 'a request that failed'],
  ['post', 0, { emptyCache: false, second: 'get pdos' }],
  [
    'post',
    0,
    codeSolution({ second: 'version' }, ['run nginx --image nginx', 'get --raw /healthz']),
    'Each command',
  ],
  ['post', 1, { emptyCache: false, second: 'api-resources' }, 'even with a full cache'],
  ['authentication', 0, { issuer: 'me', user: 'both' }, 'token'],
  ['authentication', 0, { user: 'guest' }],
  ['authentication', 1, codeSolution({ user: 'both' }, ['2027', '2020']), 'first check'],
  ['kubeconfig', 2, solutions['kubeconfig']?.[2] ?? {}, 'You chose the cluster'],
  ['authorization', 2, solutions['authorization']?.[2] ?? {}, 'needs the verb list'],
  ['authorization', 0, { usesSecret: true }],
  [
    'authorization',
    0,
    { usesSecret: true, creator: 'jane', question: 'get secret db --as jane' },
    'kubelet read it',
  ],
  ['authorization', 1, codeSolution({ question: 'get secret db --as jane' }, ['[pods]', '[pods, secrets]'])],
  ['mutating-admission', 0, codeSolution({}, [/metadata.labels = .*/, moveToken])],
  ['mutating-admission', 0, codeSolution({}, [/(?=display\(await)/, accountOptsOut]), 'added no token'],
  ['mutating-admission', 1, solutions['mutating-admission']?.[1] ?? {}, 'can overrule them'],
  ['workbench/mutate', 0, codeSolution({}, [/metadata.labels = .*/, overwriteSecond])],
  ['defaulting-and-validation', 0, { cpuLimit: '500m' }],
  ['defaulting-and-validation', 0, { cpuLimit: '2', cpuRequest: '501m' }],
  ['defaulting-and-validation', 0, { cpuLimit: '2000m', cpuRequest: '0.5' }, 'stays as it is'],
  ['defaulting-and-validation', 1, { image: 'nginx:latest' }],
  [
    'defaulting-and-validation',
    1,
    codeSolution({}, ['image: nginx', 'image: nginx\n    imagePullPolicy: IfNotPresent']),
  ],
  [
    'validating-admission',
    0,
    codeSolution({ sendsRisky: true }, [/!object.spec[\s\S]*?\)$/m, "object.metadata.name != 'risky'"]),
  ],
  [
    'validating-admission',
    1,
    codeSolution({}, [
      '  matchConstraints:',
      '  - expression: has(object.metadata.name)\n  matchConstraints:',
    ]),
  ],
  ['workbench/validate', 0, codeSolution({}, [/privileged: true/g, ''])],
  ['etcd-and-raft', 0, { stopped: ['etcd-3', 'etcd-1'], backAfter: 10 }],
  ['etcd-and-raft', 0, { stopped: ['etcd-3', 'etcd-1'], backAfter: 3 }, 'slow command'],
  ['etcd-and-raft', 1, { stopped: ['etcd-3', 'etcd-1'], backAfter: 10 }, 'doesn’t undo'],
  ['created', 0, { stopped: ['kubelet/node-1'] }],
  ['created', 0, codeSolution({}, ['spec:', 'spec:\n  nodeSelector: { disk: none }']), 'stored'],
  ['created', 0, codeSolution({}, [/display\(await cluster.kubectl\('get pods.*'get pods'\)\);/s, ''])],
  [
    'created',
    1,
    codeSolution({ stopped: ['kube-scheduler'], nodeName: 'node-1' }, ['image: nginx', 'image: busybox']),
  ],
  ['created', 1, { stopped: ['kube-scheduler', 'kubelet/node-1'], nodeName: 'node-2' }, 'stored Pod'],
  ['watch-fan-out', 0, codeSolution({}, deleteNginx)],
  ['watch-fan-out', 1, codeSolution({ breaks: true, reconnects: 'resume' }, deleteNginx), 'catches up'],
  ['filter', 0, { isCordoned: true }],
  ['filter', 0, codeSolution({}, ["=== 'broken'", "!== 'hdd'"]), 'Only node-3'],
  ['workbench/filter', 0, codeSolution({}, ['cpu: 6, memory: 12Gi', 'cpu: 1'])],
  ['score', 0, codeSolution({ favorite: 'node-2', yourWeight: 4 }, taintNode2)],
  ['workbench/score', 0, codeSolution({}, ['cpu: 6, memory: 12Gi', 'cpu: 1'])],
  [
    'workbench/score',
    1,
    codeSolution({}, ['=== favorite', '.match(/[135]/)'], ['cpu: 6, memory: 12Gi', 'cpu: 1']),
  ],
  [
    'bind',
    0,
    codeSolution({ cpu: '1200m', redisAfter: '0ms' }, [
      'metadata: { name }',
      "metadata: { name: name === 'nginx' ? 'typo' : name }",
    ]),
    'failed attempt',
  ],
  ['bind', 0, { cpu: '801m', redisAfter: '0ms', fails: true }, 'failed attempt'],
  ['bind', 0, { cpu: '800m', redisAfter: '0ms', fails: true }],
  ['bind', 1, { cpu: '1200m', redisAfter: '2ms', fails: true }],
  [
    'sync-pod',
    0,
    codeSolution({ automount: false }, ['spec:', 'spec:\n  volumes: [{ name: a }]']),
    'no volume to mount',
  ],
  ['sync-pod', 0, { automount: false, cached: ['nginx'] }],
  ['sync-pod', 1, codeSolution({ automount: false }, ['spec:', 'spec:\n  volumes: [{ name: a }]'])],
  [
    'run-pod-sandbox',
    0,
    codeSolution({ victim: 'nginx' }, ['pkill nginx', 'crictl stopp $(crictl pods -q)']),
    'pause ends',
  ],
  ['run-pod-sandbox', 1, { victim: 'pause; rm -r /var/lib/cni/networks' }],
  ['run-pod-sandbox', 1, { victim: 'nginx', hostNetwork: true }],
  ['run-pod-sandbox', 2, codeSolution({}, ['image: nginx', 'image: redis'])],
  ['cni-add', 0, codeSolution({}, ['const script', `${kubectl('delete pod nginx')} const script`])],
  ['cni-add', 0, { image: 'redis' }],
  ['cni-add', 2, solutions['cni-add']?.[2] ?? {}, 'A cable isn’t enough'],
  ['cni-add', 0, { image: 'busybox' }],
  ['cni-add', 1, { image: 'ngnix', tool: 'ping -c 1' }, 'without any'],
  ['image-pull', 0, { image: 'registry-1.docker.io/library/nginx' }],
  [
    'image-pull',
    1,
    codeSolution({ onNode: ['nginx'] }, ['--image', '--image-pull-policy Never --image']),
    'Never',
  ],
  ['create-container', 0, { command: ['echo hello'], args: [] }],
  ['create-container', 1, { image: 'busybox', args: ['echo hello'] }],
  ['runc', 0, codeSolution({ command: ['ngnix'] }, ['command:', 'args:']), 'first word'],
  ['runc', 0, { command: ['sh', '-c', 'exit 1'] }],
  ['runc', 0, { command: ['sh', '-c', 'exit 127'] }],
  ['runc', 0, { command: ['sh', '-c', 'echo ngnix; exit 127'] }],
  ['runc', 0, { command: ['sh', '-c', 'apache'] }],
  ['runc', 0, { command: ['bash', '-c', '/usr/sbin/ngnix -v'] }, 'first word'],
  [
    'runc',
    1,
    codeSolution({ command: ['nginx'] }, ['command:', 'env: [{ name: PATH, value: / }]\n      command:']),
    '$PATH',
  ],
  ['runc', 1, { image: 'busybox', command: ['ngnix'] }],
  ['pleg', 0, { script: 'nginx; sleep 63.9; exit 1' }],
  ['pleg', 0, { script: 'nginx; sleep 5; exit 0', restartPolicy: 'Never' }],
  ['pleg', 2, codeSolution({ probe: true }, ['port: 80', 'port: 8080']), 'believes the probe'],
  [
    'pleg',
    2,
    codeSolution({}, ['let answers', `${kubectl('set image pod/nginx nginx=nginx:stable')} let answers`]),
    'still answering',
  ],
  ['pleg', 1, { script: 'sleep 1h', probe: true }, 'A failing probe'],
  ['pleg', 1, { script: 'nginx; sleep 5; nginx -s stop; sleep 1h', probe: true }],
  [
    'status-patch',
    0,
    codeSolution({ startSeconds: 3, probeSeconds: 10 }, ['readinessProbe', 'startupProbe']),
    'even without',
  ],
  ['status-patch', 0, { probeSeconds: 1 }],
  ['status-patch', 1, { startSeconds: 4, probeSeconds: 1 }, 'soon'],
  ['status-patch', 1, { startSeconds: 5, probeSeconds: 1 }],
  ['status-patch', 2, { startSeconds: 60 }, 'never asks the Pod'],
  ['status-patch', 2, { startSeconds: 8 }],
  ['first-request', 0, { web1Sleeps: true, web2Sleeps: true, hasProbe: false }],
  ['first-request', 0, codeSolution({}, ['seq 12', 'seq 1'])],
  [
    'first-request',
    0,
    codeSolution({}, ['  selector:', '  sessionAffinity: ClientIP\n  selector:']),
    'went to one Pod',
  ],
  [
    'first-request',
    1,
    codeSolution({ web1Sleeps: true }, [/tcpSocket:\s*port: 80/, "exec: { command: ['ls'] }"]),
    'rule',
  ],
  ['deleting', 0, { handler: 'sleep 10; exit 0', graceSeconds: 11 }],
  ['deleting', 0, { handler: 'sleep 10; exit 0', preStopSeconds: 35 }, 'extra time'],
  ['deleting', 1, { handler: 'sleep 10; exit 0', preStopSeconds: 25.9, graceSeconds: 35 }, 'just after'],
  ['coming-back', 0, { firstPod: 'delete' }],
  ['coming-back', 0, codeSolution({ firstPod: 'relabel' }, ['--image nginx', '--image nginx:nope'])],
  ['coming-back', 0, codeSolution({}, ['count < wanted', 'count < 5'])],
  ['coming-back', 0, { firstPod: 'relabel' }, 'gets replaced'],
  ['coming-back', 1, { firstPod: 'label POD app-', secondPod: 'delete', isPaused: true }, 'doesn’t match'],
  ['rollout', 0, codeSolution({ preStopSeconds: 30 }, ['seq 65', 'seq 30'])],
  [
    'rollout',
    1,
    codeSolution({ preStopSeconds: 3 }, [/rollout.*web/, 'set image deploy/web *=redis']),
    'before it',
  ],
  ['node-dies', 0, { downSeconds: 380, isRepaired: true }],
  ['node-dies', 0, { failure: 'kubelet', downSeconds: 340, isRepaired: true }, 'came back'],
  [
    'node-dies',
    1,
    codeSolution({ failure: 'network', downSeconds: 380, isRepaired: true }, powerCycle),
    'its machine',
  ],
  ['logs-and-exec', 0, { stopped: 'kubelet/node-1' }],
  ['logs-and-exec', 0, { stopped: 'node-1' }],
  ['logs-and-exec', 0, { stopped: 'containerd/node-1' }, 'needs containerd'],
  ['logs-and-exec', 0, codeSolution({}, ['--tail 1', '--previous']), 'isn’t always enough'],
  ['logs-and-exec', 1, { stopped: 'node-1', isDeleted: true }],
  ['logs-and-exec', 1, { stopped: 'containerd/node-1', isDeleted: true }, 'The file stays'],
];

test('every goal has a test case', () => {
  const goals = [
    ...Object.entries(solutions).flatMap(([step, all]) => all.map((_, goal) => `${step} ${goal}`)),
    ...Object.entries(workbenchSolutions).flatMap(([name, all]) =>
      all.map((_, goal) => `workbench/${name} ${goal}`),
    ),
  ];
  expect(new Set(rows.map(([step, goal]) => `${step} ${goal}`))).toEqual(new Set(goals));
});

for (const [index, [step, goal, change, finding]] of rows.entries())
  test(
    `${step}, goal ${goal}: only a real solution gets a success message, which matches the run (${index})`,
    slowUnless(isQuickStep(step)),
    async () => {
      const closeUp = (await loadCloseUpOf(`${step.includes('/') ? '' : 'steps/'}${step}.ts`)) as CloseUp;
      const drawn = await play(closeUp, change, goal);
      expect(drawn.facts, 'the run reaches the step').toBeDefined();
      expect(drawn.finding).toEqual(finding && expect.stringContaining(finding));
    },
  );
