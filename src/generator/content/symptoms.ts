/**
 * The data for the symptom diagram: six stages in a Pod's life, and the symptoms of getting stuck at each.
 */

export interface Symptom {
  /** The text that kubectl prints, or a short description if `isDescribed` is set. */
  readonly symptom: string;
  readonly isDescribed?: true;
  /** The command to run next, without the word `kubectl`. */
  readonly command: string;
  /** The step that explains it. */
  readonly step: number;
}

export interface SymptomStage {
  readonly name: 'laptop' | 'server' | 'scheduler' | 'node' | 'program' | 'replicas';
  /** The number of the chapter whose color this stage uses. */
  readonly phase: number;
  /** A yes-or-no question. "Yes" leads to the next stage, and "no" to the symptoms. */
  readonly question: string;
  readonly leads: readonly Symptom[];
}

export const symptomStages: readonly SymptomStage[] = [
  {
    name: 'laptop',
    phase: 1,
    question: 'Does kubectl get through?',
    leads: [
      { symptom: 'localhost:8080 was refused', command: 'config get-contexts', step: 2 },
      { symptom: 'x509: certificate …', command: 'config view --minify', step: 3 },
      { symptom: 'no matches for kind', command: 'api-resources', step: 4 },
      { symptom: 'Unauthorized', command: 'config view --minify', step: 5 },
    ],
  },
  {
    name: 'server',
    phase: 2,
    question: 'Is the Pod stored?',
    leads: [
      { symptom: 'User … cannot create', command: 'auth can-i --list', step: 6 },
      { symptom: 'The Pod … is invalid', command: 'explain pod.FIELD', step: 8 },
      { symptom: 'exceeded quota', command: 'describe quota', step: 9 },
      { symptom: 'request timed out', command: 'get --raw /readyz', step: 10 },
    ],
  },
  {
    name: 'scheduler',
    phase: 3,
    question: 'Does it get a good node?',
    leads: [
      { symptom: 'Pending, and no events', isDescribed: true, command: 'get pods -n kube-system', step: 12 },
      { symptom: 'FailedScheduling', command: 'describe pod NAME', step: 13 },
      { symptom: 'unbound immediate …', command: 'describe pvc NAME', step: 13 },
      { symptom: 'All Pods on one node', isDescribed: true, command: 'describe nodes', step: 14 },
    ],
  },
  {
    name: 'node',
    phase: 4,
    question: 'Is its container created?',
    leads: [
      { symptom: 'ContainerCreating', command: 'describe pod NAME', step: 16 },
      { symptom: 'FailedCreatePodSandBox', command: 'events --for pod/NAME', step: 18 },
      { symptom: 'ImagePullBackOff', command: 'describe pod NAME', step: 19 },
      { symptom: 'CreateContainerConfigError', command: 'describe pod NAME', step: 20 },
    ],
  },
  {
    name: 'program',
    phase: 5,
    question: 'Does it run and answer?',
    leads: [
      { symptom: 'OOMKilled', command: 'describe pod NAME', step: 21 },
      { symptom: 'CrashLoopBackOff', command: 'logs NAME --previous', step: 22 },
      { symptom: '0/1 Running', command: 'describe pod NAME', step: 23 },
      { symptom: 'Connection refused', command: 'get endpointslices', step: 24 },
    ],
  },
  {
    name: 'replicas',
    phase: 7,
    question: 'Can it be replaced?',
    leads: [
      { symptom: 'Terminating', command: 'get pod NAME -o yaml', step: 25 },
      { symptom: 'Deleted Pods come back', isDescribed: true, command: 'get replicasets', step: 26 },
      { symptom: 'ProgressDeadlineExceeded', command: 'get replicasets,pods', step: 27 },
      { symptom: 'NotReady', command: 'describe node NAME', step: 28 },
    ],
  },
];
