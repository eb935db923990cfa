import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test.each([
  ['app in (web,db)', '{"matchExpressions":[{"key":"app","operator":"In","values":["db","web"]}]}'],
  ['app=web, tier==front', '{"matchLabels":{"app":"web","tier":"front"}}'],
  ['!b,a', '{"matchExpressions":[{"key":"a","operator":"Exists"},{"key":"b","operator":"DoesNotExist"}]}'],
  ['app!=web', 'error: "!=" is not a valid label selector operator\n'],
  ['size>1', `error: "gt" isn't supported in label selectors\n`],
  [
    'size gt 1',
    `error: couldn't parse the selector string "size gt 1": unable to parse requirement: found 'gt', expected: in, notin, =, ==, !=, gt, lt\n`,
  ],
])('create pdb reads the selector %s', async (selector, expected) => {
  const line = `create pdb web --selector '${selector}' --min-available 1 -o jsonpath={.spec.selector}`;
  const { stdout, stderr } = await new Cluster().kubectl(line);
  expect(stdout + stderr).toBe(expected);
});

test.each([
  ["'a==b, c = d' -o jsonpath={.spec.selector}", '{"a":"b","c":"d"}'],
  ['app=web', 'service/web selector updated\n'],
  ["'a=b,c notin (z,y),!d'", 'match expression [{c NotIn [y z]} {d DoesNotExist []}] not supported'],
  ['a=b --resource-version 1', 'the object has been modified'],
])('set selector handles %s', async (words, expected) => {
  const cluster = new Cluster();
  await cluster.kubectl('create service clusterip web --tcp 80');
  const { stdout, stderr } = await cluster.kubectl(`set selector service web ${words}`);
  expect(stdout + stderr).toContain(expected);
});

test('create clusterrole merges and trims the pairs of --aggregation-rule', async () => {
  const flags = "--aggregation-rule 'a=b, c = d' --aggregation-rule e=f -o jsonpath={..matchLabels}";
  const { stdout } = await new Cluster().kubectl(`create clusterrole all ${flags}`);
  expect(stdout).toBe('{"a":"b","c":"d","e":"f"}');
});
