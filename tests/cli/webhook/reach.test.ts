/** Tests which namespaces `one-pod webhook` covers, and when it asks for a flag. */
import { expect, test } from 'vitest';
import type { HookSettings } from '../../../src/cli/webhook/hooks.ts';
import { chooseReach } from '../../../src/cli/webhook/reach.ts';

const hooksWith = (rule: object, more: object = {}): HookSettings[] => [
  Object({ name: 'a.example.com', rules: [{ operations: ['CREATE'], ...rule }], ...more }),
];
const PODS = { resources: ['pods'] };

test.each([
  PODS,
  { resources: ['pods/*', 'deployments/scale'], apiGroups: ['', 'apps'] },
  { resources: ['*'], apiGroups: ['apps'] },
  { resources: ['*', 'widgets'], scope: 'Namespaced' },
])('a hook for %j covers the namespace default', (rule) => {
  expect(chooseReach({}, hooksWith(rule)).only).toBe('default');
});

test.each<[string, HookSettings[], string?]>([
  ['--image', hooksWith(PODS), 'one-pod-a'],
  ['a namespaceSelector', hooksWith(PODS, { namespaceSelector: { matchLabels: { env: 'prod' } } })],
  ['nodes', hooksWith({ resources: ['pods', 'nodes/status'] })],
  ['namespaces', hooksWith({ resources: ['namespaces'], apiGroups: [''] })],
  ['every resource', hooksWith({ resources: ['*/*'] })],
  ['the scope Cluster', hooksWith({ resources: ['widgets'], scope: 'Cluster' })],
  ['an unknown resource', hooksWith({ resources: ['widgets'] })],
  ['an unknown group', hooksWith({ resources: ['*'], apiGroups: ['apps', 'example.com'] })],
])('with %s, a flag has to choose the reach', (_, hooks, ownNamespace) => {
  const choose = (flags: object) => chooseReach(flags, hooks, ownNamespace).only;
  expect(() => choose({})).toThrow('Add --all-namespaces, or --only-namespace NAME.');
  expect([choose({ 'all-namespaces': true }), choose({ 'only-namespace': 'a' })]).toEqual([undefined, 'a']);
});

test.each([
  [{ 'only-namespace': 'a', 'all-namespaces': true }, 'Use either'],
  [{ 'only-namespace': '' }, 'can have up to 63'],
  [{ 'only-namespace': 'kube-system' }, 'always skip kube-system'],
  [{ 'only-namespace': 'one-pod-a' }, 'always skip one-pod-a'],
])('the flags %j are refused', (flags, message) => {
  expect(() => chooseReach(flags, hooksWith(PODS), 'one-pod-a')).toThrow(message);
});
