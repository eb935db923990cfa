/**
 * An Astro integration that renders the most visited pages first, and post-processes each page right away.
 * This lets `npm start` serve the title page and the five chapters while the rest is still being built.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration, PathWithRoute, PrerenderResult, RouteData, StaticPathsResult } from 'astro';
import { projectUrls } from '../../cli/project-urls.ts';
import type { BuildMessage } from '../../cli/site/build-message.ts';
import { clusterChapters } from '../../explain/chapters/chapters.ts';
import { FIRST_RUN } from '../../runtime/assets.ts';
import { inlineScript } from '../../runtime/sandbox/frame-document.ts';
import { bundleRuntimeAssets, writeRuntimeAssets } from '../bundles/build-engine.ts';
import { hashRuntime } from '../bundles/runtime-path.ts';
import { bookSteps } from '../content/steps.ts';
import { PageStyles } from '../html/page-styles.ts';
import { type BuiltRuntime, postProcessHtml } from '../html/post-process.ts';
import { Preloads } from '../html/preloads.ts';
import { baseOf, makeStylesRelative } from '../html/relative-links.ts';
import { addEditor } from './programs.ts';

const notifyParent = (message: BuildMessage): void => void process.send?.(message);

/** In which order pages are rendered: those that match the first pattern, then those that match the second, and so on. */
const renderOrder = [
  /^index\.html$/,
  /^(?:cells|glossary)\.json$/,
  new RegExp(`^(?:${clusterChapters.map(({ slug }) => slug).join('|')})/index\\.html$`),
  /^(?:traces|stories)\//,
  /^(?:\d+-[\w-]+|first-day)\//,
  /^(?!(?:book|cards|claims|embed|reference|source|workshop)\/)/,
  /^(?!(?:cards|source)\/)/,
  /^/,
];
const rankOf = (file: string): number => renderOrder.findIndex((pattern) => pattern.test(file));

export const sortByRenderOrder = <Page>(all: readonly Page[], fileOfPage: (page: Page) => string): Page[] =>
  all.toSorted((a, b) => rankOf(fileOfPage(a)) - rankOf(fileOfPage(b)));

/** `ONE_POD_PAGES='score|filter' npm run build` makes a draft: only the pages whose paths match, and the title page. */
const draftPages = process.env['ONE_POD_PAGES'];
export const isDraft = Boolean(draftPages);

const shouldBuild = (file: string): boolean =>
  !draftPages || /^\w+\.html$|\.json$/.test(file) || new RegExp(draftPages).test(file);

export function pages(): AstroIntegration {
  let base = '/';
  let folder = '';
  let runtime: Promise<BuiltRuntime> | undefined;
  return {
    name: 'pages',
    hooks: {
      'astro:config:done': ({ config }) => {
        base = baseOf(config.base);
        folder = fileURLToPath(config.outDir);
      },
      // Start building the runtime and the editor here: Astro has emptied the output folder, and its bundler
      // leaves some CPU free.
      'astro:build:setup': () => {
        const steps = bookSteps().filter(({ path }) => shouldBuild(`${path}index.html`));
        const programs = steps.map(({ name }) => `steps/${name}.ts`);
        runtime ??= Promise.all([addRuntime(folder, programs), addEditor(folder)]).then(([built]) => built);
        runtime.catch(() => {});
      },
      'astro:build:start': ({ setPrerenderer, logger }) => {
        if (!projectUrls.site)
          logger.info('Links to this book get no preview picture. To publish it, set ONE_POD_SITE.');
        setPrerenderer((standard) => {
          const styles = new PageStyles(folder, base, (file) => notifyParent({ type: 'ready', file }));
          const preloads = new Preloads(folder, base);
          const writePage = async (file: string, html: string): Promise<void> =>
            writeAndReport(
              folder,
              file,
              postProcessHtml(html, file, {
                base,
                styles,
                preloads,
                runtime: await (runtime as Promise<BuiltRuntime>),
              }),
            );
          return {
            ...standard,
            name: 'one-pod:pages',
            async getStaticPaths() {
              await runtime;
              makeStylesRelative(folder, base);
              const fileOfPath = ({ pathname, route }: PathWithRoute): string =>
                outputFileOf(pathname, route);
              const all = (await standard.getStaticPaths()) as StaticPathsResult;
              const paths = sortByRenderOrder(all.paths, fileOfPath);
              notifyParent({ type: 'rendering' });
              return { ...all, paths: paths.filter((path) => shouldBuild(fileOfPath(path))) };
            },
            async render(request, options) {
              const { response, ...rest } = (await standard.render(request, options)) as PrerenderResult;
              const file = outputFileOf(
                new URL(request.url).pathname.slice(base.length - 1),
                options.routeData,
              );
              // Astro renders several pages at once, and doesn't say when it has written one. So write the file
              // here, and return an empty response, for which Astro writes nothing.
              if (options.routeData.type === 'page') await writePage(file, await response.text());
              else writeAndReport(folder, file, await response.bytes());
              return { ...rest, response: new Response() };
            },
            async teardown() {
              styles.deleteParts();
              await standard.teardown?.();
            },
          };
        });
      },
    },
  };
}

function writeAndReport(folder: string, file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), content);
  notifyParent({ type: 'ready', file });
}

/** Returns the output file for a URL path, such as `about/index.html` for `/about/`. */
export function outputFileOf(pathname: string, { type }: Pick<RouteData, 'type'>): string {
  const path = decodeURI(pathname).replace(/^\/+|\/+$/g, '');
  if (type === 'endpoint') return path;
  if (path === '404') return '404.html';
  return path ? `${path}/index.html` : 'index.html';
}

async function addRuntime(dist: string, programs: readonly string[]): Promise<BuiltRuntime> {
  const assets = await bundleRuntimeAssets({ programs });
  const hash = hashRuntime(assets);
  await writeRuntimeAssets(join(dist, 'runtime', hash), assets);
  return { hash, frame: inlineScript(JSON.parse(assets[FIRST_RUN] ?? '')['frame.js']) };
}
