import { satteri } from '@astrojs/markdown-satteri';
import mdx from '@astrojs/mdx';
import sitemap from '@astrojs/sitemap';
import { defineConfig } from 'astro/config';
import { sitePackage } from './scripts/site-package.ts';
import { projectUrls } from './src/cli/project-urls.ts';
import { fetchBeforeImport } from './src/generator/bundles/fetch-before-import.ts';
import { buildTargets } from './src/generator/bundles/oldest-browsers.ts';
import { sharedChunks } from './src/generator/bundles/page-scripts.ts';
import { claimParagraphs } from './src/generator/content/mdx/claim-paragraphs.ts';
import { codeTheme } from './src/generator/html/code-theme.ts';
import { noLazyStyles } from './src/generator/html/page-styles.ts';
import { drafts } from './src/generator/integrations/drafts.ts';
import { offline } from './src/generator/integrations/offline.ts';
import { isDraft, pages } from './src/generator/integrations/pages.ts';
import { programAssets } from './src/generator/integrations/programs.ts';
import { releaseCheck } from './src/generator/integrations/release-check.ts';
import { search } from './src/generator/integrations/search.ts';
import { thirdPartyNotices } from './src/generator/integrations/third-party-notices.ts';
import { workshopPack } from './src/generator/integrations/workshop-pack.ts';

const onLog = (level, log, handler) => {
  // Astro marks the modules of MDX with a directive that means nothing to the bundler, which says so for each of them.
  if (log.code === 'MODULE_LEVEL_DIRECTIVE') return;
  // Readers never download the code that renders the pages, so it may import anything directly.
  if (
    log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' &&
    /imported by src\/(?:generator|layouts|pages)\//.test(log.message)
  )
    return;
  // Code that should load on demand would be part of the page's first download, so this stops the build.
  handler(log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' ? 'error' : level, log);
};

/** A route such as `[...path]` would give a file a name with `..`, which some hosts refuse. */
const plainName = (name = '') =>
  name
    .replace(/@_@.*/, '')
    .replace(/^[_.[]+|[_.\]]+$/g, '')
    .replace(/[^\w.-]|\.{2,}/g, '_') || 'page';
const entryFileNames = ({ name }) => `_astro/${plainName(name)}.[hash].js`;
const assetFileNames = ({ names: [name] }) =>
  `_astro/${plainName(name?.replace(/\.\w+$/, ''))}.[hash][extname]`;

if ((process.env.PUBLIC_WEBCONTAINERS || 'on') !== 'on')
  throw new Error(
    'Set PUBLIC_WEBCONTAINERS to "on", or leave it empty. docs/deploy.md explains the setting.',
  );

const site = projectUrls.site && new URL(projectUrls.site);
const isText = (address) => !/\/(?:embed|source|search|your-work)\//.test(address);

// Every page but 404 links relatively, so that one build works at any path; `base` matters to 404.html alone,
// which a server shows at any depth.
export default defineConfig({
  base: process.env.ONE_POD_BASE ?? site?.pathname ?? '/',
  ...(site && { site: site.origin }),
  trailingSlash: 'ignore',
  integrations: [
    mdx(),
    programAssets(),
    drafts(),
    thirdPartyNotices(),
    ...(site ? [sitemap({ filter: isText })] : []),
    pages(),
    releaseCheck(),
    search(),
    ...(isDraft ? [] : [offline(), sitePackage(), workshopPack()]),
  ],
  markdown: { shikiConfig: codeTheme, processor: satteri({ mdastPlugins: [claimParagraphs] }) },
  // While one page waits for its programs, which run in other threads, the next ones can render.
  build: { inlineStylesheets: 'never', concurrency: 6 },
  logger: { entrypoint: './src/generator/integrations/quiet-logger.ts' },
  devToolbar: { enabled: false },
  vite: {
    plugins: [sharedChunks, noLazyStyles, fetchBeforeImport],
    build: {
      // light-dark() came with Safari 17.5: for these, the style sheets get another way to say the same.
      cssTarget: buildTargets,
      assetsInlineLimit: (file) => file.endsWith('.woff2'),
      // The largest chunks load on demand. tests/e2e/bytes.spec.ts limits what each page downloads.
      chunkSizeWarningLimit: 2_000,
      rolldownOptions: { onLog, checks: { bundlerTimings: false }, output: { assetFileNames } },
    },
    environments: {
      client: {
        build: {
          target: buildTargets,
          rolldownOptions: {
            output: { entryFileNames, assetFileNames },
          },
        },
      },
    },
    experimental: { renderBuiltUrl: () => ({ relative: true }) },
  },
});
