/** Appends `index.html` to a folder's `file:` URL. Otherwise, the browser would list the folder's files. */
export function addIndexHtml<Link extends Pick<URL, 'protocol' | 'pathname'>>(link: Link): Link {
  if (link.protocol === 'file:' && link.pathname.endsWith('/')) link.pathname += 'index.html';
  return link;
}

/** Takes the fragment out of the page's address, so that a reload doesn't act on it again. */
export const clearHash = (): void => history.replaceState(undefined, '', location.href.split('#')[0]);
