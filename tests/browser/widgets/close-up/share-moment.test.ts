// @module-tag slow
/** Tests which moment the terminal shows at a step's card, and what it says about that. */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { followEdit, inWebhook } from '../../../explain/change/follow-edit.ts';
import { openCard } from './open-card.ts';

const READ_ONLY = inWebhook('nginx.securityContext = { readOnlyRootFilesystem: true };');
const CRASHED = /CrashLoopBackOff|Error/;
const AT_VERDICT = 'Commands answer later than the picture, 2 minutes after the end of the program.';

async function openJudgedCard(edit = READ_ONLY): ReturnType<typeof openCard> {
  const followed = await followEdit(7, edit);
  const card = await openCard(7, edit);
  card.runs.followed.value = { life: signal(followed?.edited.life) };
  return card;
}

test('without a verdict, the terminal shows the end of the program, and says that it’s later', async () => {
  const { note, type } = await openCard(7);
  expect(await type('get pods')).toMatch(/Running +0 +1s/);
  expect(note()).toBe('Commands answer later than the picture, at the end of the program.');
});

test('the terminal doesn’t claim to be later than a picture that shows the end of the program', async () => {
  const { note, type } = await openCard(11);
  expect(await type('get pods')).toContain('Running');
  expect(note()).toBe('Commands answer at the end of the program.');
});

test('the terminal names the verdict’s moment while the next run is checked, but not for the original', async () => {
  const { store, runs, note } = await openJudgedCard();
  expect(note()).toBe(AT_VERDICT);
  runs.followed.value = { life: signal('checking') };
  expect(note()).toBe(AT_VERDICT);
  store.side.value = 'without';
  expect(note()).toBe('Commands answer later than the picture, at the end of the program.');
});

test('a command waits for the verdict, and earlier commands keep their effects', async () => {
  const followed = await followEdit(7, READ_ONLY);
  const { runs, type } = await openCard(7, READ_ONLY);
  await type('label pod nginx shift=late');
  runs.followed.value = { life: signal('checking') };
  const answer = type('get pods -l shift');
  setTimeout(() => (runs.followed.value = { life: signal(followed?.edited.life) }));
  expect(await answer).toMatch(CRASHED);
});

test('the terminal follows a moved picture until the reader jumps to the end or leaves', async () => {
  const { store, scrollTo, note, type } = await openJudgedCard();
  expect(await type('get pods')).toMatch(CRASHED);
  store.followPictureAtCard();
  expect(note()).toBe('Commands answer at the picture’s moment.');
  expect(await type('get pods')).toContain('No resources found');
  store.jumpToEnd();
  expect(await type('get pods')).toMatch(CRASHED);
  store.followPictureAtCard();
  scrollTo('#opening');
  await expect.poll(() => store.pictureMoment.value?.section).not.toBe('card');
  scrollTo('card');
  await expect.poll(note).toBe(AT_VERDICT);
  expect(await type('get pods')).toMatch(CRASHED);
});

test('a change at a moved picture continues the card’s run from that moment', async () => {
  const { store, type } = await openCard(14);
  store.followPictureAtCard();
  expect(await type('get pods')).toContain('Pending');
  await type('label pod nginx shift=late');
  expect([store.isAtPicture.value, store.run.value?.stretches.length]).toEqual([false, 1]);
  expect(await type('get pods -l shift')).toContain('nginx');
});

test('the terminal’s cluster gets none of the verdict’s requests', async () => {
  const log = await (await openJudgedCard(inWebhook(''))).type('logs nginx');
  expect(log).toContain('start worker process');
  expect(log).not.toContain('GET /');
});
