import { expect, test } from 'vitest';
import { Channel } from '../../src/sim/channel.ts';
import { Simulation } from '../../src/sim/simulation.ts';

/**
 * Spawns a receiver with `sim.step` at 12, and calls `act` on its channel with `sim.step` at 16. Returns the
 * receiver's log: the step that it started in, each message, and 'end' if the channel closed.
 */
async function runReceiver(
  act: (channel: Channel<string>) => void,
  before: string[] = [],
): Promise<unknown[]> {
  const sim = new Simulation();
  const channel = new Channel<string>(sim, 'words');
  const log: unknown[] = [];
  await sim.call('main', async () => {
    for (const word of before) channel.send(word);
    sim.step = 12;
    channel.spawnReceiver('reader', async () => {
      log.push(sim.step);
      for (let word = await channel.receive(); word; word = await channel.receive()) log.push(word);
      log.push('end');
    });
    await sim.sleep('1s');
    sim.step = 16;
    act(channel);
    await sim.sleep('1s');
  });
  return log;
}

test('a receiver never starts if nothing is sent on its channel', async () => {
  expect(await runReceiver(() => {})).toEqual([]);
});

test('a receiver keeps the sim.step from when it was spawned, and gets all messages in order', async () => {
  const sendTwo = (channel: Channel<string>): void => {
    channel.send('one');
    channel.send('two');
  };
  expect(await runReceiver(sendTwo)).toEqual([12, 'one', 'two']);
  expect(await runReceiver(() => {}, ['early'])).toEqual([12, 'early']);
});

test('a receiver learns that its channel has closed', async () => {
  expect(await runReceiver((channel) => channel.close())).toEqual([12, 'end']);
});
