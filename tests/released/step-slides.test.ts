// @module-tag slow
/** An agenda's `slideNotes` and its saved place go by a slide's position, so a step's slides must not move. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bookCatalog } from '../../src/generator/content/workshop/catalog.ts';
import { buildSlidePictures } from '../../src/generator/content/workshop/slide-parts.ts';
import { parseAgenda } from '../../src/workshop/agenda/parse.ts';
import { listSlideKeys } from '../../src/workshop/agenda/row-keys.ts';
import { buildSlides, type Slide } from '../../src/workshop/agenda/slides.ts';

function describeSlide(slide: Slide): string | undefined {
  if (slide.kind === 'stop') return slide.step.stops[slide.stop]?.id;
  const whatIf = 'whatIf' in slide ? slide.step.whatIfs[slide.whatIf] : undefined;
  return `${whatIf?.id}: ${whatIf?.question}`;
}

test('a row that shows a step has the released slides, in the same order and with the same keys', async () => {
  const catalog = await bookCatalog();
  const lines = catalog.steps.flatMap(({ id }) => {
    const result = parseAgenda(`format: 1\ntitle: Mine\nrows: [{ show: ${id}, minutes: 5 }]`, catalog);
    const slides = 'agenda' in result ? buildSlides(result.agenda).filter((slide) => 'step' in slide) : [];
    const keys = listSlideKeys(slides);
    return slides.map((slide, index) => `${id}, ${keys[index]}: ${describeSlide(slide)}`);
  });
  expect(lines).toEqual(readFileSync('tests/released/step-slides.list', 'utf8').trim().split(/\r?\n/));
});

test('each what-if’s slide gets the picture of that what-if', async () => {
  const [{ steps }, pictures] = await Promise.all([bookCatalog(), buildSlidePictures()]);
  for (const { id, whatIfs } of steps)
    expect(
      pictures.steps[id]?.whatIfs.map(({ button }) => button),
      id,
    ).toEqual(whatIfs.map(({ button }) => button));
});
