/** Moves the scheduler plugin of an older program of step 13 or 14 into the book's, with its helpers and settings. */
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';

/** In an older program, the reader's code ends at this line, which lists the plugin's functions. */
const PLUGIN = /^const yours\b[^=]*= \{\s*name: 'Yours',([\s\S]*?)\};$/m;
const FUNCTION = /^(?:\/\/.*\n)*function (?:score|filter)\([\s\S]*?^\}/m;
const IMPORT = /^import (type )?\{([^}]*)\} from '#engine';?\n/gm;

/** Undefined if either program has no such plugin. */
export function withMovedPlugin(older: string, original: string, places: Places = {}): string | undefined {
  const plugin = PLUGIN.exec(older);
  if (!plugin || !FUNCTION.test(original)) return undefined;
  const settings = settingsIn(older);
  let code = older
    .slice(0, plugin.index)
    .replace(IMPORT, '')
    .replace('=== favorite', () => `=== '${settings['favorite']}'`);
  for (const name of Object.keys(settings)) {
    const rest = code.replace(new RegExp(`^const ${name} = .*\n`, 'm'), '');
    const isUsed = new RegExp(`(?<!\\.)\\b${name}\\b`).test(rest.replace(/\/\/.*|'[^'\n]*'/g, ''));
    if (!isUsed) code = rest;
  }
  const imports = (whole: string, type: string | undefined): string => {
    const added = namesIn(older, type).filter((name) => !namesIn(original, type).includes(name));
    return added.length > 0 ? `${whole}import ${type ?? ''}{ ${added.join(', ')} } from '#engine';\n` : whole;
  };
  return withSettings(original, settings, places)
    .replace(IMPORT, imports)
    .replace(/(\{ name: 'Yours',) (?:score|filter) \}/, (_, start) => `${start}${plugin[1]}}`)
    .replace(FUNCTION, () => code.trim());
}

const namesIn = (program: string, type: string | undefined): string[] =>
  [...program.matchAll(IMPORT)].flatMap(([, kind, names = '']) =>
    kind === type ? (names.match(/\w[\w ]*\w/g) ?? []) : [],
  );
