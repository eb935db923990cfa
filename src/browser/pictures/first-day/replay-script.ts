/** Turns the reader's final run into the story's animation, with a pause at each place where intranet was stuck. */

import { faults } from '../../../explain/first-day/faults.ts';
import type { Workload } from '../../../explain/manifest/workloads.ts';
import { endOfSetup, ofKind, type Run } from '../../../explain/questions/run.ts';
import { builtObjects, type CreateAttempt, readAttempts } from '../../../explain/story/read/documents.ts';
import { readFamily } from '../../../explain/story/read/family.ts';
import { RunIndex, type StoredObject } from '../../../explain/story/read/run.ts';
import { readStory } from '../../../explain/story/read/whole-story.ts';
import type { Story } from '../../../explain/story/story.ts';
import { buildScript, type StoryScript } from '../world/story/frame.ts';
import { buildPuzzleStop, type PuzzleStop } from './puzzle-stops.ts';

/** Each puzzle's place in the story: a scene, and the beat after which it pauses, unless that's the last. */
const PLACES: readonly (readonly [scene: string, beat?: string])[] = [
  ['send'],
  ['check', 'enter'],
  ['check'],
  ['schedule', 'filter'],
  ['sandbox', 'tray'],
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
    return { stop: await buildPuzzleStop(index, run, ''), seconds: end };
  });
  return { story, pauses: await Promise.all(pauses) };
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
  return { ...story, etcd: [{ name: 'etcd' }] };
}
