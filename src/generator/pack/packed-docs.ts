/** The docs in the workshop's zip: what an instructor needs to teach a class and to write a mystery. */
import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { readText } from '../content/read-text.ts';

export const packedPages = [
  ...['class', 'class-reference', 'mysteries'].map((name) => `docs/${name}.md`),
  ...['kubectl', 'kubelet', 'kube-system'].map((name) => `packages/simulator/docs/${name}.md`),
];
const EXAMPLES = 'content/mysteries';
/** Matches code too, so that an example such as `![Logo](logo.png)` isn't mistaken for a link. */
const codeOrLocalLinks = /(`+)[\s\S]*?\1|!?\[([^\]]*)\]\((?![a-z]+:)([^)#\s]+)[^)]*\)/g;

/**
 * Returns the text of the docs and example mysteries, by path. A link to a file that isn't in the zip becomes
 * plain text.
 */
export function packedDocs(root: string): Record<string, string> {
  const paths = [...packedPages, ...readdirSync(join(root, EXAMPLES)).map((name) => `${EXAMPLES}/${name}`)];
  const isPacked = (path: string): boolean => path === EXAMPLES || paths.includes(path);
  const textOf = (path: string): string => {
    const text = readText(join(root, path));
    if (!packedPages.includes(path)) return text;
    return text.replace(
      codeOrLocalLinks,
      (match, backticks: string | undefined, linkText: string, target: string) =>
        backticks || isPacked(posix.join(path, '..', target)) ? match : linkText,
    );
  };
  return Object.fromEntries(paths.map((path) => [path, textOf(path)]));
}
