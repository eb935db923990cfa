/** The small control plane's five cards, as 5c7b100b had them, still run next to today's other parts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runAsBuilt } from '../content/run-cell.ts';

const cards: Record<string, string> = JSON.parse(readFileSync('tests/released/5c7b100b/small.json', 'utf8'));

test.each([
  ['store', /watch: pods\/nginx is Running.*watch: pods\/redis is deleted/s],
  ['registry', /pod\/nginx replaced.*\(Conflict\).*ana=yes,run=nginx/s],
  ['admission', /no team "crypto".*nginx +Pending +<none> +run=nginx,team=web/s],
  ['scheduler', /nginx +Pending +node-1\nredis +Pending +node-2/],
  ['kubelet', /nginx +Running +node-1/],
])('%s.ts, with its commands.yaml', { tags: ['slow'] }, async (part, printed) => {
  const { shown, error } = await runAsBuilt(`content/cells/small/${part}.ts`, cards[`small/${part}.ts`]);
  expect(error).toBeUndefined();
  expect(shown.join('\n')).toMatch(printed);
});
