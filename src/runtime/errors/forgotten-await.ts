/**
 * Locates a missing `await`. The unfinished call may have one, while the async function around it is called
 * without.
 */
import type { CellError, Program } from '../protocol.ts';

/** Matches the name of an async function, as in `async function main` or `main = async`. */
const ASYNC_NAME = /\basync\s+(?:function\s+)?(?!function\b)(\w+)\s*[(<]|(\w+)\s*=\s*async\b/g;

/** Moves the error to the call that lacks the `await`. */
export function placeForgottenAwait(error: CellError, { files, entry }: Program): CellError {
  const { file = '', line = 0 } = error;
  const names = [...Object.values(files).join('\n').matchAll(ASYNC_NAME)].map(
    (match) => match[1] ?? match[2],
  );
  const statement = new RegExp(
    `(?<=(?:^|[;{}])[ \\t]*(?:void )?)((?:\\w+\\.)*(?:${names.join('|')}))\\((\\))?`,
    'm',
  );
  for (const each of names.length > 0 ? [file, entry] : []) {
    const call = statement.exec(files[each] ?? '');
    if (!call) continue;
    const before = call.input.slice(0, call.index).split('\n');
    const hint = `Write \`await ${call[1]}(${call[2] ? '' : '…'})\`.`;
    return { ...error, hint, file: each, line: before.length, column: (before.at(-1)?.length ?? 0) + 1 };
  }
  const start = files[file]?.split('\n')[line - 1]?.slice(0, error.column) ?? '';
  if (!/\b(?:await|return)\b[^;]*$/.test(start)) return error;
  const hint =
    'Nothing waits for the function that this line is in. Write `await` where you call it. In place of `forEach`, use a `for` loop.';
  return { ...error, hint };
}
