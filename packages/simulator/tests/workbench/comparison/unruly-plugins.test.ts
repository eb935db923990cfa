/**
 * Tests that `compareSchedulers` finishes with repeatable results, even if a plugin is random or causes
 * endless preemption. A "day" is one round in which all Pods are scheduled from scratch.
 */
import { expect, test } from 'vitest';
import { type AnyPlugin, compareSchedulers, type PluginOrFactory, Status } from '#engine';
import { fileOf, node, ownedBy, pod } from './objects.ts';

const compare = (objects: object[], plugin: PluginOrFactory, seed = 1) =>
  compareSchedulers({
    cluster: fileOf(objects),
    scheduler: { plugins: [{ plugin, weight: 9 }] },
    days: 4,
    seed,
  });

test('a plugin’s Math.random is seeded for each day, even in a factory and after an await', async () => {
  const drawnWith = async (seed: number): Promise<number[]> => {
    const drawn: number[] = [];
    const create = () => {
      drawn.push(Math.random());
      return { score: async () => Math.floor((await Promise.resolve(100)) * Math.random()) };
    };
    const objects = [...'abcdef'].flatMap((name) => [node(name), pod(name)]);
    expect((await compare(objects, { name: 'Dice', create }, seed)).repeats).toBe(true);
    return drawn;
  };
  const first = await drawnWith(1);
  expect(new Set(first).size).toBe(4);
  expect(await drawnWith(1)).toEqual(first);
  expect(await drawnWith(2)).not.toEqual(first);
});

test('endless preemption is cut off and reported', async () => {
  // Scheduling low priorities first lets the victim's replacement take the node, and be preempted again.
  const plugin: AnyPlugin = {
    name: 'Shy',
    less: (a, b) => (a.pod.spec.priority ?? 0) < (b.pod.spec.priority ?? 0),
    filter: ({ spec }, { pods }) =>
      spec.priority && pods.length > 0 ? Status.unschedulable('taken') : undefined,
  };
  const objects = [node('a'), pod('web', {}, ownedBy('ReplicaSet', 'web')), pod('db', { priority: 9 })];
  const { days, findings, repeats } = await compare(objects, plugin);
  const endless = days.filter(({ order }) => order[0] === 0);
  expect(days.filter((day) => day.with.keepsPreempting)).toEqual(endless);
  expect(endless[0]?.with).toMatchObject({ places: ['pending', 0], preempted: Array(10).fill(0) });
  expect(repeats).toBe(true);
  expect(findings.view()).toMatchObject({
    caption: expect.stringContaining(`Pods keep preempting each other on ${endless.length} of 4 days.`),
  });
});
