/**
 * Runs a step's program and renders its close-up at build time. Also precomputes the scenes of its `<WhatIf>`
 * buttons.
 */

import { join } from 'node:path';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { bookRunName } from '../../browser/base/words/run-names.ts';
import { createClock } from '../../browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { Controls, Frame } from '../../browser/pictures/close-ups/frame.tsx';
import { readPodMoments } from '../../browser/pictures/close-ups/pod-moments.ts';
import { buildScene, type Scene, stopsOf } from '../../browser/pictures/close-ups/scene.ts';
import { withSettings } from '../../browser/pictures/close-ups/settings.ts';
import { StillPicture } from '../../browser/pictures/close-ups/stage.tsx';
import { StepTop } from '../../browser/pictures/close-ups/step-top.tsx';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import type { Run } from '../../explain/questions/run.ts';
import { type BookStep, bookSteps } from '../content/steps.ts';
import { invitedSettingsIn, whatIfsIn } from '../content/what-ifs.ts';
import { readCardText } from '../programs/card-files.ts';
import { loadEmbedContent } from '../programs/embedded.ts';
import { runAtBuild } from '../programs/prerender.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { renderHtml } from './render-html.ts';

const FOLDER = '../../browser/pictures/close-ups';
const closeUps = import.meta.glob<CloseUp>('../../browser/pictures/close-ups/steps/*.tsx', {
  import: 'closeUp',
});

export interface StillCloseUp {
  /** The HTML of the whole close-up at the stop where it opens. `opening` is that stop's index. */
  readonly start: string;
  readonly opening: number;
  /** The HTML of the drawing and caption at the last stop. */
  readonly ending: string;
  readonly runName: string;
  readonly scene: Scene;
  readonly ground: CloseUp['ground'];
  /** The program's path, relative to content/cells. `program` is its text. */
  readonly file: string;
  readonly program: string;
  readonly workbenchProgram?: string | undefined;
}

/** Renders a step's close-up for the step's page, or for its embed. */
export const prerenderCloseUp = cacheUntilFilesChange(renderCloseUp);

async function renderCloseUp(step: string, target: 'page' | 'embed' = 'page'): Promise<StillCloseUp> {
  const isEmbed = target === 'embed';
  const stepCloseUp = await closeUpOf(step);
  const { closeUp, program, workbenchProgram } = isEmbed
    ? await loadEmbedContent(step)
    : { closeUp: stepCloseUp, program: readCardText(stepCloseUp.program) };
  const file = join('content/cells', closeUp.program);
  const { trace, untraced } = await runAtBuild(file, { text: program });
  const scene = (isEmbed ? buildScene : buildSceneWithMoments)(closeUp, { events: trace, untraced });
  if (scene.facts === undefined) throw new Error(`${file} doesn't reach its step. ${scene.stopped}`);
  const clock = createClock(stopsOf(closeUp, scene));
  const ending = renderToString(h(StillPicture, { closeUp, scene, clock }));
  const { openingStop, text } = (!isEmbed && bookSteps().find(({ name }) => name === step)) || {};
  const opening = clock.stops.value.findIndex(({ name }) => name === (openingStop ?? name));
  if (opening < 0) throw new Error(`content/steps/${step}.mdx: the picture has no stop ${openingStop}`);
  clock.load(clock.stops.value, opening);
  const runName = bookRunName(closeUp);
  const top = isEmbed
    ? undefined
    : h(StepTop, { name: { text: runName, of: 'book' }, scene, program: closeUp.program });
  // A step opens with only the controls that its introduction invites the reader to.
  const invited = invitedSettingsIn(text?.split(/^(?:<Cue |<WhatIf |## )/m)[0] ?? '');
  const upcoming = isEmbed ? [] : Object.keys(closeUp.settings).filter((name) => !invited.includes(name));
  const start = renderToString(
    h(Frame, { closeUp, scene, clock, top, original: program, program, upcoming }),
  );
  return {
    start,
    opening,
    ending,
    runName,
    scene,
    ground: closeUp.ground,
    file: closeUp.program,
    program,
    workbenchProgram,
  };
}

function buildSceneWithMoments(closeUp: CloseUp, run: Run): Scene {
  const scene = buildScene(closeUp, run);
  return { ...scene, moments: readPodMoments(closeUp, scene, run) };
}

/** Renders the controls that a step's card shows in a narrow window. */
export async function prerenderControls(step: string): Promise<string> {
  const closeUp = await closeUpOf(step);
  return renderHtml(Controls, { closeUp, program: readCardText(closeUp.program) });
}

export async function closeUpOf(step: string): Promise<CloseUp> {
  const closeUp = await closeUps[`${FOLDER}/steps/${step}.tsx`]?.();
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/steps/${step}.tsx`);
  return closeUp;
}

/**
 * Runs each of a step's what-ifs at build time, so that the browser can show them without running a program.
 */
export async function prerenderWhatIfs({ name, text }: BookStep): Promise<BuiltWhatIf[]> {
  const closeUp = await closeUpOf(name);
  const program = readCardText(closeUp.program);
  return Promise.all(
    whatIfsIn(text).map(async (whatIf) => {
      const { trace, untraced } = await runAtBuild(join('content/cells', closeUp.program), {
        text: withSettings(program, whatIf.set, closeUp.settings),
      });
      return { ...whatIf, scene: buildSceneWithMoments(closeUp, { events: trace, untraced }) };
    }),
  );
}
