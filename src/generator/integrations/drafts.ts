/** Lets an author keep writing in `npm run dev`, without restarts or surprise reloads. */
import { globSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { AstroIntegration } from 'astro';

const IMAGE = /\.(?:png|jpe?g|gif|svg|webp|avif)$/i;

export const drafts = (): AstroIntegration => ({
  name: 'drafts',
  hooks: {
    'astro:config:setup': ({ updateConfig, command }) => {
      if (command !== 'dev') return;
      // Vite reloads the page when it meets a new package, so it has to find those that load on demand in advance.
      const optimizeDeps = {
        entries: ['src/{browser,workshop,extras}/**/*.{ts,tsx}', '!**/{server,pack,cli}/**'],
        exclude: ['virtual:book-scripts'],
      };
      updateConfig({ vite: { environments: { client: { optimizeDeps } } } });
    },
    'astro:server:setup': ({ server }) => {
      // Astro caches each route's paths and props, and doesn't know that we read them from content/.
      // Invalidate that cache.
      server.watcher.on('all', (_event, file) => {
        if (!file.startsWith(resolve('content'))) return;
        for (const { hot } of Object.values(server.environments)) hot.send('astro:content-changed', {});
      });
      // Vite caches a "missing image" error until the MDX changes, so fake a change when an image is added.
      server.watcher.on('add', (file) => {
        if (!file.startsWith(resolve('content')) || !IMAGE.test(file)) return;
        const cwd = dirname(file);
        for (const text of globSync('*.mdx', { cwd })) server.watcher.emit('change', resolve(cwd, text));
      });
    },
  },
});
