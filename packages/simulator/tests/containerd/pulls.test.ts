/**
 * Tests `cluster.pulls`, which lists the requests to the registry. The expected requests are from nginx.json,
 * nginx-cached.json and image-not-found.json in recordings/story.
 */
import { expect, test } from 'vitest';
import { Cluster, type RegistryRequest } from '../../src/index.ts';

async function registryRequestsFor(
  image: string,
  asked = image,
  images = {},
): Promise<readonly RegistryRequest[]> {
  const cluster = new Cluster({ images });
  await cluster.kubectl(`run a --image ${image}`);
  await cluster.sleep('2s');
  return (await cluster.pulls(asked)).requests;
}

test('a pull fetches the tag, index, manifest and config in order, then three layers at a time', async () => {
  const all = await registryRequestsFor('nginx');
  expect(all.map(({ method, what }) => `${method} ${what}`)).toEqual([
    'HEAD latest',
    'GET index',
    'GET manifest',
    'GET config',
    ...Array<string>(7).fill('GET layer'),
  ]);
  expect(all.map(({ bytes }) => bytes).slice(0, 6)).toEqual([508, 508, 1727, 1489, 1_971_986, 4_467_236]);
  const [, , , config, ...layers] = all;
  const atOnce = layers.map(
    ({ askedMicros: at }) =>
      layers.filter(({ askedMicros, answeredMicros = 0 }) => askedMicros <= at && at < answeredMicros).length,
  );
  expect(Math.max(...atOnce)).toBe(3);
  expect(layers[0]?.askedMicros).toBe(config?.answeredMicros);
  const unpacked = layers.map(({ unpackedMicros = 0 }) => unpackedMicros);
  expect(unpacked).toEqual(unpacked.toSorted((a, b) => a - b));
});

test('a node that has the image asks only for the tag', async () => {
  const all = await registryRequestsFor('nginx', 'docker.io/library/nginx', { 'node-1': ['nginx'] });
  expect(all).toMatchObject([{ node: 'node-1', method: 'HEAD', what: 'latest', status: 200 }]);
});

test('a missing tag gets a 404, and an image that wasn’t pulled has no requests', async () => {
  expect(await registryRequestsFor('nginx:no-such-tag', 'nginx')).toMatchObject([
    { what: 'no-such-tag', status: 404 },
  ]);
  expect(await registryRequestsFor('nginx', 'redis')).toEqual([]);
});
