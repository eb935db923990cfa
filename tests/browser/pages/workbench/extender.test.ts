// @module-tag slow
/** Tests the workbench's advice for `one-pod extender`: the `--weight` flag, and unsupported plugins. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { pluginSettings } from '../../../../src/browser/pictures/close-ups/steps/score/settings.ts';
import { ofKind } from '../../../../src/explain/questions/run.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';
import { adviceFor } from './run-plugin.ts';

const pluginWith = (members: string): string => `export const plugin = { name: 'Yours', ${members} };\n`;
const SCORES = pluginWith('score: () => 1');
const configWith = (plugins: string): string =>
  `apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nprofiles: [{ plugins: { ${plugins} } }]`;

test.for([
  ['score', 3],
  ['filter', 1],
] as const)(
  'on the %s workbench, a plugin’s weight defaults to %i, as in the lesson',
  async ([name, weight]) => {
    expect((await adviceFor(name, SCORES)).flags).toBe(`--weight ${weight}`);
    const lesson = withFile(readCardText(`steps/${name}.ts`), 'plugin.ts', SCORES);
    const [scored] = ofKind((await runText(lesson)).events, 'nodes.scored');
    expect(scored?.data.plugins.find(({ plugin }) => plugin === 'Yours')?.weight).toBe(weight);
    if (name === 'score') expect(readSettings(lesson, pluginSettings)['yourWeight']).toBe(weight);
  },
);

test.for<[string, (string | undefined)?, string?]>([
  [`${SCORES}export const weight = 5;`],
  [`${SCORES}export const weight = 2 * 4;`],
  [pluginWith('filter() {}')],
  [`${SCORES}// export const weight = 3;`, '--weight 3'],
  [`${SCORES}const weight = 9; export const weights = 3;`, '--weight 3'],
  [
    `${SCORES}export const weight = 5;`,
    '--weight 7',
    configWith('score: { enabled: [{ name: Yours, weight: 7 }] }'),
  ],
])(
  'the command only gets --weight if plugin.ts doesn’t export the weight that ran (%#)',
  async ([plugin, flags, config]) => {
    expect(await adviceFor('score', plugin, config)).toEqual(
      flags ? { flags, message: expect.any(String) } : {},
    );
  },
);

test.for([
  [pluginWith("create: () => ({ score: () => 1, ['post' + 'Bind']() {} })"), 'Yours uses PostBind.'],
  [pluginWith('filter() {}, reserve() {}, permit() {}'), 'Yours uses Reserve and Permit.'],
  [pluginWith('preScore() {}'), 'no plugin that filters or scores'],
  [`${SCORES}export const weight = -2;`, 'is -2'],
] as const)(
  'the page warns about a plugin that the extender would refuse (%#)',
  async ([plugin, expected]) => {
    expect(await adviceFor('score', plugin)).toEqual({
      isRefused: true,
      message: expect.stringContaining(expected),
    });
  },
);

test('a disabled extension point causes no warning, and a plugin that crashes gets “no result”', async () => {
  const off = configWith('postBind: { disabled: [{ name: "*" }] }');
  expect(await adviceFor('filter', pluginWith('filter() {}, postBind() {}'), off)).toEqual({});
  expect((await adviceFor('score', `${SCORES}throw new Error();`)).message).toContain('no result');
});

test('every scoring sample exports its weight', () => {
  const lacksWeight = (file: string): boolean => {
    const text = readFileSync(file, 'utf8');
    return /\bscore[(:]/.test(text) && !text.includes('export const weight');
  };
  expect(globSync('content/**/{plugin,starter-*}.ts').filter(lacksWeight)).toEqual([]);
});
