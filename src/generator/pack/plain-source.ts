/**
 * Shrinks the engine's source pages for the workshop pack, where they'd take up half of the zip. Each folder
 * gets one plain page with all its files, and each file's page redirects there. Pages with a program to run
 * stay as they are.
 */

import { readdirSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { site } from '../../explain/site.ts';
import { readText } from '../content/read-text.ts';
import { escapeHtml } from '../html/escape-html.ts';

const engine = resolve(import.meta.dirname, '../../../packages/simulator/src');

/** A script that highlights the line in a URL fragment such as `#store.ts#L27`. */
const markLine = `{
  const [, file, line] = location.hash.split(/#L(?=\\d+$)|#/);
  const section = document.getElementById(file);
  const lines = section?.lastChild.textContent.split(/^/m);
  if (lines?.[line - 1]) {
    const mark = Object.assign(document.createElement('mark'), { textContent: lines[line - 1] });
    section.lastChild.replaceChildren(lines.slice(0, line - 1).join(''), mark, lines.slice(line).join(''));
    mark.scrollIntoView({ block: 'center' });
  }
}`;

/** Returns a copy of the built book's files, keyed by path, with the source pages replaced by plain ones. */
export function withPlainSource(files: ReadonlyMap<string, Buffer>): Map<string, Buffer> {
  const plain = new Map(files).set('source/mark-line.js', Buffer.from(markLine));
  const replace = (folder: string): void => {
    const entries = readdirSync(join(engine, folder), { withFileTypes: true });
    const sections = entries.flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      const page = `source/${path}/index.html`;
      if (entry.isDirectory()) replace(path);
      if (entry.isDirectory() || files.get(page)?.includes('<one-pod-cell')) return [];
      plain.set(page, Buffer.from(redirect(`../index.html#${entry.name}`)));
      const code = escapeHtml(readText(join(engine, path)));
      return `<section id="${entry.name}"><h2>${path}</h2><pre>${code}</pre></section>`;
    });
    const links = entries.map(({ name }) => `<li><a href="${name}/index.html">${name}</a>`);
    plain.set(
      posix.join('source', folder, 'index.html'),
      Buffer.from(folderPage(folder, `<ul>${links.join('')}</ul>${sections.join('')}`)),
    );
  };
  replace('');
  return plain;
}

const redirect = (to: string): string =>
  `<script>location.replace("${to}"+location.hash)</script><a href="${to}">Source</a>`;

function folderPage(folder: string, content: string): string {
  const top = posix.relative(`/${folder}`, '/') || '.';
  return `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<title>packages/simulator/src/${folder} · ${escapeHtml(site.name)}</title><link rel="icon" href="${top}/../${site.logo ?? 'icon.svg'}">
<style>html{color-scheme:light dark;font:1rem/1.5 system-ui;margin:1rem}pre{white-space:pre-wrap;overflow-wrap:anywhere}</style>
<main><a href="${top}/../index.html">${escapeHtml(site.name)}</a> · <a href="${top}/../index.html#contents">Contents</a> · <a href="${top}/../search/index.html">Search</a><h1>packages/simulator/src/${folder}</h1>${content}</main><script src="${top}/mark-line.js"></script>`;
}
