import { fetchJson } from '../../base/dom/fetch-json.ts';
import { addIndexHtml } from '../../base/dom/page-address.ts';
import { load } from '../../base/loading/load.ts';

/** Returns the URL of the page that has a program's card, or undefined if the book has no such card. */
export async function findPageOfCell(key: string): Promise<URL | undefined> {
  const list = new URL(document.body.dataset['cellsUrl'] ?? '', document.baseURI);
  const pages = await load('the list of programs', () => fetchJson<Record<string, string>>(list));
  const path = new Map(Object.entries(pages)).get(key);
  return path === undefined ? undefined : addIndexHtml(new URL(path, list));
}

/** Redirects to a page, with the given URL hash. Returns false if there's no page, or if it's this one. */
export function redirectTo(page: URL | undefined, hash = location.hash): boolean {
  if (!page || page.pathname === location.pathname) return false;
  location.replace(page.href + hash);
  return true;
}

/** Redirects to the page that has the given program. Returns false if no other page has it. */
export const redirectToCell = async (key: string, hash = location.hash): Promise<boolean> =>
  redirectTo(await findPageOfCell(key), hash);
