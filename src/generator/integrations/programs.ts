/**
 * An Astro integration that adds what editable programs need: `editor/` with Monaco and the engine's types,
 * and the headline run's program as `virtual:headline`. In development, it also serves `runtime/`, and
 * reloads the page when a program changes. In a build, pages.ts writes both folders before the first page.
 */
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';
import { isolationHeaders } from '../../cli/site/isolation-headers.ts';
import { bundledModules, bundleRuntimeAssets, type RuntimeAssets } from '../bundles/build-engine.ts';
import { addMonaco } from '../bundles/build-monaco.ts';
import { emitCallsModule } from '../bundles/emit-calls.ts';
import { buildEngineDeclarations } from '../bundles/engine-declarations.ts';
import { inlineDescriptions } from '../bundles/inline-descriptions.ts';
import { sharedWithNode } from '../bundles/shared-with-node.ts';
import { normalizeImportedText, readText } from '../content/read-text.ts';
import { countFileChange } from '../file-changes.ts';

const root = resolve(import.meta.dirname, '../../..');
/** The source folders of the bundles in `runtime/`. */
const runtimeSources = ['packages/simulator/src', 'src/runtime', 'src/explain'].map((path) =>
  join(root, path),
);
/** Cells are read from disk rather than imported, so Vite doesn't know that pages depend on them. */
const cells = join(root, 'content/cells');
const programSources = [cells, join(root, 'src/compact')];

export function programAssets(): AstroIntegration {
  return {
    name: 'playground',
    hooks: {
      'astro:config:setup': ({ updateConfig, command }) => {
        countFileChange();
        updateConfig({
          server: { headers: isolationHeaders },
          vite: {
            plugins: [
              normalizeImportedText,
              sharedWithNode,
              inlineDescriptions as Plugin,
              emitCallsModule(root),
              headline(),
              ...(command === 'dev' ? [serveRuntimeAssets()] : []),
            ],
          },
        });
      },
    },
  };
}

/** The path from which Monaco fetches the engine's type declarations. */
const ENGINE_TYPES = 'editor/engine-types.json';

/** Writes Monaco and the engine's types into the built site. */
export async function addEditor(site: string): Promise<void> {
  for (const id of await addMonaco(site)) bundledModules.add(id);
  await writeFile(join(site, ENGINE_TYPES), JSON.stringify(buildEngineDeclarations()));
}

const HEADLINE = 'virtual:headline';

function headline(): Plugin {
  const file = join(cells, 'prologue/headline.ts');
  return {
    name: 'headline',
    resolveId: (id) => (id === HEADLINE ? `\0${HEADLINE}` : undefined),
    load(id) {
      if (id !== `\0${HEADLINE}`) return undefined;
      this.addWatchFile(file);
      const text = readText(file);
      return `export const text = ${JSON.stringify(text)};`;
    },
  };
}

/**
 * Serves `/runtime/…` in development. The bundles are built on the first request, and again after a source
 * changes.
 */
function serveRuntimeAssets(): Plugin {
  let built: Promise<RuntimeAssets> | undefined;
  return {
    name: 'runtime-assets',
    configureServer(server) {
      server.watcher.add([...runtimeSources, ...programSources]);
      server.watcher.on('all', (_event, file) => {
        countFileChange();
        const changesRuntime = runtimeSources.some((folder) => file.startsWith(folder));
        if (changesRuntime) built = undefined;
        if (changesRuntime || programSources.some((folder) => file.startsWith(folder)))
          server.ws.send({ type: 'full-reload' });
      });
      server.middlewares.use(`/${ENGINE_TYPES}`, (_request, response) => {
        response.setHeader('Content-Type', 'application/json');
        response.end(JSON.stringify(buildEngineDeclarations()));
      });
      server.middlewares.use('/runtime/', (request, response, next) => {
        const name = (request.url ?? '').replace(/^\/|\?.*$/g, '');
        if (!/^[\w.-]+\.js(?:on)?$/.test(name)) return next();
        built ??= bundleRuntimeAssets({ readable: true });
        built.then(({ [name]: text }) => {
          if (text === undefined) return next();
          response.setHeader('Content-Type', name.endsWith('.json') ? 'application/json' : 'text/javascript');
          response.end(text);
        }, next);
      });
    },
  };
}
