/**
 * Checks that earlier releases' versions of the compact control plane (src/compact), and readers'
 * answers to its exercises, still run with the current versions of its other files.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { check } from '../../src/compact/driver/check.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { runAsBuilt } from '../content/run-cell.ts';

const cards = ['5c7b100b', '8f469b73', 'f580c93a', '990543a0']
  .flatMap((release) =>
    Object.entries<string>(JSON.parse(readFileSync(`tests/released/${release}/small.json`, 'utf8'))).map(
      ([key, text]) => ({ release, key, text, path: `content/cells/${key.replace('Passed: ', '')}` }),
    ),
  )
  .filter(({ text }, at, all) => all.findIndex((other) => other.text === text) === at);

const printed: Readonly<Record<string, RegExp>> = {
  'small/store.ts': /watch: pods\/nginx is Running.*watch: pods\/redis is deleted/s,
  'small/registry.ts': /pod\/nginx replaced.*\(Conflict\).*ana=yes,run=nginx/s,
  'small/admission.ts': /no team "crypto".*nginx +Pending +<none> +run=nginx,team=web/s,
  'small/scheduler.ts': /nginx +Pending +node-1\nredis +Pending +node-2/,
  'small/kubelet.ts': /nginx +Running +node-1/,
  'small/controller.ts': /web-1.* deleted/s,
};

test.each(cards.filter(({ key }) => key in printed))(
  '$key from $release runs its commands.yaml and prints the expected output',
  { tags: ['slow'] },
  async ({ key, text, path }) => {
    const { shown, error } = await runAsBuilt(path, text);
    expect(error).toBeUndefined();
    expect(shown.join('\n')).toMatch(printed[key] as RegExp);
  },
);

test.each(cards.filter(({ key }) => !(key in printed)))(
  'the answer $key from $release passes',
  { tags: ['slow'] },
  async ({ text, path }) => {
    const { outputs } = await runAtBuild(path, { text });
    expect(new Set(check([], outputs).map(({ passed }) => passed))).toEqual(new Set([true]));
  },
);

test('small/loop.ts from release 990543a0 loads from its work file and its permalink', async () => {
  const { workFile, hash } = JSON.parse(readFileSync('tests/released/990543a0/loop.json', 'utf8'));
  const cell = 'small/loop.ts';
  const text = cards.find(({ key }) => key === cell)?.text;
  expect(readWorkFile(workFile).revisions).toMatchObject([{ cell, text }]);
  expect(await decodeLink(hash)).toEqual({ cell, code: text });
});
