/** Tests that a step's controls stay while the reader edits its files. */
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { createClock } from '../../../../src/browser/pictures/clock/clock.ts';
import { Frame } from '../../../../src/browser/pictures/close-ups/frame.tsx';
import { bookSteps } from '../../../../src/generator/content/steps.ts';
import { invitedSettingsIn } from '../../../../src/generator/content/what-ifs.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { programOf } from './play.ts';

async function drawFrame(
  step: string,
  edit = (text: string): string => text,
  body?: string,
): Promise<string> {
  const closeUp = await closeUpOf(step);
  const original = programOf(closeUp);
  const [scene, clock] = [{ subjects: [] }, createClock([])];
  return renderToString(
    h(Frame, { closeUp, scene, clock, top: 'top', body, original, program: edit(original) }),
  );
}

const listControls = (html: string): string[] => html.match(/data-(?:setting|value)="[^"]*"/g) ?? [];

test.each(bookSteps())(
  '$name keeps every control if its code is gone, and under another step’s picture',
  async ({ name }) => {
    const controls = listControls(await drawFrame(name));
    expect(controls).not.toEqual([]);
    expect(listControls(await drawFrame(name, () => ''))).toEqual(controls);
    expect(listControls(await drawFrame(name, undefined, 'another picture'))).toEqual(controls);
  },
);

test.each(bookSteps())('$name only invites the reader to controls that it has', async ({ name, text }) => {
  const controls = listControls(await drawFrame(name));
  for (const setting of invitedSettingsIn(text)) expect(controls).toContain(`data-setting="${setting}"`);
});

test('a control whose value can’t be found is gray, and says why', async () => {
  const html = await drawFrame('score', (text) => text.replace("const favorite = 'none';", ''));
  expect(html.match(/data-gray="[^"]*"/g)).toEqual([
    'data-gray="“Favorite” isn’t in your plugin.ts. Change it in the code, or press Reset."',
  ]);
});
