import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('the index of the decisions links to each of them', () => {
  const index = readFileSync('docs/decisions/README.md', 'utf8');
  const missing = readdirSync('docs/decisions').filter(
    (name) => /^\d/.test(name) && !index.includes(`](${name})`),
  );
  expect(missing, 'add these to docs/decisions/README.md').toEqual([]);
});
