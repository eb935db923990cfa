/** Draws a step's close-up during the build, from the run of the picture's program. It also makes the page's other scenes. */

import { join } from 'node:path';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { bookRunName } from '../../browser/base/words/run-words.ts';
import { createClock } from '../../browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { Controls, Frame } from '../../browser/pictures/close-ups/frame.tsx';
import { type Scene, sceneOf, stopsOf } from '../../browser/pictures/close-ups/scene.ts';
import { withSettings } from '../../browser/pictures/close-ups/settings.ts';
import { type EmbedVersion, programOfFragment } from '../../browser/pictures/close-ups/share/embed-link.ts';
import { version2 } from '../../browser/pictures/close-ups/share/version-2.ts';
import { StillPicture } from '../../browser/pictures/close-ups/stage.tsx';
import { StepTop } from '../../browser/pictures/close-ups/step-top.tsx';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import { runAtBuild } from '../prerender/prerender.ts';
import { fileOfCell, readCardText } from './card-files.ts';
import { drawn } from './drawn.ts';
import { embedded } from './embedded.ts';
import type { BookStep } from './steps.ts';
import { whatIfsIn } from './what-ifs.ts';

const FOLDER = '../../browser/pictures/close-ups';
const closeUps = import.meta.glob<CloseUp>('../../browser/pictures/close-ups/{steps,version-1}/*.tsx', {
  import: 'closeUp',
});

export interface StillCloseUp {
  /** As HTML: the whole frame at its first stop, and the drawing and caption of its last. */
  readonly start: string;
  readonly ending: string;
  readonly runName: string;
  readonly scene: Scene;
  readonly ground: CloseUp['ground'];
  /** The picture's program: its file below content/cells, and its text. */
  readonly file: string;
  readonly program: string;
  readonly workbenchProgram?: string | undefined;
}

/** A step that was added later has no embeds of the older versions. */
export const embedVersionsOf = (step: string): EmbedVersion[] => (step in version2 ? [1, 2, 3] : [3]);

/** @param embed undefined for the step's own page */
export async function stillCloseUp(step: string, embed?: EmbedVersion): Promise<StillCloseUp> {
  const own = await closeUpOf(step, embed);
  const { closeUp, program, workbenchProgram } =
    embed && embed > 1 ? await embedded(step) : { closeUp: own, program: readCardText(own.program) };
  const file = join('content/cells', fileOfCell(closeUp.program));
  const text = embed === 2 ? programOfFragment('', program, 2, closeUp.settings, version2[step]) : program;
  const { trace, untraced } = await runAtBuild(file, { text });
  const scene = sceneOf(closeUp, { events: trace, untraced });
  if (scene.facts === undefined)
    throw new Error(
      `${file} doesn't reach its step. ${scene.stopped ?? `Its subject has to match one of: ${scene.subjects.join(', ')}`}`,
    );
  const clock = createClock(stopsOf(closeUp, scene));
  const ending = renderToString(h(StillPicture, { closeUp, scene, clock }));
  clock.load(clock.stops.value, 0);
  const runName = bookRunName(closeUp);
  const top = embed
    ? undefined
    : h(StepTop, { name: { words: runName, of: 'book' }, scene, program: closeUp.program });
  const start = renderToString(h(Frame, { closeUp, scene, clock, top, original: text, program: text }));
  return {
    start,
    ending,
    runName,
    scene,
    ground: closeUp.ground,
    file: closeUp.program,
    program,
    workbenchProgram,
  };
}

/** The controls that a step's card has in a narrow window, as HTML. */
export async function stillControls(step: string): Promise<string> {
  const closeUp = await closeUpOf(step);
  return drawn(Controls, { closeUp, program: readCardText(closeUp.program) });
}

export async function closeUpOf(step: string, embed?: EmbedVersion): Promise<CloseUp> {
  const closeUp = await closeUps[`${FOLDER}/${embed === 1 ? 'version-1' : 'steps'}/${step}.tsx`]?.();
  if (!closeUp) throw new Error(`There's no close-up in src/browser/pictures/close-ups/steps/${step}.tsx`);
  return closeUp;
}

/** Runs each of a step's what-ifs, so that pressing one needs no program. */
export async function builtWhatIfs({ name, text }: BookStep): Promise<BuiltWhatIf[]> {
  const closeUp = await closeUpOf(name);
  const program = readCardText(closeUp.program);
  return Promise.all(
    whatIfsIn(text).map(async (whatIf) => {
      const { trace, untraced } = await runAtBuild(join('content/cells', closeUp.program), {
        text: withSettings(program, whatIf.set, closeUp.settings),
      });
      return { ...whatIf, scene: sceneOf(closeUp, { events: trace, untraced }) };
    }),
  );
}
