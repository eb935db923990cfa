/**
 * Runs Astro, as in `node scripts/astro.ts dev`. A build is skipped if nothing has changed since the last
 * one. `npm run build -- --force` builds anyway.
 */
import { buildBook } from './build-book.ts';
import { runAstro } from './run-astro.ts';

// Without `import.meta.main`, scripts such as the one behind `npm run pack` would end without doing anything.
if (import.meta.main === undefined) {
  console.error(`Node.js ${process.versions.node} can't build the book. Install Node.js 24.2 or later.`);
  process.exit(1);
}

const args = process.argv.slice(2);
process.exit(args.join(' ') === 'build' ? await buildBook() : await runAstro(args));
