import { lineDiff } from '../line-diff.ts';
import { type CodeLine, hasCode, listLines } from './cause.ts';

/** Returns the lines of `code` that `original` lacks. Indentation doesn't count. */
export function listWrittenLines(original = '', code = ''): CodeLine[] {
  const trim = (text: string): string => text.replace(/^[ \t]+|[ \t\r]+$/gm, '');
  const diff = lineDiff(trim(original), trim(code)).filter(({ change }) => change !== 'removed');
  return listLines(code).filter((line, at) => diff[at]?.change === 'added' && hasCode(line));
}
