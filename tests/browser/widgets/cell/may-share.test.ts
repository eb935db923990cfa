/** What the question before a link, a submission, a handout or a download would list. */
import { basename } from 'node:path';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { flaggedIn } from '../../../../src/browser/base/dom/may-leave.tsx';
import { filesIn } from '../../../../src/browser/widgets/cell/save-work-file.ts';
import { bookTexts, type CellSource, tabsOf } from '../../../../src/browser/widgets/cell/source.ts';
import { withStarter } from '../../../../src/browser/widgets/cell/with-starter.ts';
import { readCard } from '../../../../src/build/book/card-files.ts';
import { finaleAnswer } from '../../../../src/build/book/scheduler-answers.ts';
import { startersOf } from '../../../../src/build/book/starters.ts';
import { goalsOf } from '../../../../src/build/book/step-goals.ts';
import { toYaml } from '../../../../src/engine/api/encoding/yaml.ts';
import { clusterYamlOf } from '../../../../src/engine/workbench/comparison/from-export.ts';
import { splitFiles, withFile } from '../../../../src/runtime/card-text.ts';
import { cloudExport } from '../../../engine/workbench/comparison/clusters.ts';
import { cases } from '../../../soak.ts';

const MARK = 'hunter2';
const STEPS = ['mutating-admission', 'validating-admission', 'filter', 'score'];
const cards = STEPS.map((step) => readCard(`steps/${step}.ts`));

const asked = (source: CellSource, text: string): string[] =>
  flaggedIn(Object.entries(tabsOf(source, text)), bookTexts(source)).map((line) => line.text);

const revision = (cell: string, text: string, at: number) =>
  ({ cell, text, at, began: at, tab: 'a', reason: 'typed' }) as const;

const podWith = (container: object): object => ({
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: { containers: [{ name: 'a', ...container }], tolerations: [{ key: 'a', value: 'b' }] },
});
const objects = [
  podWith({ env: [{ name: 'A', value: MARK }] }),
  podWith({ env: [{ name: 'A', value: `one\n${MARK}\n` }] }),
  podWith({ args: ['-p', MARK] }),
  podWith({ command: ['sh', '-c', `login ${MARK}\nserve\n`] }),
  podWith({ readinessProbe: { httpGet: { httpHeaders: [{ name: 'Authorization', value: MARK }] } } }),
  { data: { a: MARK }, kind: 'Secret' },
  { kind: 'Secret', stringData: { name: MARK } },
  { data: { url: `postgres://me:${MARK}@db` }, kind: 'ConfigMap' },
  { kind: 'Database', spec: { adminPassword: MARK } },
  [{ op: 'replace', path: '/spec/containers/0/env/0/value', value: MARK }],
];
const containers: ((object: object) => object)[] = [
  (object) => object,
  (object) => ({ items: [{ data: { a: 'b' }, kind: 'ConfigMap' }, object], kind: 'List' }),
  (object) => ({ kind: 'Pod', metadata: { annotations: { copy: JSON.stringify(object) } } }),
  (object) => ({ kind: 'ConfigMap', data: { 'a.yaml': toYaml(object) } }),
];
const formats: ((object: object) => string)[] = [
  toYaml,
  (object) => JSON.stringify(object),
  (object) => JSON.stringify(object, null, 4),
  (object) => JSON.stringify(object).replace(/"(\w+)":/g, '$1: '),
];
const copies: ((text: string) => string)[] = [
  (text) => text,
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => text.replace(/^/gm, '      '),
  (text) => text.replace(/^/gm, '# '),
  (text) => text.replace(/^/gm, '// '),
  (text) => `$ kubectl get all -o yaml\n${text}`,
  (text) => `Try this:\n\`\`\`yaml\n${text}\n\`\`\``,
  (text) => `const mine = \`\n${text}\`;`,
  (text) => `const mine = ${JSON.stringify(text)};`,
  (text) => text.slice(0, text.indexOf(MARK) + MARK.length),
];

test('a password that’s pasted anywhere into any tab is listed, also after it’s deleted again', () => {
  const tabs = cards.flatMap((source) =>
    Object.entries({ '': splitFiles(source.original).first, ...splitFiles(source.original).others }).map(
      ([name, content]) => ({ source, name: name || undefined, lines: content.split('\n') }),
    ),
  );
  const pastes = fc
    .tuple(
      fc.constantFrom(...objects),
      fc.constantFrom(...containers),
      fc.constantFrom(...formats),
      fc.constantFrom(...copies),
    )
    .map(([object, contain, format, copy]) => copy(format(contain(object))));
  for (const { source, name, lines } of tabs)
    fc.assert(
      fc.property(pastes, fc.nat(lines.length), (paste, at) => {
        const text = withFile(source.original, name, lines.toSpliced(at, 0, paste).join('\n'));
        // A copy of an object in a string can be folded anywhere, and then only the line with the key is listed.
        const expected = /copy|a\.yaml/.test(paste) ? /./ : MARK;
        expect(asked(source, text).join('\n')).toMatch(expected);
        const revisions = [revision(source.key, text, 1), revision(source.key, source.original, 2)];
        const inWorkFile = flaggedIn(filesIn({ revisions }), bookTexts(source));
        expect(inWorkFile.map((line) => line.text).join('\n')).toMatch(expected);
      }),
      { seed: lines.length, numRuns: cases(20) },
    );
});

test('a work file lists a line once, and says if it’s only in the history', () => {
  const text = (yaml: string): string => withFile(`const token = '${MARK}';`, 'pod.yaml', yaml);
  const revisions = [revision('a.ts', text('pwd: a\npwd: b'), 1), revision('a.ts', text('pwd: b'), 2)];
  expect(flaggedIn(filesIn({ revisions }))).toEqual([
    { name: 'a.ts', number: 1, text: `const token = '${MARK}';` },
    { name: 'pod.yaml of a.ts', number: 1, text: 'pwd: b' },
    { name: 'pod.yaml of a.ts, in its history', number: 1, text: 'pwd: a' },
  ]);
});

test('the finale’s answer has no such lines', () => {
  expect(flaggedIn([['score.ts', finaleAnswer]])).toEqual([]);
});

test('a cleaned export has no such lines', async () => {
  const exported = cloudExport(12, 60);
  expect(flaggedIn([['a', exported]])).not.toEqual([]);
  expect(flaggedIn([['a', (await clusterYamlOf([exported])).yaml]])).toEqual([]);
});

test.for(cards)('the starters and the workshop’s answers for $key have none', async (source) => {
  const starters = startersOf(source.key);
  expect(starters).not.toEqual([]);
  for (const starter of starters)
    expect(asked(source, withStarter(source.original, source.original, starter))).toEqual([]);
  const answers = (await goalsOf(basename(source.key, '.ts'))).flatMap(({ changes }) => changes);
  expect(answers).not.toEqual([]);
  expect(
    flaggedIn(
      answers.map(({ file, code }) => [file, code]),
      bookTexts(source),
    ),
  ).toEqual([]);
});
