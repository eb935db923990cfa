/** A page that redirects from an old URL to the new one, on any static host. */
import { posix } from 'node:path';
import { site } from '../../explain/site.ts';
import { escapeHtml } from './escape-html.ts';

/** Redirects with a script, because a meta refresh would drop the hash, which holds a permalink or a line number. */
const SCRIPT =
  "location.replace(document.links[0].href + (location.protocol === 'file:' ? 'index.html' : '') + location.hash);";

/** Returns the page's HTML. `from` and `to` are relative to the book's root, and end with a slash. */
export function redirectPage(from: string, to: string): string {
  const address = escapeHtml(`${posix.relative(from, to)}/`);
  return `<!DOCTYPE html><html lang="en"><head><meta charset="utf-8">
<title>This page has moved · ${escapeHtml(site.name)}</title>
<noscript><meta http-equiv="refresh" content="0; url=${address}"></noscript></head>
<body><p>This page has moved to <a href="${address}">${escapeHtml(to)}</a>.</p><script>${SCRIPT}</script></body></html>`;
}
