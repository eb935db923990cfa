/** Where step 14's controls write their values. */
import { codeOf } from '../../places/code.ts';
import { formatLiteral } from '../../places/constants.ts';
import { literal, property } from '../../places/literal.ts';
import { type Place, type Places, Unsure } from '../../places/place.ts';

/** What the programs give a plugin whose file has no weight. */
const DEFAULT_WEIGHT = 3;

const yourWeight: Place = {
  file: 'plugin.ts',
  older: property('const yours = {', 'weight'),
  find(text) {
    const found =
      literal('export const weight = ').find(text) ?? literal('export const weight: number = ').find(text);
    if (found) return found;
    const code = codeOf(text);
    const own = code.matches('weight').find(({ isCode, first }) => {
      const parent = code.parents[first] ?? -1;
      return isCode && (parent < 0 || /^(?:export|const|let)$/.test(code.textAt(parent - 1) ?? ''));
    });
    if (own && !/\bexport\b[^;=]*\bweight\b/.test(text))
      throw new Unsure('needs “export” before your weight');
    if (own) throw Unsure.edited(text, own.range[0]);
    return {
      value: DEFAULT_WEIGHT,
      write: (value) => `${text.trimEnd()}\n\nexport const weight = ${formatLiteral(value)};`,
    };
  },
};

const favorite: Place = {
  file: 'plugin.ts',
  isSample: true,
  older: { ...literal('node.name === '), isSample: true },
  // A reader who replaces the rule may leave the constant behind.
  find: (text) =>
    codeOf(text).matches('favorite').length > 1 ? literal('const favorite = ').find(text) : undefined,
};

/** The workbench has these, too. */
export const pluginSettings: Places = { favorite, yourWeight };

export const settings: Places = {
  ...pluginSettings,
  taintWeight: property("name: 'TaintToleration'", 'weight'),
  roomWeight: property("name: 'NodeResourcesFit'", 'weight'),
};
