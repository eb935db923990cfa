/** Tests the simulated jq. The expected output comes from jq 1.7. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const input = JSON.stringify({
  items: [
    { name: 'web', size: 3, labels: { app: 'web' } },
    { name: 'db', size: 1, labels: null },
  ],
});

test('common jq filters print the same as jq 1.7', async () => {
  const cluster = new Cluster({ nodes: 1 });
  for (const [filter, printed] of [
    [`.items[].name`, '"web"\n"db"\n'],
    [String.raw`-r '.items[] | "\(.name): \(.size)"'`, 'web: 3\ndb: 1\n'],
    [`-c '[.items[] | select(.size > 1) | {name, app: .labels.app}]'`, '[{"name":"web","app":"web"}]\n'],
    [`-c '.items | sort_by(.size) | map(.name)'`, '["db","web"]\n'],
    [`'.items | map(.size) | add, length'`, '4\n2\n'],
    [`-r '.items[1].labels.app // "none"'`, 'none\n'],
    [`-r '.items[0] | to_entries[] | select(.key | test("^n")) | .value'`, 'web\n'],
    [`-r '.items[] | [.name, .size] | @csv'`, '"web",3\n"db",1\n'],
    [`'.items[0] | if .size >= 3 then "big" else "small" end'`, '"big"\n'],
    [`-c 'del(.items[].labels, .items[0])'`, '{"items":[{"name":"db","size":1}]}\n'],
    [`-c '.items[1] | .labels.app = .name | .size += 1'`, '{"name":"db","size":2,"labels":{"app":"db"}}\n'],
    [`-r '.items[0].name | rtrimstr(""), rtrimstr("b")'`, 'web\nwe\n'],
    [`-c '.items[] |= .name'`, '{"items":["web","db"]}\n'],
    [`'reduce .items[] as $item (0; . + $item.size)'`, '4\n'],
    [
      `-c '.items[0] | [paths(strings)], walk(if type == "number" then 0 end).size'`,
      '[["name"],["labels","app"]]\n0\n',
    ],
    [`-c '[.items[].labels | values]'`, '[{"app":"web"}]\n'],
    [`'.items[1].labels | keys'`, 'jq: error (at <stdin>:0): null (null) has no keys\n'],
    [`-r '.items[] | [.name, .size] | @tsv' | column -t`, 'web  3\ndb   1\n'],
    [`.items.name`, 'jq: error (at <stdin>:0): Cannot index array with "name"\n'],
  ]) {
    const options = { files: { 'input.json': input } };
    const { stdout, stderr } = await cluster.kubectl(`cat input.json | jq ${filter}`, options);
    expect(stdout + stderr, filter).toBe(printed);
  }
});
