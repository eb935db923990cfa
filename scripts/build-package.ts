/** Builds the npm package: the engine, its types, and the `one-pod` command, with the libraries they use. */
import { chmod, mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { type Plugin, rolldown } from 'rolldown';
import { nameEmitCalls } from '../src/generator/bundles/emit-calls.ts';
import { buildEngineDeclarations } from '../src/generator/bundles/engine-declarations.ts';
import { inlineDescriptions } from '../src/generator/bundles/inline-descriptions.ts';
import { noticeOf, packagesOf } from '../src/generator/integrations/third-party-notices.ts';

const root = resolve(import.meta.dirname, '..');

/** Empties `folder` and builds the package there. */
export async function buildPackage(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  const bundle = await rolldown({
    input: { index: join(root, 'packages/simulator/src/index.ts'), 'one-pod': join(root, 'src/cli/main.ts') },
    platform: 'node',
    resolve: { mainFields: ['module', 'main'] },
    // ws uses these native packages if they're installed.
    external: ['bufferutil', 'utf-8-validate'],
    plugins: [nameEmitCalls(root), inlineDescriptions, threadScripts, onlyKubeconfigReader],
    logLevel: 'warn',
  });
  // Nothing caches these files, and hashes in their names wouldn't compress.
  const chunkFileNames = '[name].js';
  const { output } = await bundle.write({ dir: folder, chunkFileNames, minify: true, comments: false });
  await chmod(join(folder, 'one-pod.js'), 0o755);
  const modules = output.flatMap((file) => (file.type === 'chunk' ? file.moduleIds : []));
  const files = {
    'package.json': JSON.stringify({ type: 'module', imports: { '#engine': './index.js' } }),
    'third-party-notices.txt': packagesOf(modules)
      .map(noticeOf)
      .join(`\n\n${'-'.repeat(80)}\n\n`),
    ...buildEngineDeclarations(),
  };
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
}

/**
 * Matches the imports of API clients (700 kB) in @kubernetes/client-node. We only use its kubeconfig reader.
 */
const unusedImports = /^import \{[^}]*\} from '(?:undici|\.\/gen\/index\.js|\.\/middleware\.js)';$/gm;

const onlyKubeconfigReader: Plugin = {
  name: 'only-kubeconfig-reader',
  transform: {
    filter: { id: /client-node.dist.config\.js$/ },
    handler: (code) => code.replace(unusedImports, ''),
  },
};

const scriptUrl = /new URL\('(\.[^']+\.ts)', import\.meta\.url\)/g;

/** Bundles the scripts of worker threads, which the code names with a URL instead of an import. */
const threadScripts: Plugin = {
  name: 'thread-scripts',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, importer) {
      return code.replace(scriptUrl, (_, path: string) => {
        const id = join(dirname(importer), path);
        const fileName = `${basename(dirname(id))}-${basename(id, '.ts')}.js`;
        this.emitFile({ type: 'chunk', id, fileName });
        return `new URL('./${fileName}', import.meta.url)`;
      });
    },
  },
};
