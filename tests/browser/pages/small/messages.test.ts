import { expect, test } from 'vitest';
import { bookCluster } from '../../../../src/browser/pages/small/book-cluster.ts';
import {
  describeEdit,
  describeNginxFailure,
  readChallengeVerdict,
} from '../../../../src/browser/pages/small/messages.ts';
import { buildNginxProgram } from '../../../../src/browser/pages/small/programs.ts';
import { readLogOrError } from '../../../../src/browser/widgets/cluster/log-or-error.ts';
import type { StoreLog } from '../../../../src/compact/driver/store-log.ts';
import { runAtBuild } from '../../../../src/generator/programs/prerender.ts';

async function runNginx(text: string) {
  const program = buildNginxProgram(text);
  return readLogOrError({ outputs: (await runAtBuild(program.entry, { program })).outputs });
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
] as const)(
  'the summary describes what happens to nginx when %s becomes %s',
  async ([text, replacement, headline, why]) => {
    const [before, after] = [
      await runNginx(bookCluster),
      await runNginx(bookCluster.replace(text, replacement)),
    ];
    expect(describeEdit(before.log as StoreLog, after.log as StoreLog)).toBe(headline);
    expect(describeNginxFailure(after)).toBe(why && `Plain nginx wouldn’t start on this cluster. ${why}`);
  },
);

test('a challenge isn’t solved if its check doesn’t finish', () => {
  const error = { name: 'SyntaxError', message: 'A } is missing.', file: 'small/custom.ts', line: 4 };
  expect(readChallengeVerdict({ log: undefined, error })).toEqual({
    isSolved: false,
    words: 'custom.ts, line 4: A } is missing.',
  });
  expect(readChallengeVerdict({ log: undefined, error: undefined }).isSolved).toBe(false);
});
