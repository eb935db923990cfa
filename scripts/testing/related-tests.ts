/** Finds the tests related to a source file, a step or a program, for `npm test -- PATH`. */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { escapeRegExp, root } from './counts.ts';
import { nearestTests, testsNamedAfter } from './mirror.ts';

export interface RelatedTests {
  /** The Node.js test files that are dedicated to the path. All of their tests run. */
  readonly own?: readonly string[];
  /** Test files that cover the path among other things. `npm test` skips their slow tests. */
  readonly near?: readonly string[];
  /** Test files that have one test per step or program. Only the tests that match `cases` run. */
  readonly sweeps?: readonly string[];
  /** Regular expressions for the names of the tests to run in `sweeps`. */
  readonly cases?: readonly string[];
  /** Whether testing the path needs a built page in a browser. */
  readonly needsPage?: boolean;
  /** The step of the book that the path belongs to. */
  readonly step?: string;
}

const CLOSE_UPS = 'tests/browser/pictures/close-ups';
const PROSE = 'tests/generator/content/checks/prose.test.ts';
const inFolder = (folder: string, ...names: string[]): string[] =>
  names.map((name) => `${folder}/${name}.test.ts`);

const programSweeps = inFolder('tests/content', 'cells', 'exercises', 'errors', 'starters', 'yaml-exercises');
const textSweeps = [PROSE, ...programSweeps];
const closeUpSweeps = inFolder(CLOSE_UPS, 'every-close-up', 'findings', 'edited-caption', 'edited-files');
const compactTests = ['tests/compact/', 'tests/content/small', 'tests/content/chapter-cells'];

/** Maps content to its tests where their names differ. Keys and values are path prefixes. */
const testsOfContent: Readonly<Record<string, readonly string[]>> = {
  'content/cells/admission-plugins': ['tests/content/built-ins'],
  'content/cells/authorizers': ['tests/content/built-ins'],
  'content/cells/playground': ['tests/browser/pages/playground'],
  'content/cells/cluster': ['tests/compact/chapters'],
  'content/cells/plugins': ['tests/content/plugin-cells'],
  'content/cells/small': compactTests,
  'content/cells/workbench': ['tests/content/starters', `${CLOSE_UPS}/workbenches`],
  'content/glossary': ['tests/generator/content/glossary'],
  'content/official-docs': ['tests/content/official-docs'],
  'content/mysteries': ['tests/extras/mysteries/core/'],
  'content/questions': ['tests/content/questions'],
  'content/recipes': ['tests/generator/content/reference/recipes'],
  'content/story': ['tests/explain/story/', PROSE],
  'src/compact': compactTests,
};

const stepPart =
  /^(?:content\/(?:steps|ledger|cells\/steps)|src\/browser\/pictures\/close-ups\/steps)\/([\w-]+)/;

const exists = (path: string): boolean => existsSync(join(root, path));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
/** Matches a name, but not a longer one that contains it. */
const wholeNamePattern = (name: string): string => `(?<![\\w-])${escapeRegExp(name)}(?![\\w-])`;

/** Returns the tests related to a path, if any. All paths are relative to the project's root. */
export function findRelatedTests(path: string, testFiles: readonly string[]): RelatedTests | undefined {
  if (!exists(path)) return undefined;
  const step = stepPart.exec(path)?.[1];
  if (step && exists(`content/steps/${step}.mdx`)) return findStepTests(step, path, testFiles);
  if (/^components\b|\.(?:astro|css)$/.test(path)) return { needsPage: true };
  if (/^(?:content|docs|src\/compact(?!\/chapters))\b|\.md$/.test(path))
    return findContentTests(path, testFiles);
  if (!/^(?:src|scripts|tests|packages)\b(?!\/e2e)/.test(path)) return undefined;
  const own = /\.\w+$/.test(path) ? testsNamedAfter(path, testFiles) : [];
  const near = [...testsAround(path, testFiles), ...testsOfImporters(path, testFiles)];
  return { own, near: [...new Set(near)].filter((file) => !own.includes(file)) };
}

