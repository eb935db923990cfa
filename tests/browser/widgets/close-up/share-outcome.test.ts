// @module-tag slow
/** Tests which moment the Pod's status and the terminal show at a step's card. */
import { expect, test } from 'vitest';
import { followEdit, inWebhook } from '../../../explain/change/follow-edit.ts';
import { openCard } from './open-card.ts';

const READ_ONLY = inWebhook('nginx.securityContext = { readOnlyRootFilesystem: true };');
const CRASHED = /CrashLoopBackOff|Error/;

async function openJudgedCard(edit = READ_ONLY): ReturnType<typeof openCard> {
  const followed = await followEdit(7, edit);
  const card = await openCard(7, edit);
  card.runs.judgedLife.value = followed?.edited.life;
  return card;
}

test('without a verdict, the status and the terminal show the end of the program', async () => {
  const { status, type } = await openCard(7);
  expect(status()).toBe('nginx is Running on node-1');
  expect(await type('get pods')).toMatch(/Running +0 +1s/);
});

test.each([
  [14, ['=== favorite', '=== pod.spec.no.such'], 'nginx is Pending'],
  [7, inWebhook('spec.no.such = 1;'), 'nginx isn’t stored, and its request has failed'],
] as const)(
  'on step %i, the status shows the effect of a rule that throws while it’s typed',
  async (step, edit, expected) => {
    const { store, status, retype } = await openCard(step);
    const drawn = store.run.value;
    await retype(edit);
    expect([status(), store.run.value]).toEqual([expected, drawn]);
    await retype();
    expect(status()).toMatch(/running/i);
  },
);

test('while the first verdict is being checked, the status describes the edited run', async () => {
  const { runs, status, retype } = await openCard(7);
  runs.judgedLife.value = 'checking';
  await retype(['allowed: true, patch', 'allowed: false']);
  expect(status()).toBe('nginx was rejected');
});

test('a command waits for the verdict, and earlier commands keep their effects', async () => {
  const followed = await followEdit(7, READ_ONLY);
  const { runs, status, type } = await openCard(7, READ_ONLY);
  await type('label pod nginx shift=late');
  runs.judgedLife.value = 'checking';
  const answer = type('get pods -l shift');
  setTimeout(() => (runs.judgedLife.value = followed?.edited.life));
  expect(await answer).toMatch(CRASHED);
  expect(status()).toMatch(CRASHED);
  await type('delete pod nginx');
  expect(status()).toBe('nginx has been deleted');
});

test('the status and the terminal follow a moved picture until the reader jumps to the end or leaves', async () => {
  const { store, scrollTo, status, type } = await openJudgedCard();
  expect(await type('get pods')).toMatch(CRASHED);
  store.followPictureAtCard();
  expect(status()).toContain('not stored yet');
  expect(await type('get pods')).toContain('No resources found');
  store.jumpToEnd();
  expect(await type('get pods')).toMatch(CRASHED);
  store.followPictureAtCard();
  scrollTo('#opening');
  await expect.poll(() => store.pictureMoment.value?.section).not.toBe('card');
  scrollTo('card');
  await expect.poll(status).toMatch(CRASHED);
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
