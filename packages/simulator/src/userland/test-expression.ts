/** The `test` and `[` commands. Source: POSIX.1-2024, XCU test. */

import { ownValue } from '../api/own-value.ts';
import { type FileNode, nodeAt, sizeOf } from '../linux/files.ts';
import { hasPermission } from '../linux/mounts.ts';
import type { LinuxProcess } from '../linux/process.ts';

/** Evaluates an expression. Returns 0 if it's true, 1 if it's false, and 2 if it's invalid. */
export async function test(process: LinuxProcess, args: readonly string[]): Promise<number> {
  const rest = [...args];
  try {
    const value = evaluateOr(process, rest);
    if (rest.length > 0) throw new Error(`${rest[0]}: unexpected operator`);
    return value ? 0 : 1;
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    return process.fail(`sh: ${error.message}`, 2);
  }
}

function evaluateOr(process: LinuxProcess, rest: string[]): boolean {
  let value = evaluateAnd(process, rest);
  while (rest[0] === '-o' || rest[0] === '||') {
    rest.shift();
    value = evaluateAnd(process, rest) || value;
  }
  return value;
}

function evaluateAnd(process: LinuxProcess, rest: string[]): boolean {
  let value = evaluateTerm(process, rest);
  while (rest[0] === '-a' || rest[0] === '&&') {
    rest.shift();
    value = evaluateTerm(process, rest) && value;
  }
  return value;
}

function evaluateTerm(process: LinuxProcess, rest: string[]): boolean {
  if (rest[0] === '!' && rest.length > 1) {
    rest.shift();
    return !evaluateTerm(process, rest);
  }
  const compare = ownValue(binary, rest[1] ?? '');
  if (compare && rest.length > 2) {
    const [left = '', , right = ''] = rest.splice(0, 3);
    return compare(left, right);
  }
  const first = rest.shift();
  if (first === undefined) return false;
  if (!/^-[a-zA-Z]$/.test(first) || rest.length === 0) return first !== '';
  const operand = rest.shift() as string;
  if (first === '-n') return operand !== '';
  if (first === '-z') return operand === '';
  if (first === '-t') return process.isTerminal(Number(operand));
  const node = nodeAt(process.files.root, process.path(operand), {
    follow: first !== '-L' && first !== '-h',
  });
  if (!node) return false;
  const { files, user } = process;
  if (first === '-r') return hasPermission(node, user, 4);
  if (first === '-w')
    return (
      hasPermission(node, user, 2) &&
      (node.kind === 'device' || !files.mountOf(files.find(process.path(operand)).path).readOnly)
    );
  const check = ownValue(unary, first);
  if (!check) process.notSimulated(`the flag ${first} of test`, "It's true for every file here.");
  return check?.(node) ?? true;
}

function number(text: string): number {
  if (!/^\s*[-+]?\d+\s*$/.test(text)) throw new Error(`${text}: bad number`);
  return Number(text);
}

const binary: Readonly<Record<string, (left: string, right: string) => boolean>> = {
  '=': (left, right) => left === right,
  '==': (left, right) => left === right,
  '!=': (left, right) => left !== right,
  '=~': (left, right) => new RegExp(right).test(left),
  '<': (left, right) => left < right,
  '>': (left, right) => left > right,
  '-eq': (left, right) => number(left) === number(right),
  '-ne': (left, right) => number(left) !== number(right),
  '-lt': (left, right) => number(left) < number(right),
  '-le': (left, right) => number(left) <= number(right),
  '-gt': (left, right) => number(left) > number(right),
  '-ge': (left, right) => number(left) >= number(right),
};

const unary: Readonly<Record<string, (node: FileNode) => boolean>> = {
  '-e': () => true,
  '-b': (node) => node.kind === 'device' && node.block !== undefined,
  '-c': (node) => node.kind === 'device' && !node.block,
  '-f': ({ kind }) => kind === 'file',
  '-d': ({ kind }) => kind === 'directory',
  '-L': ({ kind }) => kind === 'link',
  '-h': ({ kind }) => kind === 'link',
  '-s': (node) => sizeOf(node) > 0,
  '-x': ({ mode }) => (mode & 0o111) !== 0,
};
