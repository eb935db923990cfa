/**
 * Checks the rule names of `one-pod rehearse`, which finds problems in manifests. They must stay valid,
 * because teams suppress findings by naming rules in an annotation. Each line of rules.list has a rule's name
 * and the ID of a finding that it suppresses.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { accepts, rules } from '../../src/extras/rehearsal/core/rules.ts';

test('each released rehearsal rule name still suppresses the same findings', () => {
  const released = readFileSync(new URL('rules.list', import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/);
  const names = new Set(Object.values(rules).flatMap(([name, , ...former]) => [name, ...former]));
  const current = Object.keys(rules).flatMap((id) =>
    [...names].filter((name) => accepts(name, { id })).map((name) => `${name}: ${id}`),
  );
  expect(current.sort(), 'add a line for a new rule, but never change one').toEqual(released);
});

test('no two rehearsal rules have the same name', () => {
  const names = Object.values(rules).map(([name]) => name);
  expect(names).toEqual([...new Set(names)]);
});
