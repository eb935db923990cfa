/**
 * Which test files wait for another day. `npm test` runs one group of each list below every day, and those whose part of
 * the project has changed since the last commit or in it. Without TEST_DAY, all of them run.
 */
import { spawnSync } from 'node:child_process';

interface Group {
  readonly specs: readonly string[];
  /** Where the code is that they test. */
  readonly code: RegExp;
}

/** The book in a WebContainer, offline, from a workshop's laptop, from a file, in other browsers, and without JavaScript. */
const surroundings: readonly Group[] = [
  { specs: ['lab', 'noscript'], code: /^(?:src\/(?:lab|bridge)|components\/Lab|tests\/standin)/ },
  { specs: ['offline', 'from-file'], code: /^(?:src\/(?:offline|from-file)|scripts\/from-file)/ },
  {
    specs: ['node-programs', 'choose-runtime', 'in-webcontainer'],
    code: /^src\/(?:playground\/.*(?:node|runtime|install|unedited)|programs\/.*(?:node|ports))/,
  },
  {
    specs: ['workshop', 'instructor', 'journey-instructor', 'page-container', 'other-browsers', 'policy'],
    code: /^src\/(?:workshop|projector|playground\/(?:webcontainer|sandbox))/,
  },
];

/** What a reader doesn't need for a run and its result. */
const features: readonly Group[] = [
  {
    specs: ['kept', 'keeping', 'permalink', 'journey-engineer', 'old-links'],
    code: /^src\/(?:playground\/(?:kept|permalink)|layouts\/(?:old-address|progress|read-steps))/,
  },
  {
    specs: ['map', 'etcd-map', 'details', 'many-nodes', 'sheets'],
    code: /^src\/(?:player|run-panel\/sheets)/,
  },
  {
    specs: ['editor', 'built-ins', 'plugins', 'mystery', 'search', 'interrupted'],
    code: /^(?:src\/(?:editor|search|programs)|content\/cells\/(?:plugins|admission-plugins))/,
  },
];

/** Names of the test files that can wait. */
export function notToday(day: string | undefined): readonly string[] {
  if (!day) return [];
  const { stdout } = spawnSync('git', ['diff', '--name-only', 'HEAD~1'], { encoding: 'utf8' });
  const changed = (stdout ?? '').split('\n');
  const isChanged = ({ specs, code }: Group): boolean =>
    changed.some((path) => code.test(path) || specs.some((spec) => path === `tests/site/${spec}.spec.ts`));
  const waiting = [surroundings, features].flatMap((groups) =>
    groups.filter((group, index) => index !== Number(day) % groups.length && !isChanged(group)),
  );
  return waiting.flatMap(({ specs }) => specs);
}
