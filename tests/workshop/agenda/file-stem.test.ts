import { expect, test } from 'vitest';
import { chooseFileStem } from '../../../src/workshop/agenda/file-stem.ts';

test.each([
  ['original', 'The journey', 'hands-on'],
  ['edited', 'The journey', 'hands-on-edited'],
  ['invalid', undefined, 'hands-on-edited'],
  ['edited', 'Hands on!', 'hands-on-edited'],
  ['edited', '???', 'hands-on-edited'],
  ['edited', 'Zoë’s class: CI/CD', 'zoës-class-ci-cd'],
])('an %s agenda with the title %s downloads as %s', (text, title, stem) => {
  expect(chooseFileStem({ id: 'hands-on', title: 'The journey', text: 'original' }, text, title)).toBe(stem);
});
