/** The 23 steps of `kubectl run nginx --image nginx` and the five phases that they form. */
import type { Step } from '../sim/step.ts';

/** The five phases of starting a Pod. Each phase is a chapter of the textbook. */
export type Phase = 'client' | 'gate' | 'handoff' | 'node' | 'first-breath';

/** A textbook step (1 to 23): one stage in starting a Pod. */
export interface StepInfo {
  readonly number: Step;
  /** The step's id in the textbook's URLs, such as `step-14-score`. */
  readonly id: string;
  readonly title: string;
  readonly phase: Phase;
}

const titles: readonly [phase: Phase, slug: string, title: string][] = [
  ['client', 'argv-to-pod', 'From the command line to a Pod'],
  ['client', 'kubeconfig', 'kubeconfig: which cluster, which user'],
  ['client', 'tcp-and-tls', 'TCP and TLS 1.3'],
  ['client', 'post', 'POST: sending the Pod'],
  ['gate', 'authentication', 'Authentication'],
  ['gate', 'authorization', 'Authorization'],
  ['gate', 'mutating-admission', 'Mutating admission'],
  ['gate', 'defaulting-and-validation', 'Defaulting and validation'],
  ['gate', 'validating-admission', 'Validating admission'],
  ['gate', 'etcd-and-raft', 'etcd and Raft'],
  ['gate', 'created', 'The answer: 201 Created'],
  ['handoff', 'watch-fan-out', 'Watches'],
  ['handoff', 'filter', 'Filter'],
  ['handoff', 'score', 'Score'],
  ['handoff', 'bind', 'Bind'],
  ['node', 'sync-pod', 'The kubelet'],
  ['node', 'run-pod-sandbox', 'RunPodSandbox and pause'],
  ['node', 'cni-add', 'CNI ADD'],
  ['node', 'image-pull', 'Image pull'],
  ['node', 'container-create', 'CreateContainer'],
  ['first-breath', 'runc', 'runc'],
  ['first-breath', 'pleg', 'PLEG'],
  ['first-breath', 'status-patch', 'The status patch'],
];

/** The 23 steps, in order. */
export const steps: readonly StepInfo[] = titles.map(([phase, slug, title], index) => {
  const number = (index + 1) as Step;
  return { number, id: `step-${number}-${slug}`, title, phase };
});

/** The title of each phase (a group of textbook steps). */
export const phaseTitles: Readonly<Record<Phase, string>> = {
  client: 'The client',
  gate: "The API server's gate",
  handoff: 'The control loop hands off',
  node: 'The kubelet brings the pod to life',
  'first-breath': 'runc and first breath',
};
