import { expect, test } from 'vitest';
import { placeReaderCode } from '../../src/runtime/errors/reader-code-place.ts';

const place = (source: string, readerCode: string) => {
  const { line, column } = placeReaderCode(
    { name: 'E', message: 'm', readerCode },
    { files: { 'first.ts': '', 'cell.ts': source }, entry: 'cell.ts' },
  );
  return line === undefined ? undefined : `${line}:${column}`;
};

test('an error about a plugin or hook points to where the program names it', () => {
  expect(place("const a = {\n  name: 'Nobody',\n};", 'Nobody')).toBe('2:3');
  expect(place('class A {\n  readonly name = "Nobody";\n}', 'Nobody')).toBe('2:12');
  expect(place("const h = { name: 'add-team.example.com' };", 'add-team.example.com')).toBe('1:13');
  expect(place("// Nobody\nconst Nobody = plugin('No' + 'body');", 'Nobody')).toBe('2:1');
  expect(place("const a = { name: 'Somebody' };", 'Nobody')).toBeUndefined();
});

test('placeReaderCode removes `readerCode`, and only moves the error if a file names the plugin', () => {
  const program = { files: { 'cell.ts': "const a = { name: 'A' };" }, entry: 'cell.ts' };
  const error = { name: 'E', message: 'm', file: 'cell.ts', line: 7, column: 2 };
  expect(placeReaderCode({ ...error, readerCode: 'B' }, program)).toEqual(error);
  expect(placeReaderCode({ ...error, readerCode: 'A' }, program)).toEqual({ ...error, line: 1, column: 13 });
  expect(placeReaderCode(error, program)).toEqual(error);
});

const source = `const Quiet = {
  name: 'Quiet',
  filter: () => undefined,
  score: () => 500,
};
const Other = { name: 'Other', score: () => 1 };
`;
const lineOf = (message: string, readerCode: string): number | undefined =>
  placeReaderCode({ name: 'Error', message, readerCode }, { entry: 'a.ts', files: { 'a.ts': source } }).line;

test('an error points to the plugin method that its message names', () => {
  expect(lineOf('plugin "Quiet" returns an invalid score 500', 'Quiet')).toBe(4);
  expect(lineOf('Quiet: filter returned 3', 'Quiet')).toBe(3);
});

test("an error that names no method points to the plugin's only method", () => {
  const only = `const Only = {
  name: 'Only',
  score: (pod, node) => node.pods.filter(() => true).length,
};
new Cluster({ scheduler: { score: [{ plugin: Only }] } });`;
  const error = { name: 'Error', message: "Only doesn't return.", readerCode: 'Only' };
  expect(placeReaderCode(error, { entry: 'a.ts', files: { 'a.ts': only } }).line).toBe(3);
});

test("an error points to the plugin's name if the method is ambiguous or missing", () => {
  expect(lineOf("Quiet doesn't return.", 'Quiet')).toBe(2);
  expect(lineOf('Quiet: permit answered 3', 'Quiet')).toBe(2);
});
