/** Tests the workbenches' programs: their controls, goals, plugin object and downloads. */
import { describe, expect, test } from 'vitest';
import { withoutBusyDay } from '../../../../src/browser/pages/workbench/files/without-busy-day.ts';
import { hasBooksInput } from '../../../../src/browser/pages/workbench/input-file.ts';
import { readSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  addFunctionToPlugin,
  findUnlistedFunction,
} from '../../../../src/browser/widgets/close-up/unlisted-functions.ts';
import { workbenches, workbenchKey } from '../../../../src/explain/workbenches.ts';
import { workbenchSolutions } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { joinFiles } from '../../../../src/runtime/card-text.ts';
import { parseCard } from '../../../../src/runtime/parse-card.ts';
import { withClusterInView } from '../../../../src/workshop/participant/contest.ts';
import { runText } from '../../../content/run-cell.ts';
import { closeUpOf } from '../../../released/recordings.ts';
import { play } from './play.ts';

describe.each(workbenches)('$name', async (workbench) => {
  const key = workbenchKey(workbench);
  const [closeUp, original] = [await closeUpOf(key), readCardText(key)];

  test('each control finds its setting', () => {
    expect(Object.keys(readSettings(original, closeUp.settings))).toEqual(Object.keys(closeUp.settings));
  });

  test.each([...closeUp.goals.keys()])(
    'goal %i is met by its own solution, but not by the previous one',
    { tags: ['slow'] },
    async (goal) => {
      const answers = workbenchSolutions[workbench.name];
      expect((await play(closeUp, answers[goal - 1], goal)).isGoalMet).toBe(false);
      expect((await play(closeUp, answers[goal], goal)).isGoalMet).toBe(true);
    },
  );

  test('hasBooksInput ignores comments, but detects changed nodes or objects', () => {
    const noted = original.replaceAll('\napiVersion', '\n\n# Mine\napiVersion');
    const changed = original.replace(/cpu: 8|name: plain/, '$&0');
    expect([noted, changed].map((text) => hasBooksInput(text, original))).toEqual([true, false]);
  });

  test('a download of the program runs without the card’s YAML files', async () => {
    const { first, others, ruleFile = '' } = parseCard(original);
    const text = joinFiles({ first: withoutBusyDay(first), others: { [ruleFile]: others[ruleFile] ?? '' } });
    expect(await runText(text)).toMatchObject({ error: undefined });
  });
});

test('hasBooksInput is false for the contest’s other clusters', () => {
  const original = readCardText('workbench/score.ts');
  expect(hasBooksInput(withClusterInView(original, 1, 'kind: Node'), original)).toBe(false);
});

describe.each([
  ['the lesson', readCardText('steps/score.ts')],
  ['the workbench', readCardText('workbench/score.ts')],
])('in %s', (_, book) => {
  const body = '{ for (const each of scores) each.score = Math.min(100, each.score); }';
  test.each([`function normalizeScore(scores) ${body}`, `const normalizeScore = (scores) => ${body};`])(
    'normalizeScore outside the plugin object is detected, and works once it’s added (%#)',
    async (declaration) => {
      expect(findUnlistedFunction(book)).toBeUndefined();
      const text = book
        .replace(/(return|:) 0;/, '$1 2000;')
        .replace(/let handle|export const weight/, `${declaration}\n$&`)
        .replace('  figures,', '$& days: 1,');
      expect(findUnlistedFunction(text)).toBe('normalizeScore');
      expect((await runText(text)).readerErrors?.[0]?.message).toContain('normalizeScore');
      const listed = addFunctionToPlugin(text, 'normalizeScore');
      expect(findUnlistedFunction(listed)).toBeUndefined();
      expect(await runText(listed)).toMatchObject({ error: undefined, readerErrors: [] });
    },
  );

  test('a helper that the plugin calls isn’t reported as missing from the plugin object', () => {
    const helper = 'function filter(node) { return node.pods.length; }';
    expect(
      findUnlistedFunction(
        book
          .replace(/(return|:) 0;/, '$1 filter(node);')
          .replace(/let handle|export const weight/, `${helper}\n$&`),
      ),
    ).toBeUndefined();
  });
});
