import { satteri } from '@astrojs/markdown-satteri';
import mdx from '@astrojs/mdx';
import sitemap from '@astrojs/sitemap';
import { defineConfig } from 'astro/config';
import { claimParagraphs } from './src/book/claim-paragraphs.ts';
import { codeTheme } from './src/book/code-theme.ts';
import { isDraft, pages } from './src/book/pages.ts';
import { surroundings } from './src/book/site.ts';
import { thirdPartyNotices } from './src/book/third-party-notices.ts';
import { offline } from './src/offline/integration.ts';
import { playground } from './src/playground/integration.ts';
import { search } from './src/search/integration.ts';
import { workshopPack } from './src/workshop/pack-integration.ts';

/**
 * The page's scripts are two files beside the elements': what is there when it opens, and what a first run loads. A
 * dozen small ones weigh a kilobyte more when each is compressed by itself.
 */
const scripts = [
  // The Playground needs it before a first run does, and no other page does.
  { name: 'chosen-runtime', priority: 3, test: /src\/playground\/(?:chosen-runtime|webcontainer-key)\.ts$/ },
  {
    name: 'page',
    priority: 2,
    test: /preload-helper|src\/(?:layouts\/reveal|playground\/(?:assets|cell-element|first-interaction|html|kept\/marker|permalink\/watch-links))\.ts$/,
  },
  {
    name: 'run',
    priority: 1,
    test: /src\/(?:player\/time-words|programs\/(?:error-kind|reader-code-place|received-message|run-state|seed)|playground\/(?:cell-run|current-run|known-types|page-run|page-runtimes|output\/(?:figure|folded|plugin-colors|score-bars|table|text-blocks|render-output)|swapped-words|sandbox\/(?:frame-document|sandbox)))\.ts$/,
  },
];

const onLog = (level, log, handler) => {
  // Astro marks the modules of MDX with a directive that means nothing to the bundler, which says so for each of them.
  if (log.code === 'MODULE_LEVEL_DIRECTIVE') return;
  // Code that should load on demand would be part of the page's first download, so this stops the build.
  handler(log.code === 'INEFFECTIVE_DYNAMIC_IMPORT' ? 'error' : level, log);
};

const site = surroundings.site && new URL(surroundings.site);
const isText = (address) => !/\/(?:source|search|your-work)\//.test(address);

// Every page but 404 links relatively, so that one build works at any path; `base` matters to 404.html alone,
// which a server shows at any depth (docs/decisions/021-relative-links.md).
export default defineConfig({
  base: process.env.ONE_POD_BASE ?? site?.pathname ?? '/',
  ...(site && { site: site.origin }),
  trailingSlash: 'ignore',
  integrations: [
    mdx(),
    playground(),
    thirdPartyNotices(),
    ...(site ? [sitemap({ filter: isText })] : []),
    pages(),
    ...(isDraft ? [] : [search(), offline(), workshopPack()]),
  ],
  markdown: { shikiConfig: codeTheme, processor: satteri({ mdastPlugins: [claimParagraphs] }) },
  build: { inlineStylesheets: 'never' },
  devToolbar: { enabled: false },
  vite: {
    build: {
      // light-dark() came with Safari 17.5: for these, the style sheets get another way to say the same.
      cssTarget: ['safari16.4', 'ios16.4', 'chrome111', 'firefox121'],
      assetsInlineLimit: (file) => file.endsWith('.woff2'),
      rolldownOptions: { onLog, output: { codeSplitting: { groups: scripts } } },
    },
    experimental: { renderBuiltUrl: () => ({ relative: true }) },
  },
});
