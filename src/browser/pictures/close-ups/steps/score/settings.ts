/** Where step 14's controls write their values. */
import { searchCode } from '../../../../../explain/code/search-code.ts';
import { literal, property } from '../../places/literal.ts';
import { formatLiteral } from '../../places/literal-text.ts';
import { AmbiguousSettingError, type Place, type Places, unmarked } from '../../places/place.ts';

/** The weight that a plugin gets if its file doesn't export one. */
const DEFAULT_WEIGHT = 3;

const yourWeight: Place = {
  file: 'plugin.ts',
  find(text) {
    // A brought file exports another name as `weight`, if the reader has a `weight` of their own.
    const alias = /^export \{ (\w+) as weight \}/m.exec(text)?.[1];
    const declared = alias ? `const ${alias}` : 'export const weight';
    const exportedWeight =
      literal(`${declared} = `).find(text) ?? literal(`${declared}: number = `).find(text);
    if (exportedWeight) return exportedWeight;
    const code = searchCode(text);
    const declaration = code.matches('weight').find(({ isCode, first }) => {
      const parent = code.parents[first] ?? -1;
      return isCode && (parent < 0 || /^(?:export|const|let)$/.test(code.textAt(parent - 1) ?? ''));
    });
    if (declaration && !/\bexport\b[^;=]*\bweight\b/.test(text))
      throw new AmbiguousSettingError('needs “export” before your weight');
    if (declaration) throw AmbiguousSettingError.edited(text, declaration.range[0]);
    return {
      value: DEFAULT_WEIGHT,
      write: (value) => `${text.trimEnd()}\n\nexport const weight = ${formatLiteral(value)};`,
    };
  },
};

const favorite: Place = {
  file: 'plugin.ts',
  // Ignore `const favorite` if it's unused, as it is when the reader has rewritten the sample plugin.
  find: (text) =>
    searchCode(text).matches('favorite').length > 1 ? literal('const favorite = ').find(text) : undefined,
};

/** The settings in plugin.ts, which this step shares with the workbench. */
export const pluginSettings: Places = { favorite, yourWeight };

export const settings: Places = {
  favorite,
  yourWeight: unmarked(yourWeight),
  taintWeight: unmarked(property("name: 'TaintToleration'", 'weight')),
  roomWeight: unmarked(property("name: 'NodeResourcesFit'", 'weight')),
};
