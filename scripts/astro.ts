/**
 * Runs Astro, as in `node scripts/astro.ts dev`. A build is skipped if nothing has changed since the last
 * one. `npm run build -- --force` builds anyway.
 */
import { buildBook } from './build-book.ts';
import { runAstro } from './run-astro.ts';

const args = process.argv.slice(2);
process.exit(args.join(' ') === 'build' ? await buildBook() : await runAstro(args));
