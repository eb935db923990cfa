import { expect, test } from 'vitest';
import type { StoreLog } from '../../../../content/cells/small/driver/store-log.ts';
import { bookCluster } from '../../../../src/browser/pages/small/book-cluster.ts';
import { nginxProgram } from '../../../../src/browser/pages/small/programs.ts';
import { outcomeOf } from '../../../../src/browser/pages/small/run-aside.ts';
import { challengeVerdict, editWords, nginxWarning } from '../../../../src/browser/pages/small/words.ts';
import { runAtBuild } from '../../../../src/build/prerender/prerender.ts';

async function nginxOn(text: string) {
  const program = nginxProgram(text);
  return outcomeOf((await runAtBuild(program.entry, { program })).outputs);
}

test.for([
  ['room > 0', 'room >= 1', 'Your edit moved no Pod.', undefined],
  ["team: 'web'", "team: 'data'", 'Your edit changed the log, and moved no Pod.', undefined],
  ['const [best]', 'const [, best]', 'With your edit, nginx is on node-2.', undefined],
  ['room > 0', 'room > 3', 'With your edit, nginx is without a node.', 'It stays Pending, without a node.'],
  [
    "['web', 'data']",
    '[]',
    'With your edit, nginx is gone.',
    `Error from server (Forbidden): there's no team "web"`,
  ],
] as const)('%s becomes %s', async ([text, replacement, headline, why]) => {
  const [before, after] = [await nginxOn(bookCluster), await nginxOn(bookCluster.replace(text, replacement))];
  expect(editWords(before.log as StoreLog, after.log as StoreLog)).toBe(headline);
  expect(nginxWarning(after)).toBe(why && `Plain nginx wouldn’t start on this cluster. ${why}`);
});

test('a check that doesn’t get to its end solves nothing', () => {
  const error = { name: 'SyntaxError', message: 'A } is missing.', file: 'small/custom.ts', line: 4 };
  expect(challengeVerdict({ log: undefined, error })).toEqual({
    isSolved: false,
    words: 'custom.ts, line 4: A } is missing.',
  });
  expect(challengeVerdict({ log: undefined, error: undefined }).isSolved).toBe(false);
});
