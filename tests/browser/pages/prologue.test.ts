import { expect, test } from 'vitest';
import {
  closeUp,
  FullClusterView,
  readShownPods,
} from '../../../src/browser/pages/prologue/full-cluster-view.tsx';
import { createClock } from '../../../src/browser/pictures/clock/clock.ts';
import { stopsOf } from '../../../src/browser/pictures/close-ups/scene.ts';
import { BOOK_FILES } from '../../../src/browser/widgets/cell/bring/chapters-draft.ts';
import { buildFullClusterProgram } from '../../../src/explain/bring/full-cluster.ts';
import type { BringableFile } from '../../../src/explain/bring/wrappers.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { renderHtml } from '../../../src/generator/stills/render-html.ts';

test('the prologue’s picture only calls the plugin yours if the reader’s scheduler.ts ran', async () => {
  const program = buildFullClusterProgram(BOOK_FILES, BOOK_FILES);
  const { trace, untraced } = await runAtBuild(program.entry, { program });
  const render = (used: BringableFile[]): string => {
    const pods = readShownPods({ events: trace, untraced }, used);
    const step = { number: 1, path: '' };
    return renderHtml(FullClusterView, {
      book: pods,
      steps: { 'admission.ts': step, 'scheduler.ts': step },
      result: { pods, used, broken: [] },
      shown: 0,
      clock: createClock(pods[0] ? stopsOf(closeUp, pods[0].scene) : []),
      root: '',
    });
  };
  expect(render(['admission.ts'])).toMatch(/the book’s plugin/i);
  expect(render(['admission.ts'])).not.toMatch(/your (plugin|score)|Yours/i);
  expect(render(['scheduler.ts'])).toMatch(/your plugin/i);
  expect(render(['scheduler.ts'])).not.toMatch(/the book’s plugin/i);
});
