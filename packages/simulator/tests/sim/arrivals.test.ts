import { expect, test } from 'vitest';
import { type Injection, Simulation } from '../../src/sim/simulation.ts';
import { seconds } from '../../src/sim/time.ts';

const resolveAfter = <T>(ms: number, value: T): Promise<T> =>
  new Promise((resolve) => setTimeout(() => resolve(value), ms));

test('waitForOutside pauses the simulated clock until the external promise resolves', async () => {
  const sim = new Simulation();
  const log: string[] = [];
  sim.spawn('another', async () => {
    await sim.sleep('1s');
    log.push(`another at ${sim.now}`);
  });
  await sim.call('test', async () => {
    log.push(await sim.waitForOutside('an answer', () => resolveAfter(30, 'answer')), `at ${sim.now}`);
    await sim.sleep('2s');
  });
  expect(log).toEqual(['answer', 'at 0', `another at ${seconds(1)}`]);
});

test('waitForOutside delivers results in call order, even if a later one resolves first', async () => {
  const sim = new Simulation();
  const log: string[] = [];
  await sim.call('test', async () => {
    const ask = (name: string, ms: number) =>
      sim.spawn(name, async () => {
        log.push(await sim.waitForOutside(name, () => resolveAfter(ms, name)));
        await sim.sleep('1ms');
        log.push(`${name} at ${sim.now}`);
      });
    for (const process of [ask('slow', 40), ask('fast', 5)]) await sim.join(process);
  });
  expect(log).toEqual(['slow', 'fast', 'slow at 1000', 'fast at 1000']);
});

test('the code that waitForOutside awaits can call into the simulation and advance its clock', async () => {
  const sim = new Simulation();
  const server = async (): Promise<string> => {
    await resolveAfter(5, undefined);
    const first = await sim.call('first', async () => {
      await sim.sleep('2s');
      return sim.now;
    });
    await resolveAfter(5, undefined);
    const second = await sim.call('second', async () => sim.now);
    return `${first} ${second}`;
  };
  const answer = await sim.call('test', () => sim.waitForOutside('the server', server));
  expect(answer).toBe(`${seconds(2)} ${seconds(2)}`);
  expect(sim.now).toBe(seconds(2));
});

test('with a real clock, time passes during waitForOutside, and a replay uses the recorded result', async () => {
  const run = async (replay?: readonly Injection[]): Promise<readonly [string[], readonly Injection[]]> => {
    const startedAt = performance.now();
    let interrupt = (): void => {};
    const now = () => Math.floor((performance.now() - startedAt) * 1_000) as never;
    const clock = {
      now,
      interrupt: () => interrupt(),
      waitUntil: (at: number | undefined) =>
        new Promise<void>((resolve) => {
          interrupt = resolve;
          if (at !== undefined) setTimeout(resolve, Math.max(1, (at - now()) / 1_000));
        }),
    };
    const sim = new Simulation(replay ? { replay } : { clock });
    const log: string[] = [];
    let wake = (): void => {};
    const awake = new Promise<void>((resolve) => (wake = resolve));
    sim.spawn('another', async () => {
      await sim.sleep('10ms');
      log.push(`another at ${sim.now}`);
      wake();
    });
    await sim.call('test', async () => {
      const answer = await sim.waitForOutside('an answer', () => {
        if (replay) throw new Error('the recorded answer has to do');
        return awake.then(() => resolveAfter(30, 'answer'));
      });
      log.push(`${answer} at ${sim.now}`);
    });
    return [log, sim.injections];
  };
  const [first, injections] = await run();
  expect(first).toHaveLength(2);
  expect(first[0]).toMatch(/^another/);
  const [second] = await run(injections);
  expect(second[1]).toBe(first[1]);
});
