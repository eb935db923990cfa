/** Draws intranet in the close-up of the step that a puzzle is about. Each stop of that picture is a whole run. */

import type { Micros } from '@one-pod/simulator/sim/time.ts';
import {
  describeCertificates,
  describeWritableFiles,
  findMainContainer,
} from '../../../explain/first-day/describe-repair.ts';
import { type Fault, faults, findReason, INTRANET } from '../../../explain/first-day/faults.ts';
import { readProgress } from '../../../explain/first-day/progress.ts';
import { readPodLife } from '../../../explain/questions/pod-life.ts';
import { endOfSetup, ofKind, type Run } from '../../../explain/questions/run.ts';
import { type StepName, stepNumber } from '../../../explain/step-number.ts';
import { load } from '../../base/loading/load.ts';
import type { CloseUp } from '../close-ups/close-up.ts';
import { buildFocusedScene, buildStepScene } from '../close-ups/focused-scene.ts';
import { loadCloseUp } from '../close-ups/load-close-up.ts';
import { type Scene, stopsOf } from '../close-ups/scene.ts';

export interface PuzzleStop {
  readonly name: string;
  readonly step: StepName;
  readonly closeUp: CloseUp;
  readonly scene: Scene;
  /** The close-up's own stop that shows the fault, or the run getting through. */
  readonly time: number;
  /** Replaces the close-up's caption, if that one doesn't name the repair. Backticks mark code. */
  readonly caption: string | undefined;
  /** Whether the run had the book's files instead of the reader's. */
  readonly isBooks?: boolean;
}

const repairCaptions: Partial<Record<StepName, typeof describeCertificates>> = {
  'sync-pod': describeCertificates,
  pleg: describeWritableFiles,
};

/**
 * Draws one run for the puzzle at `index`.
 * @param name the stop's name, unless the puzzle's fault has stopped the run
 */
export async function buildPuzzleStop(index: number, whole: Run, name: string): Promise<PuzzleStop> {
  // The pictures' times count from the reader's command, as the replay's clock does.
  const start = whole.events[endOfSetup(whole)]?.at ?? 0;
  const run = {
    ...whole,
    events: whole.events.map((event) => ({ ...event, at: (event.at - start) as Micros })),
  };
  const [fault, reason] = [faults[index] as Fault, findReason(index, run)];
  const step = reason?.step ?? fault.step;
  const closeUp = (await load('the picture', () => loadCloseUp(step))) as CloseUp;
  const position = findAnswer(step, run);
  const pod = readPodLife(run, INTRANET).last;
  const container = pod && stepNumber(step) >= stepNumber('image-pull') ? findMainContainer(pod) : undefined;
  const scene = position
    ? buildFocusedScene(closeUp, run, INTRANET, { position })
    : buildStepScene(step, closeUp, run, INTRANET, container?.name);
  const stops = stopsOf(closeUp, scene);
  const time = stops.findLastIndex(
    (stop) => !stop.isMissed && stop.name === (reason?.stop ?? fault.stop ?? stop.name),
  );
  const caption = pod && readProgress(run).passed > index ? repairCaptions[step]?.(pod, run) : undefined;
  return { name: reason?.name ?? name, step, closeUp, scene, time, caption };
}

/** The first two pictures draw a command and a request. They end at their answer, before a later fault shows. */
function findAnswer(step: StepName, run: Run): number | undefined {
  const events = run.events.slice(endOfSetup(run));
  const end = ofKind(events, 'command.finished')[0];
  if (step === 'kubeconfig') return (ofKind(events, 'connection.opened')[0] ?? end)?.id;
  if (step !== 'authorization') return undefined;
  const post = ofKind(events, 'request.sent').find(
    ({ actor, data }) => actor === 'kubectl' && data.method === 'POST' && /\/pods\b/.test(data.path),
  );
  return (ofKind(events, 'request.authorized').find(({ data }) => data.request === post?.data.request) ?? end)
    ?.id;
}

/** Draws the book's way through a puzzle, given its runs (see `bookTextsOf`): each reason, and then the repair. */
export async function buildBookStops(index: number, runs: readonly Run[]): Promise<PuzzleStop[]> {
  const stuck = runs.filter((run) => readProgress(run).passed === index);
  const drawn = [...stuck, ...runs.slice(-1)].map((run) => buildPuzzleStop(index, run, 'Repaired'));
  return (await Promise.all(drawn)).map((stop) => ({ ...stop, isBooks: true }));
}
