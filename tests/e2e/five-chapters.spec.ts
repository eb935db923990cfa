/** An instructor teaches `five-chapters` from the workshop pack. Ada solves tasks, and Sam gets stuck. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { taskWithId } from '../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../src/explain/chapters/definitions/definition.ts';
import { applyEdits, filesIn, withFiles } from '../../src/explain/chapters/files.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, codeOf, openEditor, run } from './cell-card.ts';
import { jumpToRow } from './class-view.ts';
import { expect, phone } from './fixtures.ts';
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
const press = (place: Page | Locator, name: string | RegExp): Promise<void> =>
  place.getByRole('button', { name }).first().click();

async function followLink(page: Page, slug: string): Promise<void> {
  await page.locator(`.class-bar a[href*="${slug}"]`).click();
  await page.waitForURL(new RegExp(slug));
}

/** Edits a task's file, by default into the book's answer. */
async function edit(page: Page, id: string, edits: readonly Edit[] = taskWithId(id).edits): Promise<void> {
  const code = filesIn(await codeOf(cardOf(page)), 5)[taskWithId(id).file] ?? '';
  await openEditor(cardOf(page));
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.insertText(applyEdits(code, edits));
}

async function type(page: Page, command: string): Promise<void> {
  await page.locator('#log input').fill(command);
  await page.keyboard.press('Enter');
}

