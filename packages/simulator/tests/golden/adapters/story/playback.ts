/** Replays a recording's commands and manual actions at their times, on a cluster like the recorded one. */
import { Cluster } from '#engine';
import type { NodeOptions } from '../../../../src/cluster/node-options.ts';
import { PAUSE_IMAGE } from '../../../../src/containerd/containerd.ts';
import type { CommandResult } from '../../../../src/kubectl/terminal/terminal.ts';
import { RandomStream } from '../../../../src/sim/random.ts';
import { performAction } from './actions.ts';
import { runRecordedCommand } from './commands.ts';
import { withEngineNames, withEngineValues } from './engine-names.ts';
import { delayAuthorizer, slowDown } from './machine.ts';
import {
  type Entry,
  endOf,
  entriesOf,
  type Json,
  type RecordedCommand,
  type Recording,
  requestsOf,
} from './recording.ts';

export interface Playback {
  /** The recording, with its times and generated Pod names adjusted to match `cluster`. */
  readonly recording: Recording;
  readonly cluster: Cluster;
  readonly results: readonly { readonly command: RecordedCommand; readonly result: CommandResult }[];
  /** What each `kubectl get -w` has printed. */
  readonly watched: ReadonlyMap<string, string>;
}

/**
 * The wait before the first command. A random extra wait varies the phase of the cluster's periodic loops.
 */
const LEAD_MS = 1_000;
const LEAD_SPREAD_MS = 10_000;
/** The period of the kubelet's garbage collection, whose phase only matters while containerd is stopped. */
const GARBAGE_ROUND_MS = 60_000;
/** The engine's kubectl takes about this long to send its first request. */
const USUAL_START_UP_MS = 70;
const START_UP_MS_MAX = 1_000;
/** Two commands only count as concurrent if they overlap this long, because recorded times are rounded. */
const OVERLAP_MS_MIN = 5;

/**
 * How fast the machine is. With `slow kubectl`, each command begins at a random time before its first recorded request.
 * With `recorded`, commands and containerd take as long as they did in the recording.
 */
export type Speed = 'usual' | 'slow kubectl' | 'recorded';

/** Replays the recording on a new cluster. Rejects if it has an action that the engine can't perform. */
export async function play(original: Recording, seed = 1, speed: Speed = 'usual'): Promise<Playback> {
  const recording = shiftTimes(
    original,
    LEAD_MS +
      (seed > 1
        ? new RandomStream(seed, 'lead').below(stopsRuntime(original) ? GARBAGE_ROUND_MS : LEAD_SPREAD_MS)
        : 0),
  );
  const cluster = new Cluster({
    seed,
    nodes: nodesOf(recording),
    images: { 'node-1': findPreloadedImages(recording) },
  });
  if (killsSingleProcesses(recording))
    await cluster.ssh('node-1', "sed -i 's/OOMKill: false/OOMKill: true/' /var/lib/kubelet/config.yaml");
  const slowness = new RandomStream(seed, 'slowness');
  if (speed === 'recorded') slowDown(cluster, recording, slowness);
  delayAuthorizer(cluster, recording);
  let isOver = false;
  const watches = [...new Set(recording.kubectlWatch?.map(({ command }) => command))].map(async (command) => {
    let printed = '';
    const watch = () =>
      cluster.kubectl(command, {
        terminal: {
          pace: async ({ stdout }) => {
            printed += stdout;
            return isOver ? 'interrupt' : 'go on';
          },
        },
      });
    await watch();
    // A watch ends when the API server stops. A second header shows when the recorder started it again.
    const headers = recording.kubectlWatch?.filter(
      (each) => each.command === command && /^NAME /.test(each.line),
    );
    for (const { at } of headers?.slice(1) ?? []) {
      if (isOver) break;
      await sleepUntil(cluster, at);
      await watch();
    }
    return [command, printed] as const;
  });
  const ended = Promise.allSettled(watches);
  const results: Promise<Playback['results'][number]>[] = [];
  const steps = recording.timeline.filter(({ kind }) => kind === 'command' || kind === 'action');
  try {
    for (const [index, entry] of steps.entries()) {
      await sleepUntil(cluster, entry.at + latenessMs(entry, recording, speed, slowness));
      if (entry.kind === 'action') {
        await performAction(cluster, String(entry['action']), withEngineNames(recording, recording, cluster));
        continue;
      }
      const command = withEngineValues(entry as RecordedCommand, recording, cluster);
      results.push(runRecordedCommand(cluster, command, recording).then((result) => ({ command, result })));
      // A command such as `logs -f` ran in another terminal if the next one began before its end.
      const overlap = command.at + (command.ms ?? 0) - (steps[index + 1]?.at ?? Number.POSITIVE_INFINITY);
      if (overlap < OVERLAP_MS_MIN) await results.at(-1);
    }
    await sleepUntil(cluster, endOf(recording));
    await Promise.all(results);
  } finally {
    isOver = true;
    await ended;
  }
  return {
    recording: withEngineNames(recording, recording, cluster),
    cluster,
    results: await Promise.all(results),
    watched: new Map(await Promise.all(watches)),
  };
}

