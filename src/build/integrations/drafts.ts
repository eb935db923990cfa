/** Lets an author keep writing in `npm run dev`, without restarts or surprise reloads. */
import { resolve } from 'node:path';
import type { AstroIntegration } from 'astro';

export const drafts = (): AstroIntegration => ({
  name: 'drafts',
  hooks: {
    'astro:config:setup': ({ updateConfig }) => {
      // Vite reloads the page when it meets a new package, so it has to find those that load on demand in advance.
      const optimizeDeps = { entries: ['src/browser/**/*.{ts,tsx}'], exclude: ['virtual:book-scripts'] };
      updateConfig({ vite: { environments: { client: { optimizeDeps } } } });
    },
    'astro:server:setup': ({ server }) => {
      // Astro keeps each route's paths and props, which we read from these files behind its back.
      server.watcher.on('all', (_event, file) => {
        if (!file.startsWith(resolve('content'))) return;
        for (const { hot } of Object.values(server.environments)) hot.send('astro:content-changed', {});
      });
    },
  },
});