/** Returns the tests that import `path`, and those that are named after it or its folder. */
const testsAround = (path: string, testFiles: readonly string[]): string[] => [
  ...testFiles.filter((file) => file.endsWith('.test.ts') && imports(file, path)),
  ...nearestTests(path, testFiles),
];

/** The most test files to select through importers, so that the run stays quick. */
const INDIRECT_TESTS_MAX = 50;

/**
 * Returns the tests of the files that import `path`, unless it has tests of its own. Prefers the importers
 * with the fewest tests.
 */
function testsOfImporters(path: string, testFiles: readonly string[]): string[] {
  if (testsNamedAfter(path, testFiles).length > 0) return [];
  const groups = globSync(['{src,scripts}/**/*.{ts,tsx}', 'packages/*/{src,node,scripts}/**/*.ts'], {
    cwd: root,
  })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => imports(file, path))
    .map((importer) => testsAround(importer, testFiles))
    .sort((a, b) => a.length - b.length);
  let selected: string[] = [];
  for (const group of groups) {
    const more = [...new Set([...selected, ...group])];
    if (more.length <= INDIRECT_TESTS_MAX) selected = more;
  }
  return selected;
}

function findStepTests(step: string, path: string, testFiles: readonly string[]): RelatedTests {
  const own = testsNamedAfter(`${CLOSE_UPS}/${step}`, testFiles);
  const cases = [`^(?:steps/)?${wholeNamePattern(step)}`];
  if (path.startsWith('src/')) return { step, own, sweeps: closeUpSweeps, cases };
  return {
    step,
    own: [
      ...own,
      ...inFolder('tests/generator', 'content/every-step', 'content/checks/step-headings', 'html/step-parts'),
    ],
    sweeps: [...closeUpSweeps, ...textSweeps],
    cases: [...cases, ...casesOfText(`content/steps/${step}.mdx`)],
  };
}

/** Returns test-name patterns for an MDX file and for each program that it embeds. */
const casesOfText = (path: string): string[] =>
  [path, ...[...read(path).matchAll(/\bfile="([^"]+)\.ts"/g)].map(([, program = '']) => program)].map(
    wholeNamePattern,
  );

function findContentTests(path: string, testFiles: readonly string[]): RelatedTests {
  const below = (...starts: readonly string[]): string[] =>
    testFiles.filter((file) => starts.some((start) => file.startsWith(start)));
  const mystery = /^content\/mysteries\/([\w-]+)/.exec(path)?.[1];
  if (mystery)
    return {
      sweeps: below('tests/extras/mysteries/core/'),
      cases: [`(?:mystery|solve) ${wholeNamePattern(mystery)}`],
    };
  const named = Object.entries(testsOfContent).find(([start]) => path.startsWith(start))?.[1];
  if (named) return { own: below(...named) };
  const program = /^content\/cells\/([\w-]+(?:\/[\w-]+|$))/.exec(path)?.[1];
  if (program) return { sweeps: programSweeps, cases: [wholeNamePattern(program)] };
  const near = below('tests/generator/content/', 'tests/generator/html/');
  if (path.endsWith('.mdx')) return { near, sweeps: textSweeps, cases: casesOfText(path) };
  return {
    near,
    own: path.startsWith('content/ledger') ? below(PROSE) : testsNamedAfter(path, testFiles),
  };
}

function imports(importer: string, path: string): boolean {
  const relative = posix.relative(posix.dirname(importer), path);
  const inSimulator = /^packages\/simulator\/(?:src\/)?(.+)/.exec(path)?.[1];
  const exported = inSimulator
    ? ['', 'internal/'].map((start) => `@one-pod/simulator/${start}${inSimulator}`)
    : [];
  const text = read(importer);
  return [relative.startsWith('.') ? relative : `./${relative}`, ...exported].some((specifier) =>
    text.includes(`'${specifier}'`),
  );
}