const stopsRuntime = (recording: Recording): boolean =>
  entriesOf(recording, 'action').some(({ action }) =>
    /\b(containerd|runtime)\b(?![- ]shim)/.test(String(action)),
  );

/**
 * Whether an OOM kill on the recorded node only hit one process, as with cgroup v1 (no `memory.oom.group`).
 * The engine has cgroup v2, where that needs a kubelet setting.
 */
const killsSingleProcesses = (recording: Recording): boolean =>
  entriesOf(recording, 'cri-call').some(({ method, request }) => {
    const text = method === 'CreateContainer' ? JSON.stringify((request as Json)['config']) : '';
    return text.includes('memoryLimitInBytes') && !text.includes('memory.oom.group');
  });

/** Returns how long to delay a command past its recorded start, to mimic kubectl's startup time. */
function latenessMs({ at, ms = 0 }: Entry, recording: Recording, speed: Speed, random: RandomStream): number {
  if (speed === 'usual') return 0;
  const first = requestsOf(recording).find(
    (request) => request.at >= at && request.user === 'kubernetes-admin',
  );
  const startUpMs = Math.min(Number(ms), (first?.at ?? Number.POSITIVE_INFINITY) - at);
  if (speed === 'recorded' && startUpMs < Number(ms))
    return Math.max(0, startUpMs - random.below(2 * USUAL_START_UP_MS));
  return random.below(Math.floor(Math.min(startUpMs, START_UP_MS_MAX)) + 1);
}

const shiftTimes = (recording: Recording, ms: number): Recording => ({
  ...recording,
  durationMs: recording.durationMs + ms,
  // Drop the lines that a watch printed after the recording's end.
  kubectlWatch: (recording.kubectlWatch ?? []).filter(({ at }) => at <= endOf(recording)),
  timeline: recording.timeline.map((entry) => ({ ...entry, at: entry.at + ms })),
});

async function sleepUntil(cluster: Cluster, atMs: number): Promise<void> {
  const left = Math.round(atMs * 1_000) - cluster.now;
  if (left > 0) await cluster.sleep(`${left}us`);
}

/** The nodes of most recordings: one real node, and a control plane that's only a tainted Node object. */
const defaultNodes: readonly NodeOptions[] = [
  {
    name: 'control-plane',
    cpu: '2',
    memory: '4Gi',
    taints: [{ effect: 'NoSchedule', key: 'node-role.kubernetes.io/control-plane' }],
  },
  {
    name: 'node-1',
    cpu: '2',
    memory: '24581684Ki',
    resources: { 'ephemeral-storage': '243497856212', 'hugepages-1Gi': '0', 'hugepages-2Mi': '0' },
  },
];

function nodesOf({ setup }: Recording): readonly NodeOptions[] {
  return setup?.nodes?.map(nodeOptionsOf) ?? defaultNodes;
}

function nodeOptionsOf(node: Json): NodeOptions {
  const { metadata, spec, status } = node as unknown as {
    metadata: { name: string; labels?: Record<string, string> };
    spec: { taints?: NodeOptions['taints'] };
    status: { allocatable: Record<string, string> };
  };
  const { cpu = '0', memory = '0', pods = '110', ...resources } = status.allocatable;
  return {
    name: metadata.name,
    cpu,
    memory,
    pods,
    resources,
    ...(metadata.labels && { labels: metadata.labels }),
    ...(spec.taints && { taints: spec.taints }),
  };
}

/** Infers the images that the node already had: those that were requested and found without a download. */
function findPreloadedImages(recording: Recording): string[] {
  const fetched = entriesOf(recording, 'registry-request').flatMap(
    ({ url }) => /\/v2\/(?:library\/)?([^?]+)\/blobs\//.exec(String(url))?.[1] ?? [],
  );
  const asked = entriesOf(recording, 'cri-call').flatMap(({ method, request, response }) => {
    const image = (request as { image?: { image?: string } } | undefined)?.image?.image;
    if (image === undefined || (method !== 'PullImage' && method !== 'ImageStatus')) return [];
    const found = method === 'PullImage' ? response : (response as { image?: unknown } | null)?.image;
    return [{ image, found: Boolean(found) }];
  });
  const missing = new Set(asked.filter(({ found }) => !found).map(({ image }) => image));
  return [...new Set([...asked.map(({ image }) => image), PAUSE_IMAGE])].filter(
    (image) => !missing.has(image) && !fetched.includes(image.split('/').at(-1)?.split(':')[0] ?? ''),
  );
}
