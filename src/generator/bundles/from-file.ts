/**
 * Makes the built book work under `file:` URLs, such as from a USB stick, where browsers block modules and
 * `fetch`. It adds a folder `from-file` with classic scripts, which the pages load instead when they're
 * opened that way.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { type Plugin, rolldown } from 'rolldown';
import { SEPARATE_PARTS } from '../../runtime/assets.ts';
import { listFiles } from '../list-files.ts';

const root = resolve(import.meta.dirname, '../../..');
const source = join(root, 'src/browser/base/from-file');

/**
 * Scripts that can't work under `file:`. Monaco needs workers, and the shell needs a WebContainer. The search
 * dialog needs WebAssembly, which only the search page's Content-Security-Policy allows.
 */
const notBundled =
  /^(?:monaco|editor\.|editorWebWorker|ts\.worker|tsMode|typescript\.|shell\.|node-shell|search-dialog)/;
const isLeftOut = (path: string): boolean => notBundled.test(basename(path));
/**
 * The data files that pages fetch, each of which gets wrapped in a script. The runtime's on-demand.js
 * already is one.
 */
const fetched =
  /^(?:runtime\/.*\.json$|traces\/|stories\/|built-ins\/[^/]+\.json$|(?:cells|glossary)\.json$|class\/(?:catalog|pictures)\.json$|mysteries\/files\/|pagefind\/(?!.*\.js$))/;
const isText = /\.(?:js|json)$/;

/**
 * Generates the contents of `from-file` for the book in `folder`, keyed by path relative to the book's root.
 */
async function generateFiles(folder: string): Promise<Record<string, string>> {
  const dist = resolve(folder);
  const names = listFiles(dist);
  const files = names
    .filter((name) => fetched.test(name) || SEPARATE_PARTS.includes(name.replace(/^runtime\/\w+\//, '')))
    .map((name) => {
      const content = readFileSync(join(dist, name));
      const text = isText.test(name);
      const values = [name, content.toString(text ? 'utf8' : 'base64'), !text];
      return [
        `from-file/files/${name}.js`,
        `onePodFile(${values.map((value) => JSON.stringify(value)).join()})`,
      ];
    });
  return { 'from-file/page.js': await bundlePageScript(dist, names), ...Object.fromEntries(files) };
}

async function bundlePageScript(dist: string, names: readonly string[]): Promise<string> {
  const bundle = await rolldown({
    input: join(source, 'open-page.ts'),
    platform: 'browser',
    // The modules in `notBundled` become stubs without exports, but other modules still import from them.
    shimMissingExports: true,
    onLog: (level, log, handler) => log.code !== 'SHIMMED_EXPORT' && handler(level, log),
    plugins: [bookScripts(dist, names)],
    transform: {
      inject: {
        fetch: [join(source, 'book-files.ts'), 'fetchFile'],
        importFile: [join(source, 'book-files.ts'), 'importFile'],
      },
      define: { 'import.meta': '{}' },
    },
    logLevel: 'warn',
  });
  const { output } = await bundle.generate({
    format: 'iife',
    minify: true,
    codeSplitting: false,
    // Evaluates a module only when it's imported.
    strictExecutionOrder: true,
    banner: "const BOOK = new URL('../', document.currentScript.src).href;",
  });
  await bundle.close();
  return output[0].code;
}

/**
 * A plugin that provides `virtual:book-scripts`, and rewrites the built ES modules to work in one classic
 * script.
 */
function bookScripts(dist: string, names: readonly string[]): Plugin {
  const id = '\0book-scripts';
  const entryScripts = names.filter(
    (name) => !isLeftOut(name) && /^_astro\/.*_astro_type_script_.*\.js$|^pagefind\/pagefind\.js$/.test(name),
  );
  return {
    name: 'book-scripts',
    resolveId: (name) => (name === 'virtual:book-scripts' ? id : undefined),
    load(name) {
      if (name === id)
        return `export const scripts = {${entryScripts
          .map((path) => `${JSON.stringify(path)}: () => import(${JSON.stringify(join(dist, path))})`)
          .join()}}`;
      if (name.startsWith(dist) && isLeftOut(name)) return 'throw new Error("This needs the book’s server.")';
      return undefined;
    },
    transform(code, name) {
      if (!name.startsWith(dist)) return undefined;
      const path = name.slice(dist.length + 1).replaceAll('\\', '/');
      return (
        code
          .replaceAll('import.meta.url', `(BOOK+${JSON.stringify(path)})`)
          .replace(/\bimport\((?=[\w$]+\))/g, 'importFile(')
          // Empty Vite's minified preload list, because this script already has all modules.
          .replace('i.map(i=>d[i])', '[]')
      );
    },
  };
}

export async function addFileProtocolSupport(dist: string): Promise<void> {
  for (const [name, content] of Object.entries(await generateFiles(dist))) {
    mkdirSync(dirname(join(dist, name)), { recursive: true });
    writeFileSync(join(dist, name), content);
  }
}

if (import.meta.main) await addFileProtocolSupport(resolve(process.argv[2] ?? 'dist'));
