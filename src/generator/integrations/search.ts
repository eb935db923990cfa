/**
 * Builds Pagefind's search index from the built pages. Each step, `<More>` section, glossary term and export
 * is an entry. We use our own search UI, because Pagefind's is larger and doesn't look like the book.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { close, createIndex } from 'pagefind';
import { TEXT_BEGINS } from '../../browser/widgets/search/excerpt.ts';
import { normalizedName, type SearchResultKind, unescapeHtml } from '../../browser/widgets/search/ranking.ts';
import { guidePath, guides } from '../content/guides.ts';
import { extractSearchEntries, type SearchEntry } from '../html/search-entries.ts';
import { listFiles } from '../list-files.ts';

/**
 * Pages that aren't indexed: those that repeat other pages or contain wrong answers, the instructor's notes,
 * and the engine's source, whose names the reference covers.
 */
const notSearched =
  /^(?:\d+-[\w-]+\/questions|claims|embed|kubernetes-source|mysteries\/play|search|source|workshop\/(?:steps|solutions))\/|^404\.html$/;
/**
 * Selectors for content that isn't indexed, such as drawings, buttons, program output and type declarations.
 */
const excludedSelectors = [
  ...['svg', 'nav', '.where', '.effort', 'button', 'template', 'noscript', '.mend', '[data-part="output"]'],
  ...['a[tabindex="-1"]', 'article pre', 'ul.names', '.to-mystery', '.symptoms', '.topics'],
  ...['.step-ending', '.step-list'],
];
/** The Pagefind files that we ship. Its prebuilt UI is left out. */
const needed = /^(?:pagefind(?:-worker|-entry)?\.js(?:on)?|wasm\.en\.pagefind|.*\.pf_\w+)$/;

/** Reference pages, whose results rank below all others. */
const references = /^(?:engine-tour|licenses|reference|simulated)\//;

export function search(): AstroIntegration {
  return {
    name: 'search',
    hooks: {
      'astro:build:done': async ({ dir, logger }) =>
        logger.info(`${await writeIndex(fileURLToPath(dir))} entries can be found`),
    },
  };
}

/** Adds the index to a built book, and returns how many entries it has. */
export async function writeIndex(root: string): Promise<number> {
  const { index, errors } = await createIndex({ excludeSelectors: excludedSelectors });
  if (!index) throw new Error(`pagefind makes no index: ${errors.join('; ')}`);
  let count = 0;
  for (const file of listFiles(root)) {
    if (!file.endsWith('.html') || notSearched.test(file)) continue;
    const entries = extractSearchEntries(readFileSync(join(root, file), 'utf8'));
    // The one-page book repeats the steps, so only index its introduction.
    for (const entry of file === 'book/index.html' ? entries.slice(0, 1) : entries) {
      const url = `/${file.replace(/index\.html$/, '')}${entry.anchor}`;
      const answer = await index.addHTMLFile({ url, content: documentOf(entry, kindOf(file, entry)) });
      if (answer.errors.length > 0) throw new Error(`${url}: ${answer.errors.join('; ')}`);
      count++;
    }
  }
  const { files } = await index.getFiles();
  for (const { path, content } of files) {
    if (!needed.test(path)) continue;
    const file = join(root, 'pagefind', path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, path.endsWith('.js') ? applyPatches(path, Buffer.from(content).toString()) : content);
  }
  await close();
  return count;
}

/** Our changes to Pagefind's scripts, which have no options for them. */
const patches: readonly (readonly [file: RegExp, code: RegExp, replacement: string])[] = [
  // Fail if a chunk of the index can't be loaded. Pagefind only logs that error, and then finds nothing.
  [/\.js$/, /(?<="load_index_chunk"\)\))\.catch\(\(\)=>\{\}\)/, ''],
  [/\.js$/, /(?<="load_filter_chunk"\)\))\.catch\(\(\)=>\{\}\)/, ''],
  // If the index can't be opened, the search fails with that error. Don't leave it uncaught as well.
  [/\.js$/, /(?<=this\.init\(options2?\?\.language\))/, '.catch(()=>{})'],
  // Wait for a slow worker, and fail without one. Pagefind would run its WebAssembly in the page, which our
  // Content Security Policy forbids.
  [/^pagefind\.js$/, /,new Promise\([^;]*"Worker initialization timeout"[^\]]*/, ''],
  [
    /^pagefind\.js$/,
    /console\.warn\("Failed to initialize Pagefind in the web worker[^}]*\}[^}]*/,
    'throw error;',
  ],
];

const applyPatches = (path: string, script: string): string =>
  patches.reduce((text, [file, code, replacement]) => {
    if (file.test(path) && !code.test(text))
      throw new Error(`Pagefind's ${path} has changed. Update the patch ${code}.`);
    return text.replace(code, replacement);
  }, script);

function kindOf(file: string, { anchor, title, page, searches }: SearchEntry): SearchResultKind {
  if (references.test(file)) return 'reference';
  if (guides.some(({ name }) => file.startsWith(guidePath(name)))) return 'guide';
  if (anchor === '') return /^Step \d+, /.test(title) ? 'step' : 'page';
  if (searches.length > 0 && /^Step \d+, /.test(page)) return 'step';
  if (file.startsWith('errors/')) return 'error';
  return file.startsWith('glossary/') ? 'glossary' : 'page';
}

/** Wraps an entry in an HTML document for Pagefind, with its kind and its names as filters. */
function documentOf({ title, page, html, searches }: SearchEntry, kind: SearchResultKind): string {
  // A guide's heading, such as "webhook", must not come before the step about that term.
  const phrases = kind === 'guide' && page ? [] : [title, ...searches];
  const names = new Set(phrases.map((phrase) => normalizedName(unescapeHtml(phrase))).filter(Boolean));
  return `<html lang="en"><body data-pagefind-meta="kind:${kind}" data-pagefind-filter="kind:${kind}">
    ${[...names].map((name) => `<i data-pagefind-filter="name:${name}"></i>`).join('')}
    <h1 data-pagefind-weight="${kind === 'step' ? 10 : 2}">${title}</h1>
    <p data-pagefind-weight="10">${searches.join('. ')}</p>
    <p>${TEXT_BEGINS}</p>
    <p data-pagefind-ignore data-pagefind-meta="page">${page}</p>
    ${html}
  </body></html>`;
}
