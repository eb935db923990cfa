/** Tests that however a reader reformats a step's files, a control changes only its value or is disabled. */
import { globSync } from 'node:fs';
import { basename } from 'node:path';
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { tokenizer } from 'acorn';
import * as fc from 'fast-check';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments, visit } from 'yaml';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { ControlsContext } from '../../../../src/browser/pictures/close-ups/kit/controls.tsx';
import { loadCloseUpOf } from '../../../../src/browser/pictures/close-ups/load-close-up.ts';
import {
  describeMissingSettings,
  readSettings,
  type Setting,
  type Settings,
  withSettings,
} from '../../../../src/browser/pictures/close-ups/settings.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { isYaml, joinFiles, splitFiles } from '../../../../src/runtime/card-text.ts';
import { controlValues } from './control-values.ts';

/** Generates a reader's coding style, and extra code of theirs. */
const habits = fc.record({
  hasDoubleQuotes: fc.boolean(),
  hasNoSemicolons: fc.boolean(),
  breaksCalls: fc.boolean(),
  hasComments: fc.boolean(),
  indent: fc.constantFrom(2, 4),
  isFlow: fc.boolean(),
  /** The index of the statement above which the extra code is inserted. */
  position: fc.nat(30),
  /** The index of a statement to copy into the extra code, so that a control may match twice. */
  copied: fc.option(fc.nat(30), { freq: 2 }),
});
type Habits = typeof habits extends fc.Arbitrary<infer Value> ? Value : never;

const tokensIn = (program: string): { text: string; start: number; end: number }[] =>
  [...tokenizer(program, { ecmaVersion: 'latest' })].map(({ start, end }) => ({
    text: program.slice(start, end),
    start,
    end,
  }));

const isString = (text: string): boolean => /^(['"]).*\1$/.test(text);
const unquoted = (text: string): string => text.slice(1, -1).replace(/\\(['"])/g, '$1');

function reformat(program: string, habits: Habits): string {
  const tokens = tokensIn(program);
  const pieces = tokens.map(({ text, start, end }, index) => {
    const gap = program.slice(tokens[index - 1]?.end ?? 0, start);
    const isInTemplate = program.slice(0, start).split('`').length % 2 === 0;
    if (isInTemplate) return gap + text;
    if (isString(text) && habits.hasDoubleQuotes) return `${gap}"${unquoted(text).replaceAll('"', '\\"')}"`;
    if (text === ';' && habits.hasNoSemicolons && /^(?:\n|$)/.test(program.slice(end))) return gap;
    if (text === '(' && habits.breaksCalls) return `${gap}(${habits.hasComments ? ' /* mine */' : ''}\n  `;
    return gap + text;
  });
  return pieces.join('') + program.slice(tokens.at(-1)?.end ?? 0);
}

function withOwnLines(program: string, habits: Habits): { program: string; own: string } {
  const statements = program.split(/(?<=^(?:\S.*)?[;}]\n)(?=\n*[\w/])/m);
  const copies = statements.filter((each) => !/^import /m.test(each));
  const copy = habits.copied === null ? '' : copies[habits.copied % copies.length];
  const comments = habits.hasComments ? `${program.replace(/^/gm, '// ')}\n/* it's "mine" */\n` : '';
  const own = `${comments}async function mine() {\nconst pattern = /['\`]/, half = (1 + 2) / 2;\n${copy}\n}\n`;
  const at = habits.position % statements.length;
  const [above, below] = [statements.slice(0, at), statements.slice(at)].map((part) =>
    reformat(part.join(''), habits),
  );
  return { program: `${above}${own}${below}`, own };
}

const OWN_OBJECT = 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mine }\n---\n';

function reformatYaml(text: string, habits: Habits): string {
  const documents = parseAllDocuments(text, { version: '1.1' }).map((document) => {
    visit(document, {
      Collection: (key, node) => void (node.flow = habits.isFlow && key === 'value'),
      Scalar(key, node) {
        if (key === 'key') return;
        if (habits.hasDoubleQuotes && typeof node.value === 'string') node.type = 'QUOTE_DOUBLE';
        if (habits.hasComments) node.comment = ' image: mine';
      },
    });
    return document.toString({ indent: habits.indent, directives: false });
  });
  return OWN_OBJECT + documents.join('---\n');
}

/** Returns a program's tokens without quotes, commas and semicolons, to compare it regardless of style. */
const normalizedTokens = (program: string): string[] =>
  tokensIn(program).flatMap(({ text }) =>
    /^[;,]?$/.test(text) ? [] : isString(text) ? unquoted(text) : text,
  );

const objectsIn = (text = ''): unknown[] =>
  parseAllDocuments(text, { version: '1.1' }).map((document) => [document.errors, document.toJS()]);

const steps = globSync('content/steps/*.mdx').map((file) => `steps/${basename(file, '.mdx')}`);
const workbenches = ['workbench/score', 'workbench/mutate', 'workbench/validate'];

describe.each([...steps, ...workbenches])('%s', async (name) => {
  const closeUp = (await loadCloseUpOf(`${name}.ts`)) as CloseUp;
  const [book, places = {}] = [readCardText(closeUp.program), closeUp.settings];
  const movesIn = (settings: Settings): [string, Setting][] =>
    controlValues(
      renderToString(h(ControlsContext.Provider, { value: { settings } }, h(closeUp.Controls, {}))),
      settings,
    );
  const moves = movesIn(readSettings(book, places));
  const move = fc.constantFrom(...moves);

  test('each control changes only its own value, or is disabled', { tags: ['slow'] }, async () => {
    const property = fc.property(habits, move, move, (habits, earlier, [name, value]) => {
      const original = withSettings(book, Object.fromEntries([earlier]), places);
      const { first, others } = splitFiles(original);
      const { program, own } = withOwnLines(first, habits);
      const files = [...new Set(Object.values(places).flatMap(({ file }) => file ?? []))];
      const tabs = files.map((file) => [
        file,
        (isYaml(file) ? reformatYaml : reformat)(others[file] ?? '', habits),
      ]);
      const edited = joinFiles({ first: program, others: { ...others, ...Object.fromEntries(tabs) } });
      const changed = withSettings(edited, { [name]: value }, places);
      const withoutOwn = edited.replace(own, '');
      expect(readSettings(withoutOwn, places), 'no format grays a control').toEqual(
        readSettings(original, places),
      );
      if (name in describeMissingSettings(edited, places)) return void expect(changed).toBe(edited);

      const [got, wanted] = [
        splitFiles(changed),
        splitFiles(withSettings(original, { [name]: value }, places)),
      ];
      expect(got.first).toContain(own);
      expect(got.first.split('/* mine */').length).toBe(program.split('/* mine */').length);
      expect(normalizedTokens(got.first.replace(own, ''))).toEqual(normalizedTokens(wanted.first));
      for (const file of files)
        if (!isYaml(file))
          expect(normalizedTokens(got.others[file] ?? '')).toEqual(
            normalizedTokens(wanted.others[file] ?? ''),
          );
        else expect(objectsIn(got.others[file])).toEqual(objectsIn(OWN_OBJECT + wanted.others[file]));
    });
    await fc.assert(property, { seed: 1, numRuns: scaleForSoak(25), endOnFailure: true });
  });
});
