import { fetchJson } from '../../base/dom/fetch-json.ts';
import { addIndexHtml } from '../../base/dom/page-address.ts';

/**
 * Redirects to the page that has the given program, keeping the URL hash. Returns false if no other page has
 * it.
 */
export async function redirectToCell(file: string, hash = location.hash): Promise<boolean> {
  const list = document.querySelector<HTMLElement>('[data-cells-url]')?.dataset['cellsUrl'];
  if (!list) return false;
  const address = new URL(list, document.baseURI);
  const paths = await fetchJson<Readonly<Record<string, string>>>(address);
  const path = Object.hasOwn(paths, file) ? paths[file] : undefined;
  if (path === undefined) return false;
  const target = addIndexHtml(new URL(path + hash, address));
  // Avoid a redirect loop.
  if (target.pathname === location.pathname) return false;
  location.replace(target);
  return true;
}
