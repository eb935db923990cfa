/**
 * Gives a page's scripts the same place and order in every build. Astro puts a component's script next to
 * the instance that's rendered first, and in MDX that depends on which program finishes first.
 */
import type { ParsedHtml, Tag } from './parsed-html.ts';

/** The components with a script that an MDX text can contain, in the order in which their scripts run. */
const TEXT_COMPONENTS = ['Cell', 'OpenLinks', 'ShowBytes', 'SmallDownload', 'TakeAlong', 'More'];

export const isBundledScript = ({ name, attributes }: Tag): boolean =>
  name === 'script' && attributes['src']?.includes('/_astro/') === true;

/** Moves the bundled scripts to the page's end. They're modules, so they only run after parsing anyway. */
export function orderScripts(page: ParsedHtml): void {
  const scripts = page.tags.filter(isBundledScript);
  const inText = TEXT_COMPONENTS.flatMap((name) =>
    scripts.filter(({ attributes }) => attributes['src']?.includes(`/${name}.astro`)),
  );
  const ordered = new Set(scripts.flatMap((script) => (inText.includes(script) ? inText : script)));
  for (const script of ordered) page.moveToEnd(script);
}
