/** Reads the arguments of `npm test -- FILE -t NAME`, and says what each of the two test runners should run. */
import { relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { root } from './counts.ts';
import { findRelatedTests, type RelatedTests } from './related-tests.ts';

export interface TestSelection {
  /** The files for Vitest, or parts of their paths, as they were typed. */
  readonly node: readonly string[];
  /** The files for Playwright, or parts of their paths. */
  readonly browser: readonly string[];
  /** The related tests of each argument that names a source path instead of a test file. */
  readonly sources: readonly RelatedTests[];
  /** A regular expression for the names of tests. */
  readonly name: string | undefined;
  /** The shard to run, such as `2/4` for the second of four. */
  readonly shard: string | undefined;
  /** Options that only the runner understands, such as `-u`. */
  readonly options: readonly string[];
}

const options = {
  testNamePattern: { type: 'string', short: 't' },
  grep: { type: 'string', short: 'g' },
  shard: { type: 'string' },
} as const;

/**
 * Parses the command line. `testFiles` are relative to the project's root. Throws if a path selects no test.
 */
export function parseSelection(args: readonly string[], testFiles: readonly string[]): TestSelection {
  const { values, tokens } = parseArgs({ args: [...args], options, strict: false, tokens: true });
  const selection = { node: [] as string[], browser: [] as string[], options: [] as string[] };
  const sources: RelatedTests[] = [];
  for (const [index, token] of tokens.entries()) {
    if (token.kind === 'option' && !(token.name in options))
      selection.options.push(token.inlineValue ? `${token.rawName}=${token.value}` : token.rawName);
    if (token.kind !== 'positional') continue;
    const filter = token.value.replaceAll('\\', '/').replace(/^\.\//, '');
    const files = testFiles.filter((file) => matches(file, filter.replace(/(?::\d+)+$/, '')));
    if (files.some((file) => file.endsWith('.test.ts'))) selection.node.push(filter);
    if (files.some((file) => file.endsWith('.spec.ts'))) selection.browser.push(filter);
    if (files.length > 0) continue;
    const source = findRelatedTests(relative(root, resolve(root, filter)).replaceAll('\\', '/'), testFiles);
    const before = tokens[index - 1];
    const isValue = before?.kind === 'option' && before.value === undefined;
    if (source) sources.push(source);
    else if (isValue) selection.options.push(token.value);
    else throw new Error(`No test file matches "${token.value}".`);
  }
  const [name, shard] = [values.testNamePattern ?? values.grep, values.shard];
  if (typeof name === 'boolean') throw new Error('-t needs the name of a test.');
  // Validate the pattern early. This throws a SyntaxError that quotes it.
  new RegExp(name ?? '');
  if (typeof shard === 'boolean' || !isShard(shard ?? '1/1'))
    throw new Error('--shard needs a part and the number of parts, such as 2/4.');
  return { ...selection, sources, name, shard };
}

/** Whether `filter` is a substring of the file's path, or its absolute path. */
const matches = (file: string, filter: string): boolean =>
  file.includes(filter) || filter.endsWith(`/${file}`);

function isShard(text: string): boolean {
  const [, part, parts] = /^([1-9]\d*)\/(\d+)$/.exec(text) ?? [];
  return Number(part) <= Number(parts);
}
