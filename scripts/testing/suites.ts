/** What `npm test` runs in a browser. Every other file in tests/e2e is left for `npm run test:slow`. */

/** One short journey through each kind of page. */
export const JOURNEYS = 'tests/e2e/journeys/';

/** Where `npm test` builds the pages that the journeys visit, so that `dist` stays as it is. */
export const SMALL_BOOK = '.cache/small-book';

/** Those pages. Every build also has the title page. */
export const smallBookPages: readonly string[] = [
  '3-handoff/',
  '3-handoff/bind/',
  'embed/bind/',
  'embed/bind/v2/',
  'embed/bind/v3/',
  'glossary/',
  'lab/',
  'mysteries/',
  'mysteries/play/',
  'playground/',
  'search/',
  'source/scheduler/scheduler.ts/',
  'why/',
  'workshop/',
  'workshop/steps/',
  'your-work/',
];
