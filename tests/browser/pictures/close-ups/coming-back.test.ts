// @module-tag slow
import { expect, test } from 'vitest';
import { type Facts, shortName } from '../../../../src/browser/pictures/close-ups/steps/coming-back/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/coming-back.tsx';
import { runCell } from '../../../content/run-cell.ts';
import { draw, play, programOf, runText } from './play.ts';

const itemsOf = ({ items }: Facts): string[] =>
  items.map(({ name, earlier, change, write }) =>
    [shortName(name), earlier && `was ${earlier}`, change, write].filter(Boolean).join(' '),
  );

test.each([true, false])(
  'the controller replaces a terminating Pod instead of counting it (reader’s controller: %s)',
  async (isYours) => {
    const { facts } = await play(closeUp, { isYours });
    expect(facts).toMatchObject({ isOwn: isYours, count: { wanted: 2, found: ['web-7887448d46-rpshk'] } });
    expect(itemsOf(facts)).toEqual(['9bbr2 terminating', 'rpshk', 'n87hz created']);
  },
);

test('the new Pod appears after the controller counts, and is counted in the next reconcile', async () => {
  const { at, caption } = await play(closeUp, { isYours: false });
  expect(at('Count').text).toContain('wants 2, finds 1');
  expect(at('Count').text).not.toContain('n87hz');
  expect(at('Write').text).toMatch(/n87hz created.*wants 2, finds 1/);
  expect(at('Again').text).toContain('wants 2, finds 2');
  expect(caption).toBe('The ReplicaSet controller wanted 2 Pods, counted 1, and created another.');
});

test('the old Pod is Terminating while its replacement is created, and the last caption is about the second count', async () => {
  const { at, caption } = await play(closeUp);
  expect(at('Write').text).toMatch(/9bbr2 Terminating.*n87hz created/);
  expect(caption).toBe('Your ReplicaSet controller created another. With 2 Pods, it has nothing more to do.');
});

test('the picture shows each call of the reader’s reconcile function', async () => {
  const { at, stops } = await play(closeUp);
  expect(at('Write').text).toContain('1 of 2 Pods → create');
  expect(at(stops.indexOf('Again') - 0.3).text).toContain('2 of 2 Pods → no writes');
  expect(at('Again').text, 'next to a caption that says “created”').not.toContain('no writes');
});

test.each([
  ['count < 1', 'Your controller creates nothing, so no Pod comes back.', 0],
  ['count < 4', 'Your controller created another, which makes 4 Pods. The ReplicaSet asks for 2.', 1],
])('with %s in reconcile, the picture shows the resulting Pods', async (condition, caption, created) => {
  const drawn = draw(closeUp, await runText(programOf(closeUp).replace('count < wanted', condition)));
  expect(drawn.caption).toBe(caption);
  expect(drawn.facts.items.filter(({ write }) => write === 'created')).toHaveLength(created);
});

test.each([true, false])(
  'changes made while the controller is paused lead to one reconcile (reader’s controller: %s)',
  async (isYours) => {
    const { facts } = await play(closeUp, { secondPod: 'relabel', isPaused: true, isYours });
    expect(facts).toMatchObject({ wasStopped: true, count: { wanted: 2, found: [] } });
    expect(facts.items.map(({ change, write }) => change ?? write)).toEqual([
      'gone',
      'relabeled',
      'created',
      'created',
    ]);
  },
);

test.each([true, false])(
  'a Pod that was relabeled earlier stays in the picture (reader’s controller: %s)',
  async (isYours) => {
    const { at, facts } = await play(closeUp, { firstPod: 'relabel', secondPod: 'relabel', isYours });
    expect(itemsOf(facts)[0]).toBe('9bbr2 was relabeled');
    expect(facts.items).toHaveLength(4);
    expect(at('Start').text.match(/debug/g)).toHaveLength(1);
    expect(at('Change').text.match(/debug/g)).toHaveLength(2);
    expect((await play(closeUp)).at('Start').caption).toBe('The ReplicaSet asks for 2 Pods labeled app=web.');
  },
);

test.each([
  [{ secondPod: 'relabel' }, 'It replaced the first Pod before the second changed.'],
  [
    { secondPod: 'delete', isPaused: true },
    'It finds 0, but no old Pod still runs. What does the selector look for?',
  ],
  [
    { firstPod: 'relabel', isPaused: true },
    'One Pod still counts. Which Pods does the controller leave out?',
  ],
])('the settings %j miss the second goal, and get a hint', async (settings, hint) => {
  expect(await play(closeUp, settings, 1)).toMatchObject({ isGoalMet: false, hint });
});

test('the picture shows what a reader’s custom controller read and wrote', async () => {
  const { facts, at, text } = draw(closeUp, await runCell('life/keeper/solution.ts'), {
    subject: 'ConfigMap blog',
  });
  expect(facts).toMatchObject({
    controller: 'keeper',
    reads: [{ kind: 'Pod', name: 'blog', found: 0 }],
    next: { reads: [{ kind: 'Pod', name: 'blog', found: 1 }] },
  });
  expect(itemsOf(facts)).toEqual(['blog gone', 'blog created']);
  expect(at('Read').caption).toBe('Your controller looks for a Pod, and finds none.');
  expect(text).not.toMatch(/wants|owns|owner/);
});

test('the picture shows a failing controller’s error and retry delay', async () => {
  expect(draw(closeUp, await runCell('life/back-off.ts')).text).toMatch(/no luck.*try again in 640 ms/);
});

test.each([
  ['label POD app=old', "kubectl label fails: 'app' already has a value (web), and --overwrite is false."],
  ['run extra', 'kubectl run fails: required flag(s) "image" not set.'],
  ['run extra --image nginx', 'You created that Pod yourself. Get the controller to create a third.'],
])('the command `%s` gets a hint, and doesn’t meet the first goal', async (command, hint) => {
  const edit = (program: string): string =>
    program.replace(/delete (\$\{first\})/, command.replace('POD', '$$1'));
  expect(await play(closeUp, edit)).toMatchObject({ isGoalMet: false, hint });
});
