import { expect, test } from 'vitest';
import { owningCardOf } from '../../../../../src/browser/state/saved-work/migration/owning-card.ts';
import { readWorkFile } from '../../../../../src/browser/state/saved-work/work-file.ts';
import { releases } from '../../../../released/recordings.ts';

const workbenchByLesson: Readonly<Record<string, string>> = {
  'steps/mutating-admission.ts': 'workbench/mutate.ts',
  'steps/validating-admission.ts': 'workbench/validate.ts',
  'steps/filter.ts': 'workbench/filter.ts',
  'steps/score.ts': 'workbench/score.ts',
};

test.each(releases.slice(0, 3))(
  'a lesson saved by release $name opens on the workbench if its Busy day switch is on',
  ({ workFile }) => {
    const moved = new Set<string>();
    for (const { cell, text } of readWorkFile(workFile).revisions) {
      const isOn = /^(?:const busyDay = true|await busyDay\(\)|display\(await cluster.sendEach)/m.test(text);
      expect(owningCardOf(cell, text)).toBe(isOn ? workbenchByLesson[cell] : cell);
      if (isOn) moved.add(cell);
    }
    expect([...moved]).toEqual(Object.keys(workbenchByLesson));
  },
);

test('programs saved by release 5c7b100b open in the card that saved them', () => {
  for (const { cell, text } of readWorkFile(releases[3]?.workFile ?? '').revisions)
    expect(owningCardOf(cell, text)).toBe(cell);
});

test.each([
  ['await onePod();\n// await busyDay();', 'steps/score.ts'],
  ['await onePod();\n/*\nawait busyDay();\n*/', 'steps/score.ts'],
  ['await onePod();\n//# file=cluster.yaml\n# await busyDay();', 'steps/score.ts'],
  ["display('http://*'); await  busyDay( )\r\n", 'workbench/score.ts'],
  ['function score( {\nawait busyDay();', 'workbench/score.ts'],
])('owningCardOf assigns the saved Score lesson %j to %s', (text, card) =>
  expect(owningCardOf('steps/score.ts', text)).toBe(card),
);

test('a program saved by a workbench or an unrelated step never moves to another card', () => {
  expect(owningCardOf('workbench/score.ts', 'await onePod();')).toBe('workbench/score.ts');
  expect(owningCardOf('steps/bind.ts', 'await busyDay();')).toBe('steps/bind.ts');
});
