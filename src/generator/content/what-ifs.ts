/** The `<WhatIf>` buttons in a step's text, and the programs that they run. */
import { createRequire } from 'node:module';
import { basename, resolve } from 'node:path';
import { type MdastNode, mdxToMdast } from 'satteri';
import { parse } from 'yaml';
import { type Places, withSettings } from '../../browser/pictures/close-ups/settings.ts';
import type { WhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import { readCardText } from '../programs/card-files.ts';
import { attribute, childrenOf, componentNameOf } from './mdx/mdx.ts';
import { readText } from './read-text.ts';

export function whatIfsIn(text: string): WhatIf[] {
  const visit = (node: MdastNode): WhatIf[] => {
    if (componentNameOf(node) !== 'WhatIf') return childrenOf(node).flatMap(visit);
    // An object of literals is also valid YAML.
    const set = parse(attribute(node, 'set') ?? '{}');
    return [{ button: attribute(node, 'button') ?? '', set, slides: attribute(node, 'slides') !== 'false' }];
  };
  return visit(mdxToMdast(text));
}

/** Returns the settings that a step's text invites the reader to, with `<span data-control="…">`. */
export const invitedSettingsIn = (text: string): string[] =>
  [...text.matchAll(/ data-control="(.*?)"/g)].flatMap(([, names = '']) => names.split(' '));

/** Returns a step's program with the settings of this button applied. `program` is `steps/NAME.ts`. */
export function programOfWhatIf(program: string, button: string): string {
  const step = basename(program, '.ts');
  const whatIf = whatIfsIn(readText(`content/steps/${step}.mdx`)).find((each) => each.button === button);
  if (!whatIf) throw new Error(`content/steps/${step}.mdx has no <WhatIf button="${button}">`);
  return programWithSettings(program, whatIf.set);
}

/** Returns a step's program with its controls set to these values. */
function programWithSettings(program: string, set: WhatIf['set']): string {
  const step = basename(program, '.ts');
  // `npm run prose` runs without a bundler, so it can load a close-up's settings, but not its JSX.
  const file = resolve(`src/browser/pictures/close-ups/steps/${step}/settings.ts`);
  const { settings } = createRequire(file)(file) as { settings: Places };
  return withSettings(readCardText(program), set, settings);
}
