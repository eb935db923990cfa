import { expect, test } from 'vitest';
import { renderHtml } from '../../../src/generator/stills/render-html.ts';
import { PrintedHandout } from '../../../src/workshop/presenter/printed-handout.tsx';
import { parseValid, withRows } from '../agenda/agenda-text.ts';

test('the handout has an agenda’s tasks, handout texts and steps, but no notes or other slides', () => {
  const { agenda } = parseValid(
    withRows(
      '{ slide: Welcome, minutes: 1 }',
      '{ show: score, minutes: 1 }',
      '{ task: contest, handout: Read the labels., notes: Private., minutes: 1 }',
      '{ slide: "# Recap", handout: true, minutes: 1 }',
    ),
  );
  const html = renderHtml(PrintedHandout, { agenda });
  expect(html).toMatch(/1\. Write a Score plugin.*You pay for.*Read the labels.*<h3>Recap<\/h3>.*Step 14/);
  expect(html).not.toMatch(/Welcome|Private/);
});
