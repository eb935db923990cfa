import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { generateTypeFiles } from '../../scripts/api-types/type-files.ts';

test("the API's generated types are up to date", async () => {
  const files = await generateTypeFiles();
  expect(files.get('core-v1.ts')).toContain('export interface Pod {');
  for (const [name, text] of files) {
    const stored = readFileSync(new URL(`../../src/api/generated/${name}`, import.meta.url), 'utf8');
    expect(stored, `${name} differs. Run: npm run generate:types`).toBe(text);
  }
});
