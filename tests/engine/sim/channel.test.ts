import { expect, test } from 'vitest';
import { Channel } from '../../../src/engine/sim/channel.ts';
import { Simulation } from '../../../src/engine/sim/simulation.ts';

/** What a receiver of step 12 notes when `act` uses its channel in step 16. */
async function received(act: (channel: Channel<string>) => void, before: string[] = []): Promise<unknown[]> {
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

test("a silent channel's receiver never starts", async () => {
  expect(await received(() => {})).toEqual([]);
});

test('a receiver starts in its own step, and gets all messages in order', async () => {
  const sendTwo = (channel: Channel<string>): void => {
    channel.send('one');
    channel.send('two');
  };
  expect(await received(sendTwo)).toEqual([12, 'one', 'two']);
  expect(await received(() => {}, ['early'])).toEqual([12, 'early']);
});

test('a receiver learns that its channel has closed', async () => {
  expect(await received((channel) => channel.close())).toEqual([12, 'end']);
});
