/** Evaluates the tests inside `[[ … ]]`. Source: the manual of bash, "Conditional Constructs". */
import { test } from '../test-expression.ts';
import { calculate, setArray, variableOf } from './arrays.ts';
import { expandPattern, expandRegex, expandText } from './expansion.ts';
import { matchesPattern } from './patterns.ts';
import type { ShellState } from './state.ts';
import type { Test } from './syntax.ts';

/** Evaluates a test. Returns 0 if it's true, 1 if it's false, and 2 if it's invalid. */
export async function runTest({ operator, left, right }: Test, shell: ShellState): Promise<number> {
  const text = await expandText(left, shell);
  if (operator === '-v') return Number(shell.get(variableOf(shell, text)) === undefined);
  if (!right) return test(shell.process, [operator, text]);
  if (operator === '=~') return matchRegex(text, await expandRegex(right, shell), shell);
  if (operator.endsWith('='))
    return Number(matchesPattern(await expandPattern(right, shell), text) === (operator === '!='));
  const [first = '', second = ''] = [text, await expandText(right, shell)].map((operand) =>
    operator.startsWith('-') ? String(calculate(shell, operand)) : operand,
  );
  if (operator.startsWith('-')) return test(shell.process, [first, operator, second]);
  return Number(!(operator === '<' ? first < second : first > second));
}

function matchRegex(text: string, source: string, shell: ShellState): number {
  let regex: RegExp;
  try {
    regex = new RegExp(source, 's');
  } catch {
    // Like bash, fail without a message if the regular expression is invalid.
    return 2;
  }
  const groups = [...(regex.exec(text) ?? [])].map((group) => group ?? '');
  if (shell.dialect === 'bash') setArray(shell, 'BASH_REMATCH', groups);
  return Number(groups.length === 0);
}
