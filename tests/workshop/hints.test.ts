/**
 * Checks that the code in the workshop's hints works when pasted. finale.test.ts runs the contest's hints.
 */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import { loadCloseUpOf } from '../../src/browser/pictures/close-ups/load-close-up.ts';
import { readWorkshopHints } from '../../src/generator/content/task-hints.ts';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { judgeText } from './participant/judge-text.ts';
import { pasteHint } from './paste-hint.ts';

test.for([
  { name: 'mutate', file: 'webhook.ts', expected: [/init/, /^Solved/] },
  { name: 'validate', file: 'policy.yaml', expected: [/init/, /^Solved/] },
  { name: 'filter', file: 'plugin.ts', expected: [/^Solved/] },
])(
  'pasting the hints for $name in order reaches the goal',
  { tags: ['slow'] },
  async ({ name, file, expected }) => {
    const closeUp = (await loadCloseUpOf(`workbench/${name}.ts`)) as CloseUp;
    const verdicts = [];
    let text = readCardText(closeUp.program);
    for (const hint of readWorkshopHints(name).filter(({ text }) => /paste this/i.test(text))) {
      text = pasteHint(text, file, hint);
      verdicts.push((await judgeText(name, closeUp, text))?.verdict);
    }
    expect(verdicts).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  },
);

test('only the contest’s first two hints have code', () => {
  expect(readWorkshopHints('contest').map(({ code }) => code !== undefined)).toEqual([
    true,
    true,
    false,
    false,
  ]);
});

test('the webhook’s first hint repeats the agenda’s example, and names a comment in the starting file', () => {
  const [first] = readWorkshopHints('mutate');
  expect(first?.text).toContain('`Your code goes here`');
  const agenda = readFileSync('content/workshop/agendas/hands-on.yaml', 'utf8');
  expect(agenda.replace(/^ {6}/gm, '')).toContain(`js\n${first?.code}\n`);
  expect(readCardText('workbench/mutate.ts')).toContain('// Your code goes here');
});
