import { expect, test } from 'vitest';
import { runFlags } from '../../../../src/browser/pictures/close-ups/places/lists.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/command-line.tsx';
import { draw, play, runText } from './play.ts';

const name = ['metadata.name', 'metadata.labels.run', 'spec.containers.nginx.name'];

test('the name goes into three lines, and the image into one', async () => {
  const { facts, caption, at } = await play(closeUp);
  expect(facts.words.map(({ paths }) => paths)).toEqual([name, ['spec.containers.nginx.image']]);
  expect(caption).toBe('kubectl sends its template for a Pod, with your name and image filled in.');
  const drawnNames = (stop: string) => at(stop).html.match(/>nginx<\/text>/g)?.length ?? 0;
  // The wide drawing and the narrow one each have the typed name, and then the filled blanks.
  expect(['Template', 'Name', 'Image'].map(drawnNames)).toEqual([2, 8, 10]);
});

test('another image alone is a near miss', async () => {
  expect((await play(closeUp, { image: 'redis' }, 1)).hint).toBe(
    'Three lines are left. Which other one can go?',
  );
});

test('your own label replaces the one with the name, and a dry run sends nothing', async () => {
  const { facts, isGoalMet } = await play(closeUp, { flags: ['--labels app=shop', '--dry-run=client'] }, 1);
  expect(facts.words.map(({ paths }) => paths.length)).toEqual([2, 1, 1, 0]);
  expect([facts.isSent, isGoalMet]).toEqual([false, false]);
});

test('flags before the name, overrides, and the container’s arguments', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    await new Cluster().kubectl(\`run --image=busybox --privileged box --restart Never --overrides '{"spec":{"dnsPolicy":"Default"}}' -- ls -l\`);`);
  expect(draw(closeUp, run).facts.words.map(({ role, paths }) => [role, paths.length])).toEqual([
    ['--image', 1],
    ['--privileged', 2],
    ['name', 3],
    ['--restart', 1],
    ['--overrides', 1],
    ['--', 3],
  ]);
});

test('a command that builds another kind isn’t a subject', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    await new Cluster().kubectl('create deployment web --image nginx');`);
  expect(draw(closeUp, run).scene.subjects).toEqual([]);
});

test('a new flag goes before the container’s arguments', () => {
  const found = runFlags.find("kubectl('run a --image b -- sh')");
  expect(found?.write(['-- sh', '--port 80'])).toBe("kubectl('run a --image b --port 80 -- sh')");
});
