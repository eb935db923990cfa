import { expect, test } from 'vitest';
import { collectRuleFiles } from '../../../../src/browser/pages/workbench/files/rule-files.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { parseCard } from '../../../../src/runtime/parse-card.ts';
import { podOn, startListWatchServer } from '../../../cli/list-watch-server.ts';
import { startService } from '../../../cli/running-service.ts';

const book = readCardText('workbench/score.ts');
const PLUGIN = "const plugin = { name: 'Mine', score: () => points };";
const IMPORT = "import { points } from './figures.ts';";
const FIGURES = "import '#engine';\nexport const figures = {};\nexport const points = 70;";
const inProgram = book.replace("import { plugin } from './plugin.ts';", `${IMPORT}\n${PLUGIN}`);

const filesOf = (text: string) =>
  collectRuleFiles(parseCard(withFile(text, 'figures.ts', FIGURES)), 'plugin.ts');

test.each([
  ['its tab', withFile(book, 'plugin.ts', `${IMPORT}\nexport ${PLUGIN}`), []],
  [
    'a program with the import in a comment',
    inProgram.replace('import * as yours', 'const yours = {}; // $&'),
    [],
  ],
  ['a program that still imports the weight', inProgram, ['plugin-tab.ts']],
])('the download includes the plugin and its imports when the plugin is in %s', (_, text, more) => {
  expect(filesOf(text)['plugin.ts']).toContain(PLUGIN);
  expect(Object.keys(filesOf(text))).toEqual(['plugin.ts', ...more, 'figures.ts']);
});

test('the extender runs a download of several files', { tags: ['slow'] }, async () => {
  const { kubeconfig, close } = await startListWatchServer({ nodes: [{ metadata: { name: 'a' } }] });
  const extender = await startService('extender plugin.ts', { ...filesOf(inProgram), kubeconfig });
  const scores = await extender
    .post('/prioritize', { Pod: podOn(undefined, 'web'), NodeNames: ['a'] })
    .finally(extender.stop)
    .finally(close);
  expect(scores).toEqual([{ Host: 'a', Score: 7 }]);
});
