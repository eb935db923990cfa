/** The banner that says which parts of the page couldn't be loaded. */
import { createBanner } from '../dom/banner.ts';

const banner = createBanner();

export function showMissingParts(names: readonly string[]): void {
  if (names.length === 0) return banner.hide();
  const advice =
    location.protocol === 'file:'
      ? 'That needs a server. Run node serve.mjs in the workshop pack.'
      : 'Check your connection. The page keeps trying.';
  const list = new Intl.ListFormat('en', { type: 'disjunction' }).format(new Set(names));
  banner.show(`Couldn’t load ${list}. ${advice}`);
}
