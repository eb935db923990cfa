import { expect, test } from 'vitest';
import { parseFieldPath } from '../../../../src/explain/manifest/lines.ts';
import { applyEdits } from '../../../../src/extras/rehearsal/core/edit.ts';
import { defaultSetup } from '../../../../src/extras/rehearsal/core/report.ts';
import { decodeRehearsalLink, encodeRehearsalLink } from '../../../../src/extras/rehearsal/page/link.ts';
import { deflated } from '../../../browser/widgets/permalink/deflated.ts';

const edit = (text: string, field: string, value?: unknown) =>
  applyEdits(`kind: A\n---\nkind: B\n${text}`, [{ document: 1, path: parseFieldPath(field), value }]);

test.for([
  ['spec:\n    a: 1 # why\n', 'spec.a', 2, 'spec:\n    a: 2 # why\n'],
  ['spec:\n  a: 1\n  b:\n  - x\n', 'spec.c.d', 0, 'spec:\n  a: 1\n  c:\n    d: 0\n  b:\n  - x\n'],
  ['spec:\n- a: 1', 'spec[0].b', 'yes', 'spec:\n- a: 1\n  b: "yes"'],
  ['spec:\n  a:\n  b: 1\n', 'spec.a.c', 2, 'spec:\n  a:\n    c: 2\n  b: 1\n'],
  ['spec:\n  a: 1 # why\n  b: 2\n', 'spec.a', undefined, 'spec:\n  # why\n  b: 2\n'],
  ['spec: {}\n', 'spec.a.b', 1, 'spec: {"a": {"b":1}}\n'],
  ['spec: { a: 1, b: 2 }\n', 'spec.b', undefined, 'spec: { a: 1 }\n'],
] as const)('an edit of %j changes only %s', ([text, field, value, expected]) => {
  expect(edit(text, field, value)?.manifest).toBe(`kind: A\n---\nkind: B\n${expected}`);
});

test('applyEdits returns a diff, and refuses to edit through a YAML alias', () => {
  expect(edit('a: 1\nb: 1\n', 'a', 2)?.diff).toEqual(['-a: 1', '+a: 2']);
  expect(edit('a: &x { c: 1 }\nb: *x\n', 'b.c', 2)).toBeUndefined();
});

test.for(['\n', ''])(
  'the diff for removing the last line has no added line, if the file ends with %j',
  (end) => {
    expect(edit(`a: 1\nb: 1${end}`, 'b')?.diff).toEqual(['-b: 1']);
  },
);

test('a rehearsal link includes the setup, but not the values of Secrets', async () => {
  const manifest = 'kind: Secret\nmetadata: { name: a }\nstringData: { password: hunter2 } # hunter2\n';
  const setup = { ...defaultSetup, nodes: 4 };
  const { fragment, hadSecrets } = await encodeRehearsalLink({ manifest, setup });
  const opened = await decodeRehearsalLink(fragment);
  expect([hadSecrets, opened.setup]).toEqual([true, setup]);
  expect(opened.manifest).toContain('password');
  expect(opened.manifest).not.toContain('hunter2');
  await expect(decodeRehearsalLink(fragment.replace('rehearsal1', 'rehearsal2'))).rejects.toThrow(
    'newer version',
  );
});

test('a rehearsal link in format version 1 can still be decoded', async () => {
  const json = '{"manifest":"kind: Pod","nodes":4,"startSeconds":15,"sigterm":"lingers"}';
  expect(await decodeRehearsalLink(`#rehearsal1.${deflated(json)}`)).toEqual({
    manifest: 'kind: Pod',
    setup: { nodes: 4, startSeconds: 15, sigterm: 'lingers' },
  });
});
