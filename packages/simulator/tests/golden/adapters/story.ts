/**
 * Compares the engine with recorded timelines of a whole cluster (recordings/story). It replays the commands
 * at their recorded times. Each aspect of the run, such as API writes or CRI calls, is a separate case,
 * unless the recording lacks that data. If the engine can't replay a recording, all its cases fail.
 */
import type { Adapter, Comparison } from '../adapter.ts';
import { firstDifference } from '../difference.ts';
import {
  compareApiWriteOrder,
  compareApiWrites,
  compareEtcdWrites,
  compareEvents,
  comparePodStates,
  compareStatusPatches,
  compareWatchEvents,
  statusPatchesOf,
} from './story/api-cases.ts';
import { compareCommands, compareWatchLines } from './story/kubectl-cases.ts';
import {
  compareCniCalls,
  compareCriCalls,
  compareKubeletUpdates,
  comparePlegEvents,
  compareRegistryRequests,
  compareRuncCalls,
} from './story/node-cases.ts';
import { type Playback, play, type Speed } from './story/playback.ts';
import {
  commandsOf,
  entriesOf,
  isRecording,
  type Recording,
  withoutReadBackLimits,
} from './story/recording.ts';
import { compareBindings, compareScores, findSchedulerLogs } from './story/scheduler-cases.ts';

type Aspect = (played: Playback) => Comparison;

/**
 * How many seeds to try. A real kubelet waits for random times, so a recording is one of many possible runs.
 * One of the seeds must reproduce it in every aspect.
 */
const SEEDS = 300;

const speedOf = (seed: number): Speed =>
  seed % 2 === 0 ? 'recorded' : seed > 200 ? 'slow kubectl' : 'usual';

export const story: Adapter = {
  set: 'story',
  reads: isRecording,
  *cases(content) {
    const recording = withoutReadBackLimits(content as Recording);
    const aspects = aspectsOf(recording);
    let closest: Promise<ClosestRun> | undefined;
    for (const [name, compare] of Object.entries(aspects))
      yield {
        topic: recording.name,
        name,
        async compare() {
          closest ??= findClosestRun(recording, Object.values(aspects));
          const { played, seeds } = await closest;
          return { ...compare(played), seeds };
        },
      };
  },
};

function aspectsOf(recording: Recording): Record<string, Aspect> {
  const has = (kind: string): boolean => entriesOf(recording, kind).length > 0;
  const isOneChange = !has('action') && !commandsOf(recording).slice(1).some(isChange);
  // We compare the kubelet's watch with the recorder's, which only works if it was never interrupted.
  const losesWatch = entriesOf(recording, 'action').some(({ action }) =>
    /kubelet|apiserver|node/.test(String(action)),
  );
  return {
    commands: compareCommands,
    ...(recording.kubectlWatch?.length && { 'watch-lines': compareWatchLines }),
    'api-writes': compareApiWrites,
    ...(isOneChange && { 'api-write-order': compareApiWriteOrder }),
    'pod-states': comparePodStates,
    ...(!losesWatch && { 'watch-events': compareWatchEvents }),
    ...(statusPatchesOf(recording).length > 0 && { 'status-patches': compareStatusPatches }),
    events: compareEvents,
    'etcd-writes': compareEtcdWrites,
    ...(has('cri-call') && {
      'cri-calls': compareCriCalls,
      'cni-calls': compareCniCalls,
      'runc-calls': compareRuncCalls,
      'kubelet-updates': compareKubeletUpdates,
      'pleg-events': comparePlegEvents,
    }),
    ...(has('registry-request') && { 'registry-requests': compareRegistryRequests }),
    ...(findSchedulerLogs(recording, 'Successfully bound pod to node').length > 0 && {
      bindings: compareBindings,
    }),
    ...(findSchedulerLogs(recording, 'Plugin scored node for pod').length > 0 && { scores: compareScores }),
  };
}

interface ClosestRun {
  readonly played: Playback;
  readonly seeds: NonNullable<Comparison['seeds']>;
}

async function findClosestRun(recording: Recording, aspects: readonly Aspect[]): Promise<ClosestRun> {
  const playAndCompare = async (seed: number) => {
    const played = await play(recording, seed, speedOf(seed));
    const differing = aspects
      .map((compare) => compare(played))
      .filter(({ expected, actual }) => firstDifference(expected, actual));
    return { played, differences: differing.length };
  };
  let tried = 1;
  let best = await playAndCompare(tried);
  while (tried < SEEDS && best.differences > 0) {
    const next = await playAndCompare(++tried);
    if (next.differences < best.differences) best = next;
  }
  return { played: best.played, seeds: { tried, matched: best.differences === 0 } };
}

/** Whether a kubectl command may change the cluster, judging by its verb. */
const isChange = ({ argv }: { argv: readonly string[] }): boolean =>
  !['get', 'describe', 'logs'].includes(argv[1] ?? '');
