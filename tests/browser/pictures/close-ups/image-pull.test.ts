import { expect, test } from 'vitest';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/image-pull.tsx';
import { draw, play, runWith } from './play.ts';

test('the default run downloads seven layers from docker.io, in 11 requests', async () => {
  const { facts, at } = await play(closeUp);
  expect(facts.layers.map(({ bytes }) => bytes)).toEqual([1_971_986, 4_467_236, 209, 183, 178, 179, 175]);
  expect(facts.requests).toBe(11);
  expect(at('Typed').text).not.toContain('docker.io');
  expect(at('Download').caption).toBe('containerd downloads 7 layers from docker.io.');
});

test('the kubelet is labeled with its Secret, which a private registry accepts', async () => {
  const { at } = await play(closeUp, { image: 'private.example.com/library/nginx', hasLogin: true });
  expect(at('Ask').text).toMatch(/Secret for the login .* login accepted/);
});

test('the last caption says which registry was used, and why', async () => {
  expect((await play(closeUp)).caption).toContain('from Docker Hub, since the name has no server');
  expect((await play(closeUp, { image: 'example.com/nginx' })).caption).toContain('from example.com, as');
});

test.each([
  ['nginx', 'docker.io/ containerd, library/ containerd, nginx you, :latest kubelet'],
  ['example/nginx:1', 'docker.io/ containerd, example/ you, nginx you, :1 you'],
  ['registry.example.com/nginx', 'registry.example.com/ you, nginx you, :latest kubelet'],
])('each part of the full name of %s is attributed to whoever added it', async (image, parts) => {
  const { name } = (await play(closeUp, { image })).facts;
  expect(name.map(({ text, author }) => `${text} ${author}`).join(', ')).toBe(parts);
});

test('a node that has nginx:latest still contacts the registry', async () => {
  const { facts, isGoalMet, hint } = await play(closeUp, { onNode: ['nginx:latest'] }, 1);
  expect([facts.requests, isGoalMet]).toEqual([1, false]);
  expect(hint).toBe('No download, but it still asked. Why?');
  expect(facts.layers.map(({ fate }) => fate)).toEqual(Array(7).fill('already there'));
});

test('a base layer that came with another image isn’t downloaded', async () => {
  const { layers } = (await play(closeUp, { image: 'redis', onNode: ['httpd'] })).facts;
  expect(layers.map(({ fate }) => fate)).toEqual(['already there', ...Array(5).fill('downloaded')]);
});

test('a second tag of nginx only downloads the layers above the base', async () => {
  const { at } = await play(closeUp, { image: 'nginx:stable', onNode: ['nginx:latest'] });
  const { caption, text } = at('Download');
  expect(caption).toBe('node-1 has 1 of the 7 layers from another image, so containerd downloads only 6.');
  expect(text).toContain('4.5 MB Linux, cached nginx 5 scripts');
});

test('an old tag shares no layers with nginx:latest', async () => {
  const { layers } = (await play(closeUp, { image: 'nginx:1.14', onNode: ['nginx:latest'] })).facts;
  expect(layers.map(({ fate }) => fate)).toEqual(Array(7).fill('downloaded'));
});

test('a damaged layer fails the pull', async () => {
  const { facts, caption } = draw(closeUp, await runWith("{ faults: [{ image: 'nginx' }] }"));
  expect(caption).toBe('containerd asks docker.io, and the pull fails.');
  expect(facts.error).toMatch(/^unexpected commit digest/);
});

test('the kubelet retries a misspelled image tag with exponential backoff', async () => {
  const { waits } = (await play(closeUp, { image: 'nginx:typo' })).facts;
  expect(waits.map((wait, index) => wait >= 10 * 2 ** index)).toEqual([true, true, true]);
});

test.each([
  ['team/nginx', 'still asks docker.io'],
  ['example.com', 'still asks docker.io'],
  ['example.com/redis', 'but not nginx'],
  ['example.com/nginx', 'Which folder'],
  ['example.com/nginx:typo', 'but the pull fails'],
])('the image %s gets a hint for the first goal', async (image, hint) => {
  expect((await play(closeUp, { image })).hint).toContain(hint);
});

test.each(['nginx', 'redis:7'])('another registry’s copy of %s has the same digest', async (image) => {
  const { digest } = (await play(closeUp, { image })).facts;
  expect(digest).toMatch(/^sha256:/);
  expect((await play(closeUp, { image: `example.com/library/${image}` })).facts.digest).toBe(digest);
});
