/** Lets code refer to Part 2's steps by name. Only saved formats and the trace hold their numbers. */

const NAMES = [
  'command-line',
  'kubeconfig',
  'tcp-and-tls',
  'post',
  'authentication',
  'authorization',
  'mutating-admission',
  'defaulting-and-validation',
  'validating-admission',
  'etcd-and-raft',
  'created',
  'watch-fan-out',
  'filter',
  'score',
  'bind',
  'sync-pod',
  'run-pod-sandbox',
  'cni-add',
  'image-pull',
  'create-container',
  'runc',
  'pleg',
  'status-patch',
] as const;

/** The last part of a step's address, such as `score`. */
export type StepName = (typeof NAMES)[number];

export const stepNumber = (name: StepName): number => NAMES.indexOf(name) + 1;
