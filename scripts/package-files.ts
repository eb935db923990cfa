/** Chooses the npm package's files: what's built, the docs, and whatever they link to, so that no link is dead. */
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/** The files and folders that a Markdown file links to, as paths from the root. */
function linkedFrom(root: string, page: string): string[] {
  const links = readFileSync(join(root, page), 'utf8').matchAll(/\]\((?![a-z]+:)([^)#\s]+)/g);
  return [...links].map(([, link = '']) => posix.join(posix.dirname(page), link).replace(/\/$/, ''));
}

/**
 * Writes an allowlist to `.npmignore`. With `files` in package.json, we'd have to list each linked file by
 * hand.
 */
export function choosePackageFiles(root: string): void {
  const paths = new Set(['lib', 'README.md', 'docs', 'content/LICENSE.md']);
  for (const path of paths) {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (stats?.isDirectory())
      for (const page of globSync(`${path}/**/*.md`, { cwd: root })) paths.add(page.replaceAll('\\', '/'));
    else if (stats && path.endsWith('.md')) for (const linked of linkedFrom(root, path)) paths.add(linked);
  }
  const rules = [...paths].flatMap((path) => [`!/${path}`, `!/${path}/**`]);
  writeFileSync(join(root, '.npmignore'), ['*', ...rules, ''].join('\n'));
}
