/**
 * Tests the exercises that are answered in YAML, including answers that earlier releases saved as TypeScript.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readWorkFile } from '../../src/browser/state/saved-work/work-file.ts';
import { buildCardProgram } from '../../src/browser/widgets/cell/source.ts';
import type { Check } from '../../src/explain/exercise/checks.ts';
import { contentIndex } from '../../src/generator/content/content-index.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { CELLS_FOLDER, programFor, runText } from './run-cell.ts';

const read = (file: string): string => readFileSync(join(CELLS_FOLDER, file), 'utf8');

/** Runs the exercise `key` with the answer `text`, and returns the messages of the failed checks. */
async function failures(key: string, text: string): Promise<string[]> {
  const { check } = (await import(join(CELLS_FOLDER, key.replace(/\.ts$/, '/check.ts')))) as { check: Check };
  const { events, error } = await runText(programFor(key, text));
  expect(error).toBeUndefined();
  return check(events).flatMap(({ passed, words }) => (passed ? [] : [words]));
}

const saved = readWorkFile(readFileSync(join(import.meta.dirname, 'typescript-answers.json'), 'utf8'));

describe('an answer that was saved as TypeScript', () => {
  test.each(saved.revisions)('opens whole in the exercise’s YAML file: $cell', ({ cell, text }) => {
    expect(contentIndex().cells.get(cell)?.exercise).toBeDefined();
    const card = readCard(cell);
    expect(buildCardProgram(card, text).files[card.yaml?.name ?? '']).toBe(text);
  });
});

describe('a reader’s YAML', () => {
  const solution = read('life/no-endpoints/solution.yaml');

  test.each([
    ['a BOM and CRLF', `\ufeff${solution.replaceAll('\n', '\r\n')}`],
    ['empty documents', `---\n# Nothing\n---\n${solution}---\n\n---`],
    ['what would end a string in TypeScript', `# \`\${a}\` \\ "'\n${solution}`],
  ])('can have %s', async (_name, text) => {
    expect(await failures('life/no-endpoints.ts', text)).toEqual([]);
  });

  const exercises = globSync('*/*.ts', { cwd: CELLS_FOLDER })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => readCard(file).yaml);

  test.for(exercises)(
    'fails a check without crashing if it’s empty or broken, in %s',
    { tags: ['slow'] },
    async (key) => {
      const other = 'apiVersion: v1\nkind: Namespace\nmetadata:\n  name: other\n';
      for (const text of ['', 'kind: Pod\n\tspec: [', other])
        expect(await failures(key, text)).not.toEqual([]);
    },
  );
});
