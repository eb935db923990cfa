/** Readers' own webhooks and policies in steps 7 and 9. */
import { expect, test } from 'vitest';
import { closeUp as mutating } from '../../src/browser/pictures/close-ups/steps/mutating-admission.tsx';
import { closeUp as validating } from '../../src/browser/pictures/close-ups/steps/validating-admission.tsx';
import { withStarter } from '../../src/browser/widgets/cell/with-starter.ts';
import { startersOf } from '../../src/build/book/starters.ts';
import { draw, play, programOf, runText } from './play.ts';
import { code } from './solutions.ts';

const hook = (body: string, busyDay = true) => code({ busyDay }, [/metadata.labels = .*/, body]);
const sidecar = "spec.containers.push({ name: 'log', image: 'busybox' });";

test.each([
  [sidecar, 'added the container log.', 'log to all 8 Pods, twice. The API server then rejected 8.'],
  ["spec.containers[0].image = 'redis';", 'set image to redis.', 'set the field image in all 8 Pods.'],
  ["metadata.labels.a = 'b';", 'added the label a=b.', 'changed 7 Pods and failed on the Pod no-labels.'],
  ["spec.hostname = '_';", 'The Pod is invalid.', 'The API server then rejected 8.'],
  ['', 'returned no changes.', 'returned no changes.'],
])('the last caption says what “%s” did', async (body, onePod, day) => {
  expect((await play(mutating, hook(body, false))).caption).toContain(onePod);
  expect((await play(mutating, hook(body))).caption).toContain(day);
});

test.each(startersOf(mutating.program))('the starter “$title” is safe to call twice', async (starter) => {
  const { caption } = await play(mutating, (text) => withStarter(text, text, starter));
  expect(caption).toMatch(/\d Pods\. Call 2 changed nothing\.$/);
});

test('a row opens its own request', async () => {
  const run = await runText(hook(sidecar)(programOf(mutating)));
  expect(draw(mutating, run, { subject: 'default/digest' }).text).toMatch(/Pod digest.*Duplicate.*log twice/);
});

test.each(["'Always'", 'undefined'])(
  'an init container with restartPolicy %s as a sidecar',
  async (policy) => {
    const body = `if (![...spec.containers, ...(spec.initContainers ??= [])].some((c) => c.name === 'log'))
    spec.initContainers.push({ name: 'log', image: 'busybox', restartPolicy: ${policy} });`;
    expect((await play(mutating, hook(body), 1)).isGoalMet).toBe(policy !== 'undefined');
  },
);

test.each([
  [false, /rejects risky and nginx, so neither is stored/],
  [true, /Error: no such key: labels.*rejected 6 Pods and failed on the Pod no-labels/],
])('a policy that wants a team (busy day: %s)', async (busyDay, text) => {
  const rule = code({ busyDay }, [/!c\..*/, "'team' in object.metadata.labels"]);
  expect((await play(validating, rule)).text).toMatch(text);
});
