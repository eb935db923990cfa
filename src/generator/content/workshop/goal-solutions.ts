import { type Places, type Settings, withSettings } from '../../../browser/pictures/close-ups/settings.ts';
import type { Workbench } from '../../../explain/workbenches.ts';
import { withFile } from '../../../runtime/card-text.ts';
import { filterAnswers, scoreAnswers } from './scheduler-answers.ts';

/**
 * A solution to a goal: values for the program's controls, applied in order, or a function that edits its
 * text.
 */
export type Solution = Settings | ((program: string, places: Places) => string);

/**
 * Creates a solution that sets the controls and then replaces text, such as `codeSolution({ yourWeight: 4 },
 * ['return 0', 'return 100'])`.
 */
export const codeSolution =
  (settings: Settings, ...edits: (readonly [from: string | RegExp, to: string])[]) =>
  (program: string, places: Places): string =>
    edits.reduce(
      (text, [from, to]) => {
        const edited = text.replace(from, () => to);
        if (edited === text) throw new Error(`The program doesn't have ${from}.`);
        return edited;
      },
      withSettings(program, settings, places),
    );

export const withPlugin =
  (plugin: string) =>
  (program: string): string =>
    withFile(program, 'plugin.ts', plugin);

/** The solutions to each step's goals, in the order of the close-up's `goals`. */
export const solutions: Readonly<Record<string, readonly Solution[]>> = {
  // The client
  'command-line': [{ flags: ['--labels app=shop'] }, { image: 'redis', flags: ['--labels app=shop'] }],
  kubeconfig: [
    { KUBECONFIG: 'prod.yaml:~/.kube/config' },
    { KUBECONFIG: 'prod.yaml:~/.kube/config', context: 'test' },
    { KUBECONFIG: '~/.kube/config:staging.yaml', context: 'staging' },
  ],
  'tcp-and-tls': [
    { impostor: 'apiserver.crt' },
    { impostor: 'impostor.crt', flags: ['--insecure-skip-tls-verify'] },
  ],
  post: [{ emptyCache: false }, { emptyCache: false, second: 'get pdos' }],

  // The API server: who may do what
  authentication: [{ user: 'robot' }, { issuer: 'me', user: 'both' }],
  authorization: [
    { creator: 'jane', usesSecret: true },
    codeSolution(
      { question: 'get secret db --as jane' },
      ['user, verb', 'user, verb, resource, name'],
      [
        'return noOpinion();',
        "if (user.name === 'jane' && verb === 'get')\n    if (resource === 'secrets' && name === 'db') return allow();\n  return noOpinion();",
      ],
    ),
    codeSolution({}, ['get, list, ', 'get, ']),
  ],

  // The API server: the object
  'mutating-admission': [
    { disabled: ['ServiceAccount'] },
    codeSolution({}, [
      "team: 'web' };",
      "team: 'web' };\n      for (const toleration of spec.tolerations ?? [])\n        toleration.tolerationSeconds = 30;",
    ]),
  ],
  'defaulting-and-validation': [{ cpuLimit: '2', cpuRequest: '500m' }, { image: 'nginx:1.29' }],
  'validating-admission': [
    { sendsRisky: true, readsInit: true },
    codeSolution({}, [
      '  matchConstraints:',
      '  - expression: has(object.metadata.labels.run)\n  matchConstraints:',
    ]),
  ],

  // etcd, the answer, and watches
  'etcd-and-raft': [
    { stopped: ['etcd-3', 'etcd-2'], backAfter: 3 },
    { stopped: ['etcd-3', 'etcd-2'], backAfter: 10 },
  ],
  created: [{ stopped: ['kube-scheduler'] }, { stopped: ['kube-scheduler'], nodeName: 'node-1' }],
  'watch-fan-out': [
    { fieldSelector: 'spec.nodeName=' },
    { fieldSelector: 'status.phase=Pending', breaks: true, reconnects: 'resume' },
  ],

  // The scheduler
  filter: [codeSolution({}, ["node.labels['disk'] === 'broken'", "node.name !== 'node-3'"])],
  score: [{ favorite: 'node-3', yourWeight: 4 }],
  bind: [
    { cpu: '1200m', redisAfter: '0ms', fails: true },
    { cpu: '1200m', redisAfter: '8ms', fails: true },
  ],

  // The kubelet
  'sync-pod': [{ automount: false }, { automount: false, volume: 'emptyDir' }],

  // The runtime
  'run-pod-sandbox': [
    { victim: 'pause' },
    { victim: 'pause', hostNetwork: true },
    codeSolution({}, ['image: nginx', 'image: nginx\n    - name: redis\n      image: redis']),
  ],
  'cni-add': [
    { image: 'nginx:typo' },
    { image: 'nginx:typo', tool: 'ping -c 1' },
    codeSolution({}, ['  curl', '  ip route del 10.244.1.2\n  curl']),
  ],
  'image-pull': [{ image: 'example.com/library/nginx' }, { image: 'nginx:stable', onNode: ['nginx:stable'] }],
  'create-container': [
    { command: ['echo'], args: ['hello'] },
    { command: [], image: 'busybox', args: ['echo', 'hello'] },
  ],
  runc: [{ command: ['sh', '-c', 'ngnix'] }, { image: 'busybox', command: ['nginx', '-v'] }],

  // The Pod's status
  pleg: [
    { script: 'nginx; sleep 5; exit 0', restartPolicy: 'OnFailure' },
    { script: 'sleep 20; nginx; sleep 1h', restartPolicy: 'Always', probe: true },
    codeSolution({ probe: true }, ['port: 80', 'port: 81']),
  ],
  'status-patch': [
    { startSeconds: 3, probeSeconds: 10 },
    { startSeconds: 3, probeSeconds: 1 },
    codeSolution({}, ['image: nginx', 'image: nginx\n      command: [sleep, 1h]']),
  ],

  // Part 3
  'first-request': [
    { web1Sleeps: true, web2Sleeps: true },
    { web2Sleeps: true, hasProbe: false },
  ],
  deleting: [
    { handler: 'sleep 10; exit 0', graceSeconds: 5 },
    { handler: 'sleep 10; exit 0', preStopSeconds: 25, graceSeconds: 40 },
  ],
  'coming-back': [{ firstPod: 'relabel' }, { secondPod: 'relabel', isPaused: true }],
  rollout: [{ preStopSeconds: 2 }, { startSeconds: 2, preStopSeconds: 3 }],
  'node-dies': [
    { downSeconds: 240, isRepaired: true },
    { failure: 'network', isRepaired: true },
  ],
  'logs-and-exec': [{ stopped: 'containerd/node-1' }, { stopped: 'kubelet/node-1', isDeleted: true }],
};

/** How to reach each workbench's goals. */
export const workbenchSolutions: Readonly<Record<Workbench['name'], readonly Solution[]>> = {
  mutate: [
    codeSolution({}, [
      /(?:\/\/ Your code.*\s+)?metadata.labels = .*/,
      `for (const c of [...(spec.initContainers ?? []), ...spec.containers]) {
        c.resources ??= {};
        c.resources.limits ??= {};
        c.resources.limits.memory ??= '128Mi';
      }`,
    ]),
  ],
  validate: [
    codeSolution({ readsInit: true }, [
      '  validations:',
      `  # This exempts kube-system from both rules.
  matchConditions:
  - name: not-kube-system
    expression: request.namespace != 'kube-system'
  validations:`,
    ]),
  ],
  filter: [withPlugin(filterAnswers[0])],
  score: [
    codeSolution({}, ['node.name === favorite', 'node.allocatable.milliCpu < 8000']),
    withPlugin(scoreAnswers[0]),
  ],
};
