/** Tests how `StepPictureController` keeps a step's picture in sync with the current slide. */
import { expect, test } from 'vitest';
import { readSettings } from '../../../src/browser/pictures/close-ups/settings.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';
import { slidePartsOf } from '../../../src/generator/content/workshop/slide-parts.ts';
import {
  closeUpOf,
  prerenderCloseUp,
  prerenderWhatIfs,
} from '../../../src/generator/stills/still-close-up.ts';
import type { AgendaRow } from '../../../src/workshop/agenda/agenda.ts';
import { buildSlides } from '../../../src/workshop/agenda/slides.ts';
import {
  StepPictureController,
  type StepSlideContent,
} from '../../../src/workshop/slides/step-picture-controller.ts';
import { nodeStore } from '../../browser/state/run/node-sandbox.ts';

async function createController(id: string) {
  const text = bookSteps().find(({ name }) => name === id);
  if (!text) throw new Error(`There's no step ${id}.`);
  const built = {
    ...(await prerenderCloseUp(id)),
    closeUp: await closeUpOf(id),
    whatIfs: await prerenderWhatIfs(text),
  };
  const step = { id, number: text.number, title: '', path: '', ...(await slidePartsOf(id)) };
  const row: AgendaRow = {
    kind: 'step',
    step,
    stops: [...step.stops.keys()],
    whatIfs: [...step.whatIfs.keys()],
    title: '',
    key: '',
    start: 0,
    minutes: 1,
    notes: '',
    isOptional: false,
  };
  const slides = buildSlides({ title: '', about: '', rows: [row] }) as StepSlideContent[];
  const { store, started } = nodeStore();
  const show = new StepPictureController(built, store, {
    nextFrame: () => () => {},
    prefersReducedMotion: () => false,
  });
  const go = (kind: StepSlideContent['kind'], index = 0): void =>
    show.show(slides.filter((slide) => slide.kind === kind).at(index) as StepSlideContent);
  return { ...show.playback, built, show, go, started };
}

test('the picture animates forward and jumps backward between slides, without running a program', async () => {
  const { go, clock, started } = await createController('score');
  go('stop', 0);
  go('stop', 1);
  expect([clock.time.value, clock.target.value]).toEqual([0, 1]);
  go('stop', 3);
  go('stop', 2);
  expect([clock.time.value, clock.target.value, started]).toEqual([2, undefined, []]);
});

test('a “guess” slide shows the run before its what-if, and the “outcome” slide shows the run after it', async () => {
  const { built, go, scene, clock } = await createController('filter');
  go('guess', 0);
  expect(scene.value).toBe(built.scene);
  expect(clock.time.value).toBe(clock.end.value);
  go('outcome', 0);
  expect(scene.value).toBe(built.whatIfs[0]?.scene);
  expect(clock.target.value).toBe(clock.end.value);
  go('guess', 1);
  expect(scene.value, 'this what-if goes on from the first').toBe(built.whatIfs[0]?.scene);
});

test('a what-if that overrides the previous one’s setting starts from the book’s default run', async () => {
  const { built, go, scene } = await createController('pleg');
  go('guess', 1);
  expect(scene.value).toBe(built.scene);
});

test('changing a control runs an edited copy of the program, which the next slide discards', async () => {
  const { built, show, go, scene, clock } = await createController('score');
  const [whatIf] = built.whatIfs;
  go('stop', 0);
  await show.state.value.set(whatIf?.set ?? {});
  expect(scene.value.facts).toEqual(whatIf?.scene.facts);
  expect(readSettings(show.state.value.program.value, built.closeUp.settings)).toMatchObject(
    whatIf?.set ?? {},
  );
  go('stop', 1);
  expect(scene.value).toBe(built.scene);
  expect([clock.time.value, show.state.value.program.value]).toEqual([1, built.program]);
});
