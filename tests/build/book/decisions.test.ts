import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('docs/decisions/README.md links to every decision record', () => {
  const index = readFileSync('docs/decisions/README.md', 'utf8');
  const missing = readdirSync('docs/decisions').filter(
    (name) => /^\d/.test(name) && !index.includes(`](${name})`),
  );
  expect(missing, 'add these to docs/decisions/README.md').toEqual([]);
});