test('an instructor takes a class through the five chapters, until a participant’s nginx answers', async () => {
  test.slow();
  const address = await room.startClass(workshop.folder);
  const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' } as const;
  const [presenter, ada, sam] = [
    await room.page(laptop),
    await room.page(laptop),
    await room.page({ ...laptop, viewport: phone }),
  ];
  // On the room's address, there's no service worker to help a page that's reloaded during a crash.
  const inRoom = (url: URL): string => url.href.replace('localhost', ROOM_HOST);
  await presenter.goto(inRoom(address));
  const popup = presenter.waitForEvent('popup');
  await presenter.getByRole('link', { name: 'Open the projector' }).click();
  const projector = await popup;
  const [slide, column] = [projector.locator('.slide'), presenter.getByRole('region', { name: 'The room' })];
  const projected = projector.frameLocator('.slide-code').locator('one-pod-cell[data-projected]');
  const pageDownTo = async (label: string): Promise<void> => {
    const isNext = () => presenter.getByRole('button', { name: `Next: ${label}` }).isVisible();
    while (!(await isNext())) await presenter.keyboard.press('PageDown');
    await presenter.keyboard.press('PageDown');
  };
  for (const [name, page] of Object.entries({ Ada: ada, Sam: sam })) {
    await page.goto(`http://${ROOM_HOST}:${address.port}/1-client/`);
    await page.getByLabel('Name').fill(name);
    await press(page, 'Join');
  }

  await test.step('a chapter has its passages, a vote whose answer is a picture, and a task', async () => {
    await pageDownTo('The request');
    await expect(slide.locator('pre')).toContainText('api.send');
    await pageDownTo('Take a guess');
    await press(ada.getByRole('dialog'), /^B /);
    await expect(column).toContainText('1 of 2 has voted');
    await pageDownTo('Show the answer');
    await expect(slide.locator('.chapter-world')).toContainText('already exists');
    await expect(ada.getByRole('dialog')).toContainText('Correct');
    await jumpToRow(presenter, 'Fake a status');
    // This also caches the editor, which Ada needs while the server is down.
    for (const page of [ada, sam]) await edit(page, 'chapter-1');
    await expect(slide).toContainText('2 of 2 are done');
  });

  await test.step('a crash of the server loses no request for help or result, and a reloaded projector comes back', async () => {
    await jumpToRow(presenter, 'Stop helper');
    for (const page of [ada, sam]) await followLink(page, '2-gate');
    await edit(sam, 'chapter-2', [['const { team }', 'if (; const { team }']]);
    await expect(column).toContainText(/1 is stuckSamhas an error, .*1 hasn’t startedAda/);
    await expect(cardOf(sam)).toContainText('sends all of your files so far');
    await press(sam, 'Ask for help');
    await expect(column).toContainText('admission.ts, line 13: This ( is never closed.');
    await room.crash();
    await expect(projector.reload()).rejects.toThrow('ERR_CONNECTION_REFUSED');
    await edit(ada, 'chapter-2');
    await expect(cardOf(ada)).toContainText('✓ Done');
    await presenter.goto(inRoom(await room.startClass(workshop.folder, address.port)));
    await expect(slide).toContainText('1 of 2 is done');
    await expect(column).toContainText('1 of 2 is done');
    await press(column, /^Sam/);
    await press(column, 'Read: Sam');
    await expect(presenter.locator('dialog figcaption')).toHaveText(['admission.ts', 'run.ts']);
    await press(presenter, 'Close');
  });

  await test.step('the instructor projects an offered answer', async () => {
    await press(ada, 'Offer my answer');
    await press(column, /^Ada/);
    await column.getByRole('link', { name: 'Project: Ada' }).click();
    await expect(projected).toContainText('Not run yet');
    await run(projected);
    await expect(projected).toContainText('Now helper is rejected, too');
    await expect(projector.frameLocator('.slide-code').locator('one-pod-close-up')).toHaveJSProperty(
      'inert',
      false,
    );
  });

  await test.step('the next chapter names the broken file, and offers the book’s, with Undo', async () => {
    await jumpToRow(presenter, 'Send redis to the SSD');
    await followLink(sam, '3-handoff');
    await expect(column).toContainText('Asked in chapter 2.');
    await press(column, 'Mark as handled: Sam');
    await expect(column).toContainText('1 is stuckSamhas an error');
    await press(sam, 'Go on with the book’s admission.ts');
    await expect(column).toContainText('1 is tryingSam');
    await press(cardOf(sam), 'Undo reset');
    await expect(cardOf(sam)).toContainText('can’t work with your admission.ts');
  });

  await test.step('the book’s answer also repairs the broken file, once the participant takes it', async () => {
    const before = await codeOf(cardOf(sam));
    await press(presenter, 'Send the answer to the room');
    await press(sam, 'Show the changes');
    await expect(sam.locator('dialog figcaption')).toHaveText(['scheduler.ts', 'admission.ts']);
    expect(await codeOf(cardOf(sam))).toBe(before);
    await press(sam, 'Use this code');
    await expect(cardOf(sam)).toContainText('✓ Done');
    await press(cardOf(sam), 'Undo handout');
    await expect.poll(() => codeOf(cardOf(sam))).toBe(before);
  });

  await test.step('a handout replaces one file, and only when the participant takes it', async () => {
    const before = await codeOf(cardOf(sam));
    const page = await presenter.context().newPage();
    await page.goto(inRoom(new URL('../2-gate/#try-it', address)));
    await press(page, 'Make this change');
    await expect(cardOf(page)).toContainText('✓ Done');
    await press(page, 'Hand admission.ts to the room');
    await expect(cardOf(page)).toContainText('The room can open this version now.');
    const { 'admission.ts': handout = '' } = filesIn(await codeOf(cardOf(page)), 2);
    await page.close();
    await expect(sam.getByRole('region', { name: 'Handout' })).toBeVisible();
    expect(await codeOf(cardOf(sam))).toBe(before);
    await press(sam, 'Show the changes');
    await press(sam, 'Use this code');
    await expect.poll(() => codeOf(cardOf(sam))).toBe(withFiles(before, { 'admission.ts': handout }));
    await cardOf(sam).locator('[data-tab="scheduler.ts"]').click();
    await edit(sam, 'chapter-3', []);
    const caption = "With these commands, throw new Status('Forbidden', 'no mining here') never runs.";
    await expect(sam.locator('.close-up-caption')).toContainText(caption);
    await press(sam, 'Ask for help');
    await expect(column).toContainText(`Asked in chapter 3. Not done yet. ${caption}`);
  });

  await test.step('the break says when to be back, and the presenter still has the request for help', async () => {
    await jumpToRow(presenter, 'Ten-minute break');
    await expect(slide).toContainText('We start again at');
    await expect(column).toContainText('1 asked for help');
  });

  await test.step('a request for help stays until its author solves a later chapter', async () => {
    await jumpToRow(presenter, 'Get blog off its node');
    await expect(sam.locator('.class-bar a[href*="4-node"]')).toBeVisible();
    await expect(column).toContainText('Asked in chapter 3.');
    await jumpToRow(presenter, 'Bring nginx back');
    await followLink(sam, '5-first-breath');
    await edit(sam, 'chapter-5');
    await type(sam, 'crash nginx');
    await expect(column).toContainText('1 of 2 is done');
    await expect(column).not.toContainText('asked for help');
  });

  await test.step('the last slide links to chapter 5, and its commands reach a participant’s own nginx', async () => {
    await jumpToRow(presenter, 'Ask your own nginx');
    await expect(slide.getByRole('link')).toHaveAttribute('href', /5-first-breath/);
    await expect(ada.locator('.class-bar')).toContainText('The page on the slide');
    await expect(ada.locator('.class-bar a[href*="5-first-breath"]')).toBeVisible();
    const commands = (await slide.locator('pre').textContent())?.match(/(?<=\$ )[^$\n]+/g) ?? [];
    expect(commands.at(-1)).toBe('curl nginx');
    for (const command of commands) {
      await type(sam, command);
      await expect(sam.getByRole('button', { name: `Remove ${command}` })).toBeAttached();
    }
    await expect(sam.locator('#log')).toContainText(/deleted.*created.*Running.*Welcome to nginx!/s);
    await expect(sam.locator('[data-welcome]')).toContainText('Welcome to nginx!');
  });

  await test.step('the bar saves a participant’s work, and the results list the chapters in order', async () => {
    // Leave the prompt, because the dialog doesn't open by itself while someone types.
    await sam.locator('#log input').blur();
    await pageDownTo('Take it home');
    await press(sam, 'Back to my page');
    await press(sam.locator('.class-bar'), 'Save my work');
    const download = sam.waitForEvent('download');
    await press(sam.getByRole('dialog'), 'Save my work');
    expect(readFileSync(await (await download).path(), 'utf8')).toContain('no mining here');
    await press(presenter, 'Results');
    await expect(presenter.locator('th', { hasText: /^Chapter \d$/ })).toHaveText([/1/, /2/, /3/, /4/, /5/]);
  });
});
