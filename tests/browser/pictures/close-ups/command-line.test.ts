import { expect, test } from 'vitest';
import { runFlags } from '../../../../src/browser/pictures/close-ups/places/lists.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/command-line.tsx';
import { draw, play, runText } from './play.ts';

const name = ['metadata.name', 'metadata.labels.run', 'spec.containers.nginx.name'];

test('the name fills three fields of the Pod, and the image fills one', async () => {
  const { facts, caption, at } = await play(closeUp);
  expect(facts.words.map(({ paths }) => paths)).toEqual([name, ['spec.containers.nginx.image']]);
  expect(caption).toBe(
    'The Pod is ready to send. The cluster will get these lines, and never see your flags.',
  );
  const drawnNames = (stop: string) => at(stop).html.match(/>nginx<\/text>/g)?.length ?? 0;
  // The counts are doubled, because the HTML has both a wide and a narrow drawing.
  expect(['Template', 'Name', 'Image'].map(drawnNames)).toEqual([2, 8, 10]);
});

test.each([
  [['--port 80'], 'Your --port flag fills 2 lines.'],
  [['--port 80', '--env A=b'], 'Your other flags fill 5 lines.'],
])('the caption names a single flag, and sums up several: %j', async (flags, caption) => {
  expect((await play(closeUp, { flags })).at('Flags').caption).toBe(caption);
});

test('changing only the image gets a hint for the second goal', async () => {
  expect((await play(closeUp, { image: 'redis' }, 1)).hint).toBe(
    'Three lines are left. Which other one can go?',
  );
});

test('--labels replaces the default run label, and a dry run sends nothing', async () => {
  const { facts, isGoalMet } = await play(closeUp, { flags: ['--labels app=shop', '--dry-run=client'] }, 1);
  expect(facts.words.map(({ paths }) => paths.length)).toEqual([2, 1, 1, 0]);
  expect([facts.isSent, isGoalMet]).toEqual([false, false]);
});

test('leading flags, --overrides and container arguments are each mapped to their fields', async () => {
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

test.each([
  ['run -i -t box --image busybox --attach=false', ['-i -t', 'box', '--image busybox', '--attach=false']],
  [
    '-n default run -q run -lapp=run --image nginx',
    ['-n default', '-q', 'run', '-lapp=run', '--image nginx'],
  ],
])('the picture splits "%s" into arguments as kubectl does', async (line, words) => {
  const run = await runText(`import { Cluster } from '#engine'; await new Cluster().kubectl('${line}');`);
  expect(draw(closeUp, run).facts.words.map(({ text }) => text)).toEqual(words);
});

test('a command that creates a Deployment isn’t drawn', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    await new Cluster().kubectl('create deployment web --image nginx');`);
  expect(draw(closeUp, run).scene.subjects).toEqual([]);
});

test('a new flag goes before the container’s arguments', () => {
  const setting = runFlags.find("kubectl('run a --image b -- sh')");
  expect(setting?.write(['-- sh', '--port 80'])).toBe("kubectl('run a --image b --port 80 -- sh')");
});
