/**
 * Reads how long each part of `kubectl run` takes on a real cluster. There are three kinds of runs, each
 * recorded 20 times.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The median and the 90th percentile, in milliseconds. */
export interface Percentiles {
  readonly p50: number;
  readonly p90: number;
}

export interface TimedPart {
  readonly words: string;
  /** The book's phase, 1 to 5. Parts that overlap with another part have none. */
  readonly phase?: number;
  /** The first of the steps that it covers. */
  readonly step: number;
  /** Whether the time is spent idle, waiting for the next poll. */
  readonly waits?: true;
  /** Whether the time is already included in the previous part. */
  readonly within?: true;
  /** The times for each of `kindsOfRuns`. An entry is undefined if that kind of run skips this part. */
  readonly times: readonly (Percentiles | undefined)[];
}

export const kindsOfRuns = [
  { mode: 'cached', words: 'Image already on the node, registry checked anyway' },
  { mode: 'uncached', words: 'Image downloaded' },
  { mode: 'if-not-present', words: 'Image already on the node, registry not checked' },
] as const;

const parts: Readonly<Record<string, Omit<TimedPart, 'times'>>> = {
  'kubectl: start to POST received': {
    words: 'kubectl starts, builds the Pod and connects',
    phase: 1,
    step: 1,
  },
  'API server: POST (admission, etcd, response)': {
    words: 'The API server checks the request, stores the Pod and answers',
    phase: 2,
    step: 5,
  },
  'kubectl: response to exit': {
    words: 'Meanwhile, kubectl prints “created” and exits',
    step: 11,
  },
  'scheduler: POST done to binding received': {
    words: 'The scheduler learns about the Pod and picks a node',
    phase: 3,
    step: 12,
  },
  'API server: binding': { words: 'The API server stores the scheduler’s choice', phase: 3, step: 15 },
  'kubelet: binding done to SyncLoop ADD': { words: 'The kubelet learns about the Pod', phase: 4, step: 16 },
  'kubelet: ADD to token request (volume manager)': {
    words: 'The kubelet notices the new volume',
    phase: 4,
    waits: true,
    step: 16,
  },
  'kubelet: token request to RunPodSandbox (mount, wait for volumes)': {
    words: 'The kubelet mounts the token, and notices that the volume is mounted',
    phase: 4,
    waits: true,
    step: 16,
  },
  'containerd: RunPodSandbox': { words: 'The sandbox', phase: 4, step: 17 },
  '  of it CNI': { words: 'the network (included above)', step: 18, within: true },
  'containerd: PullImage': { words: 'The image', phase: 4, step: 19 },
  'containerd: CreateContainer': { words: 'CreateContainer', phase: 4, step: 20 },
  'containerd: StartContainer': { words: 'StartContainer', phase: 5, step: 21 },
  'kubelet: started to status patch received': {
    words: 'The kubelet notices that nginx is running, and reports it',
    phase: 5,
    step: 22,
  },
  'API server: status patch': { words: 'The status is stored', phase: 5, step: 23 },
};

const totalName = 'total: kubectl start to Running seen by a watcher';
const unusedTotalName = 'total: POST received to Running stored';

type Recorded = {
  readonly results: Readonly<
    Record<string, { readonly phases: Readonly<Record<string, Percentiles | null>> }>
  >;
};

/**
 * Returns the times of all parts in order, and the totals. Throws if the recording has a part that `parts`
 * lacks.
 */
export function readTimings(): {
  readonly parts: readonly TimedPart[];
  readonly whole: readonly Percentiles[];
} {
  const file = 'packages/simulator/tests/golden/recordings/story/timings.json';
  const { results } = JSON.parse(readFileSync(join(process.cwd(), file), 'utf8')) as Recorded;
  const timesOf = (name: string): (Percentiles | undefined)[] =>
    kindsOfRuns.map(({ mode }) => results[mode]?.phases[name] ?? undefined);
  const names = new Set(Object.values(results).flatMap(({ phases }) => Object.keys(phases)));
  for (const name of names)
    if (!(name in parts) && name !== totalName && name !== unusedTotalName)
      throw new Error(
        `${file} has the phase '${name}': say in src/generator/content/evidence/timings.ts what it is`,
      );
  return {
    parts: Object.entries(parts).map(([name, part]) => ({ ...part, times: timesOf(name) })),
    whole: timesOf(totalName).flatMap((times) => times ?? []),
  };
}
