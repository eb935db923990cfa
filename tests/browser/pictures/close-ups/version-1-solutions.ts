import type { Settings } from '../../../../src/browser/pictures/close-ups/settings.ts';

/** For each step, settings that reach the goal of its version 1 embed. */
export const version1Solutions: Readonly<Record<string, Settings>> = {
  // The client
  'command-line': { image: 'redis', flags: ['--labels app=shop'] },
  kubeconfig: { KUBECONFIG: 'prod.conf:~/.kube/config', flag: '--context test' },
  'tcp-and-tls': { impostor: 'forger', skipChecks: true },
  post: { emptyCache: false, second: 'get pdos' },

  // The API server: who may do what
  authentication: { certificate: 'expired', token: 'real' },
  authorization: {
    rule: '--verb get --resource secrets',
    asker: '--as system:node:node-1 --as-group system:nodes',
  },

  // The API server: the object
  'mutating-admission': { also: ['unmount', 'opt out'] },
  'defaulting-and-validation': { memory: ['limit'] },
  'validating-admission': { level: 'baseline' },

  // etcd, the answer, and watches
  'etcd-and-raft': { stopped: ['etcd-3', 'etcd-2'], backAfter: 10 },
  created: { stopped: ['kube-scheduler'], request: 'node' },
  'watch-fan-out': { fieldSelector: 'status.phase=Pending', connection: 'resumes' },

  // The scheduler
  filter: { isCordoned: true, disk: 'ssd', cpu: '1500m' },
  score: { taintWeight: 1, favoriteWeight: 2 },
  bind: { fails: true, redisAfter: '8ms' },

  // The kubelet
  'sync-pod': { automount: false },

  // The runtime
  'run-pod-sandbox': { hostNetwork: true, victim: 'pause' },
  'cni-add': { image: 'nginx:typo', tool: 'ping' },
  'image-pull': { image: 'nginx:1.30', onNode: ['nginx:1.30'] },
  'create-container': { image: 'busybox', args: ['echo', 'hello'] },
  runc: { image: 'busybox', command: ['bash'] },

  // The Pod's status
  pleg: { trouble: 'slower', probe: 'liveness' },
  'status-patch': { startSeconds: 4, probe: true, periodSeconds: 1 },

  // Part 3
  'first-request': { withoutNginx: ['web-2'], hasProbe: false },
  deleting: { handler: 'sleep 10; exit 0', preStopSeconds: 25, graceSeconds: 40 },
  'coming-back': { second: 'relabel', isPaused: true },
  rollout: { startSeconds: 2, preStopSeconds: 3 },
  'node-dies': { failure: 'network', downSeconds: 380 },
};
