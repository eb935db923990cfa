/** Sam asks for help on a phone, and gets the book's answer. Ada works on her own, on a laptop. */
import type { Locator, Page } from '@playwright/test';
import { taskWithId } from '../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../src/explain/chapters/definitions/definition.ts';
import { applyEdits, filesIn } from '../../src/explain/chapters/files.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, codeOf, openEditor } from './cell-card.ts';
import { expect, findAxeViolations, phone } from './fixtures.ts';
import { test } from './own-pages.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackForServer } from './unpacked-workshop.ts';

let room: Room;
let workshop: UnpackedWorkshop;

test.beforeAll(async () => {
  room = await Room.open();
  workshop = unpackForServer();
});
test.afterAll(async () => {
  await room.close();
  workshop.remove();
});

const cardOf = (page: Page): Locator => cell(page, CHAPTERS_KEY);
const offerOn = (page: Page): Locator => page.getByRole('region', { name: 'Handout' });
const press = (place: Page | Locator, name: string | RegExp): Promise<void> =>
  place.getByRole('button', { name }).first().click();

async function editAdmission(page: Page, edits: readonly Edit[]): Promise<void> {
  const code = filesIn(await codeOf(cardOf(page)), 2)['admission.ts'] ?? '';
  await openEditor(cardOf(page));
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.insertText(applyEdits(code, edits));
}

test('the book’s answer reaches the participant who asked, across a crash, and interrupts no one else', async () => {
  test.slow();
  const address = await room.startClass(workshop.folder);
  const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
  const [presenter, ada, sam] = [
    await room.page(laptop),
    await room.page(laptop),
    await room.page({ ...laptop, viewport: phone }),
  ];
  const [column, dialog] = [
    presenter.getByRole('region', { name: 'The room' }),
    presenter.getByRole('dialog'),
  ];
  await presenter.goto(address.href);
  await press(presenter, /Stop helper/);
  for (const [name, page] of Object.entries({ Ada: ada, Sam: sam })) {
    await page.goto(`http://${ROOM_HOST}:${address.port}/2-gate/#try-it`);
    await page.getByLabel('Name').fill(name);
    await press(page, 'Join');
  }

  await test.step('the instructor sees Sam’s changed lines, and the words on his page', async () => {
    await editAdmission(sam, [["team !== 'web'", "team !== 'www'"]]);
    await expect(sam.locator('.close-up-caption')).toContainText('rejects nginx');
    for (const page of [ada, sam])
      await expect(page.locator('.class-bar').getByRole('button', { name: 'Ask for help' })).toBeInViewport({
        ratio: 1,
      });
    await press(sam.locator('.class-bar'), 'Ask for help');
    await expect(sam.locator('.class-bar')).toContainText('Sent.');
    await press(column, /^Sam/);
    await press(column, 'Read: Sam');
    await expect(dialog).toContainText('Stop helper. Not done yet. validate now rejects nginx: no team');
    await expect(dialog.locator('ins')).toHaveText([/'www'/]);
    await expect(dialog.locator('del')).toHaveText([/'web'/]);
    expect(await findAxeViolations(presenter)).toEqual([]);
  });

  await test.step('Sam sees what the answer would replace, takes it, and gets his own file back', async () => {
    const before = await codeOf(cardOf(sam));
    await press(dialog, 'Send the answer to Sam');
    await expect(dialog).toContainText('Sent.');
    await press(dialog, 'Close');
    await room.crash();
    await presenter.goto((await room.startClass(workshop.folder, address.port)).href);
    await sam.reload();
    await press(offerOn(sam), 'Show the changes');
    await expect(sam.getByRole('dialog').locator('del')).toHaveText([/'www'/]);
    expect(await findAxeViolations(sam, { part: '.class-sheet' })).toEqual([]);
    expect(await codeOf(cardOf(sam))).toBe(before);
    await press(sam, 'Use this code');
    await expect(cardOf(sam).getByText('no mining here').first()).toBeInViewport();
    await expect(cardOf(sam).locator('.notice')).toHaveCount(0);
    await expect(column).toContainText('1 of 2 is done');
    await press(cardOf(sam), 'Undo handout');
    await expect.poll(() => codeOf(cardOf(sam))).toBe(before);
    await expect(ada.locator('.class-handouts')).toHaveCount(0);
    await expect(offerOn(ada)).toHaveCount(0);
  });

  await test.step('the room’s answer isn’t offered to people who are done, and Results tells them apart', async () => {
    await editAdmission(ada, taskWithId('chapter-2').edits);
    await expect(column).toContainText('2 of 2 are done');
    await press(column, 'Send the answer to the room');
    await expect(ada.locator('.contents-menu .class-handouts')).toContainText('The answer to “Stop helper”');
    await expect(offerOn(ada)).toHaveCount(0);
    await press(presenter, 'Results');
    await expect(presenter.locator('tbody tr > td:last-child')).toHaveText(['✓', '✓ S']);
  });
});
