/** Turns the reader's final run into the story's animation, with a pause at each place where intranet was stuck. */

import type { Pod } from '#engine';
import { findMainContainer } from '../../../explain/first-day/describe-repair.ts';
import { faults } from '../../../explain/first-day/faults.ts';
import type { Workload } from '../../../explain/manifest/workloads.ts';
import { endOfSetup, ofKind, type Run } from '../../../explain/questions/run.ts';
import { builtObjects, type CreateAttempt, readAttempts } from '../../../explain/story/read/documents.ts';
import { readFamily } from '../../../explain/story/read/family.ts';
import { RunIndex, type StoredObject } from '../../../explain/story/read/run.ts';
import { readStory } from '../../../explain/story/read/whole-story.ts';
import type { Story, StoryContainer } from '../../../explain/story/story.ts';
import { mix } from '../clock/motion.ts';
import { GATES } from '../world/layout.ts';
import { originalAt } from '../world/story/control-plane.ts';
import { buildScript, type StoryScript } from '../world/story/frame.ts';
import { instantOf } from '../world/story/timeline.ts';
import { STOPPING_DISTANCE } from '../world/traffic.ts';
import { buildPuzzleStop, type PuzzleStop } from './puzzle-stops.ts';

/**
 * Each puzzle's place in the story: a scene, and the beat after which it pauses, unless that's the last. In the API
 * server, it pauses in front of one of the `GATES` instead.
 */
const PLACES: readonly (readonly [scene: string, beatOrGate?: string | number])[] = [
  ['send'],
  ['check', 1],
  ['check', 4],
  ['schedule', 'filter'],
  ['sandbox', 'mount'],
  ['image'],
  ['process'],
];

export interface ReplayScript {
  readonly story: StoryScript;
  /** Each puzzle's picture of this run, and its place in the story, in seconds of playback. */
  readonly pauses: readonly { readonly stop: PuzzleStop; readonly seconds: number }[];
}

/** @param run a run that passes all puzzles */
export async function buildReplayScript(run: Run): Promise<ReplayScript> {
  const story = buildScript(readIntranetStory(run));
  const pauses = faults.map(async (_, index) => {
    const [scene, key] = PLACES[index] ?? [];
    const beats = story.timeline.filter((beat) => beat.scene === scene);
    const { end = 0 } = beats.find((beat) => beat.key === key) ?? beats.at(-1) ?? {};
    const seconds = typeof key === 'number' ? findArrival(story, key) : end;
    return { stop: await buildPuzzleStop(index, run, ''), seconds };
  });
  return { story, pauses: await Promise.all(pauses) };
}

/** Returns when the Pod reaches the place where a gate would stop it, in seconds of playback. */
function findArrival(story: StoryScript, gate: number): number {
  const beats = story.timeline.filter(({ scene }) => scene === 'check');
  const place = (GATES[gate] ?? 0) - STOPPING_DISTANCE;
  let time = 0;
  while (time < beats.length && originalAt(story, instantOf(story.timeline, 'check', time)) < place)
    time += 0.002;
  const index = Math.floor(time);
  return mix(beats[index - 1]?.end ?? beats[0]?.sceneStart ?? 0, beats[index]?.end ?? 0, time - index);
}

function readIntranetStory(trace: Run): Story {
  const events = trace.events.slice(endOfSetup(trace));
  const [[started], [finished]] = [ofKind(events, 'command.started'), ofKind(events, 'command.finished')];
  const run = new RunIndex(trace);
  run.markCommandStart(started?.at ?? 0);
  for (const event of events) run.add(event);
  const attempts = readAttempts(run, builtObjects(run), '');
  const followed = attempts.find(({ kind, name }) => kind === 'Pod' && name === 'intranet') as CreateAttempt;
  const family = readFamily(run, followed.stored as StoredObject<Workload>);
  const printed = { text: finished?.data.stdout.trimEnd() ?? '', exitCode: 0, at: run.timeOf(finished) ?? 0 };
  const story = readStory(
    { run, attempts, followed, family, podSent: undefined, service: undefined, request: undefined },
    { command: started?.data.line ?? '', printed, notes: [], table: '' },
  );
  // The map follows the first container after the init containers, which mustn't be a helper.
  const main = findMainContainer(followed.stored?.last as Pod)?.name;
  const rankOf = ({ name, role }: StoryContainer): number => (role !== 'main' ? 0 : name === main ? 1 : 2);
  const pods = story.pods.map((pod) => ({
    ...pod,
    containers: pod.containers.toSorted((a, b) => rankOf(a) - rankOf(b)),
  }));
  return { ...story, pods, etcd: [{ name: 'etcd' }] };
}
