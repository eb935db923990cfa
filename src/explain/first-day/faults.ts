/** How each puzzle's fault shows in a run, and what the day's replay remembers about it. */

import { endOfSetup, ofKind, type Run } from '../questions/run.ts';
import type { StepName } from '../step-number.ts';

/** One of the reasons for which a puzzle's fault can stop intranet. */
export interface Reason {
  /** The name of the picture's stop. */
  readonly name: string;
  /** Matches what the cluster says about it. */
  readonly pattern: RegExp;
  /** The step that can draw it, if the fault's own can't. */
  readonly step?: StepName;
  /** The stop at which the picture rests, instead of the fault's. */
  readonly stop?: string;
}

export interface Fault {
  /** The step whose picture draws the fault, and its repair. */
  readonly step: StepName;
  /** The stop at which that picture rests, if its later stops are about later puzzles. */
  readonly stop?: string;
  /** The first one that matches counts. */
  readonly reasons: readonly Reason[];
  /** Has to be true for every reader, so it says nothing about the repair. Backticks mark code. */
  readonly memory: string;
}

export const INTRANET = 'web/intranet';

/** In the order of the puzzles. */
export const faults: readonly Fault[] = [
  {
    step: 'kubeconfig',
    reasons: [{ name: 'Wrong CA', pattern: /unknown authority/ }],
    memory: 'At nine, kubectl hung up here, because it checked the server with an old CA.',
  },
  {
    step: 'authorization',
    reasons: [
      { name: 'In default', pattern: /cannot create .* namespace "default"/ },
      { name: 'In intranet', pattern: /cannot create .* namespace "intranet"/ },
      { name: 'Another team’s', pattern: /cannot create .* namespace "(?:data|shop)"/ },
    ],
    memory: 'At ten, the API server refused you here, because your role doesn’t count in `default`.',
  },
  {
    step: 'validating-admission',
    reasons: [
      { name: 'Rule 1', pattern: /breaks rule 1/ },
      { name: 'Rule 2', pattern: /breaks rule 2/ },
    ],
    memory: 'At eleven, a policy turned intranet away here, because it could have run as root.',
  },
  {
    step: 'filter',
    reasons: [
      { name: 'CPU', pattern: /Insufficient cpu/ },
      { name: 'Memory', pattern: /Insufficient memory/ },
      { name: 'Selector', pattern: /affinity\/selector/ },
    ],
    memory: 'Just before noon, intranet waited here, because the wiki’s Pod fit on no node.',
  },
  {
    step: 'sync-pod',
    stop: 'Volumes',
    reasons: [
      { name: 'Sandbox', pattern: /Failed to create pod sandbox/, stop: 'Sandbox' },
      { name: 'Volume', pattern: /configmap ".*" not found/ },
    ],
    memory: 'After lunch, the kubelet waited here for a ConfigMap that had been renamed.',
  },
  {
    step: 'image-pull',
    reasons: [
      { name: 'Old login', pattern: /401 Unauthorized/ },
      { name: 'No login', pattern: /no basic auth credentials/ },
    ],
    memory: 'At three, the registry refused the pull here, because it got no password.',
  },
  {
    step: 'pleg',
    reasons: [
      { name: 'Root', pattern: /will run as root/, step: 'create-container' },
      { name: '/var/cache', pattern: /"\/var\/cache.*(?:denied|Read-only)/ },
      { name: '/run', pattern: /\/run\/.*(?:denied|Read-only)/ },
    ],
    memory:
      'At half past four, intranet was stuck here, because without root, nginx couldn’t write its files.',
  },
];

/** Returns the reason for which the fault of the puzzle at `index` has stopped a run, if it's one that we know. */
export function findReason(index: number, run: Run): Reason | undefined {
  const events = run.events.slice(endOfSetup(run));
  const complaints = [
    ofKind(events, 'command.finished')[0]?.data.stderr,
    ...ofKind(events, 'etcd.put').map(({ data }) => (data.value as { message?: string }).message),
    ...ofKind(events, 'container.state').map(({ data }) => data.lastLine),
  ].join('\n');
  return faults[index]?.reasons.find(({ pattern }) => pattern.test(complaints));
}
