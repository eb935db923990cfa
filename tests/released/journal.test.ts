/** Opens a cluster that `one-pod serve --data` of release 51896964a saved. */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readJournal } from '../../src/cli/serve/journal.ts';
import { CONFIG_MAPS, LONG_TIMEOUT, startTestServer, temporaryFolder } from '../cli/serve/served.ts';

const SAMPLE = new URL('51896964a/cluster.journal', import.meta.url);

test('a saved cluster opens with each of its objects, and the server serves them', LONG_TIMEOUT, async () => {
  const folder = temporaryFolder();
  const path = join(folder, 'cluster.journal');
  copyFileSync(SAMPLE, path);
  const [header, ...records] = readFileSync(SAMPLE, 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line.slice(line.indexOf('{'))));
  const latest = new Map(records.map((write) => [write.key, write]));
  expect(readJournal(path, expect.unreachable)).toEqual({
    kubelets: header.kubelets,
    revision: records.at(-1).revision,
    writes: [...latest.values()].filter(({ object }) => object),
  });

  const { admin } = await startTestServer([], {}, folder);
  for (const [address, key] of Object.entries({
    [`${CONFIG_MAPS}/menu`]: 'configmaps/default/menu',
    '/api/v1/namespaces/default/secrets/word': 'secrets/default/word',
    '/api/v1/namespaces/default/services/web': 'services/specs/default/web',
    '/apis/example.com/v1/teas/green': 'example.com/teas/green',
  }))
    expect(await admin.get(address)).toMatchObject(latest.get(`/registry/${key}`).object);
  expect((await admin.send('GET', `${CONFIG_MAPS}/gone`)).status).toBe(404);
});
