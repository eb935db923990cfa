/** Astro's usual log, without its line for each page and its reminders that a stage is still running. */
import type { AstroLoggerDestination } from 'astro';
import createNodeLogger from 'astro/logger/node';

/** Astro logs a page in two parts: `├─ /about/index.html`, and then `(+12ms)`. */
const PROGRESS = /├─|\(\+\d[\d.ms ]*\)|^Waiting for integration/;

// biome-ignore lint/style/noDefaultExport: Astro calls the default export.
export default function createQuietLogger(): AstroLoggerDestination {
  const standard = createNodeLogger();
  return {
    write(event) {
      if (event.level !== 'info' || !PROGRESS.test(event.message)) standard.write(event);
    },
  };
}
