/**
 * Implements bash's arrays on top of plain variables. Element 1 of `a` is stored as a variable named `a[1]`,
 * and element 0 as `a`. A variable named `a[]` marks the array as associative.
 */
import { evaluateArithmetic } from './arithmetic.ts';

export interface ShellVariables {
  /** The value of a variable or a special parameter. */
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  /** Removes a variable or an array, and returns a function that brings it back. */
  unset(name: string): () => void;
  /** The shell variables that aren't exported to child processes. */
  readonly variables: Map<string, string>;
}

export const elementName = (name: string, key: string | number): string =>
  String(key) === '0' ? name : `${name}[${key}]`;

export const isAssociative = (shell: ShellVariables, name: string): boolean =>
  shell.variables.has(`${name}[]`);

export function keysOf(shell: ShellVariables, name: string): string[] {
  const keys = [...shell.variables.keys()]
    .filter((each) => each.startsWith(`${name}[`) && each !== `${name}[]`)
    .map((each) => each.slice(name.length + 1, -1));
  if (shell.get(name) !== undefined) keys.unshift('0');
  return isAssociative(shell, name) ? keys : keys.sort((a, b) => Number(a) - Number(b));
}

/** The index after the last element. */
export const endOf = (shell: ShellVariables, name: string): number =>
  Number(keysOf(shell, name).at(-1) ?? -1) + 1;

/** Resolves a reference to the name of the variable that stores it: `a[i + 1]` is `a[3]` if `i` is 2. */
export function variableOf(shell: ShellVariables, reference: string): string {
  const [, name, subscript = ''] = /^(\w+)\[(.+)\]$/s.exec(reference) ?? [];
  if (name === undefined) return reference;
  if (isAssociative(shell, name)) return elementName(name, subscript);
  const index = calculate(shell, subscript);
  return elementName(name, index < 0 ? endOf(shell, name) + index : index);
}

/** The value of an arithmetic expression, which can use and change variables and elements. */
export const calculate = (shell: ShellVariables, expression: string): number =>
  evaluateArithmetic(expression, {
    get: (name) => shell.get(variableOf(shell, name)) ?? '',
    set: (name, value) => shell.set(variableOf(shell, name), value),
  });

/** Replaces all elements of an array. */
export function setArray(shell: ShellVariables, name: string, values: readonly string[]): void {
  const hasKeys = isAssociative(shell, name);
  shell.unset(name);
  if (hasKeys) shell.set(`${name}[]`, 'A');
  for (const [index, value] of values.entries()) shell.set(elementName(name, index), value);
}
