/** Prepares a download's TypeScript for Node.js, which can erase types but can't compile anything. */
import { transform } from 'sucrase';
import type { Files } from '../card-text.ts';
import { readSource, stripTypes } from './link.ts';

const NOTE = "// This file was compiled to JavaScript, because Node.js can't run some of its TypeScript.";

/** Compiles the files that Node.js can't run as they are. They keep their names and their line numbers. */
export const compileForNode = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([file, source]) => [
      file,
      file.endsWith('.ts') ? compileIfNeeded(source, file) : source,
    ]),
  );

function compileIfNeeded(source: string, file: string): string {
  const js = attempt(() => readSource(source, file).js);
  // Leave a file with a syntax error for Node.js to report.
  if (js === undefined) return source;
  const lines = source.split('\n');
  // An enum or a parameter property turns into new code.
  const addsCode = js.split('\n').some((line, index) => !isSubsequence(line, lines[index] ?? ''));
  // `readSource` also removes `A` from `interface A {}; export { A }`.
  const exportsType = js !== stripTypes(source, file);
  // A cast such as `<Pod>value` is the only TypeScript that isn't valid TSX.
  const hasAngleCast = !attempt(() => transform(source, { transforms: ['typescript', 'jsx'] }));
  return addsCode || exportsType || hasAngleCast ? `${js}\n${NOTE}` : source;
}

/** Whether `part` is `whole` with some characters left out. Spaces are ignored. */
function isSubsequence(part: string, whole: string): boolean {
  let next = 0;
  return [...part.replace(/\s/g, '')].every((character) => (next = whole.indexOf(character, next) + 1) > 0);
}

function attempt<T>(parse: () => T): T | undefined {
  try {
    return parse();
  } catch {
    return undefined;
  }
}
