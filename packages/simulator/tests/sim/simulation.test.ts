import { describe, expect, it } from 'vitest';
import { Channel } from '../../src/sim/channel.ts';
import { host } from '../../src/sim/host.ts';
import { NeverSettledError, type RealClock, Simulation } from '../../src/sim/simulation.ts';
import { type Micros, micros, millis } from '../../src/sim/time.ts';

describe('processes', () => {
  it('run one at a time, in the order in which they became ready', async () => {
    const sim = new Simulation();
    const log: string[] = [];
    await sim.call('main', async () => {
      const workers = ['a', 'b', 'c'].map((name) =>
        sim.spawn(name, async () => {
          log.push(`${name}1`);
          await sim.sleep('1s');
          log.push(`${name}2`);
        }),
      );
      for (const worker of workers) await sim.join(worker);
    });
    expect(log).toEqual(['a1', 'b1', 'c1', 'a2', 'b2', 'c2']);
    expect(sim.now).toBe(1_000_000);
  });

  it.each([1, 2, 3, 4, 5])('interleave the same way with spend as with sleep (seed %i)', async (seed) => {
    const turns = async (wait: 'spend' | 'sleep'): Promise<string[]> => {
      const sim = new Simulation({ seed });
      const log: string[] = [];
      const work = (name: string) => async () => {
        for (let turn = 0; turn < 50; turn++) {
          await sim[wait](micros(sim.random(name).below(name === 'a' ? 3 : 20)));
          log.push(`${name}@${sim.now}`);
          if (turn % 7 === 0) sim.spawn('child', async () => void log.push(`child of ${name}@${sim.now}`));
        }
      };
      await sim.call('main', async () => {
        for (const worker of ['a', 'b', 'c'].map((name) => sim.spawn(name, work(name))))
          await sim.join(worker);
      });
      return log;
    };
    expect(await turns('spend')).toEqual(await turns('sleep'));
  });

  it("run two concurrent calls on one clock, and return each call's result", async () => {
    const sim = new Simulation();
    const log: string[] = [];
    const say = (name: string, span: string) =>
      sim.call(name, async () => {
        await sim.sleep(span);
        log.push(`${name}@${sim.now}`);
        return name;
      });
    expect(await Promise.all([say('first', '2s'), say('second', '1s')])).toEqual(['first', 'second']);
    expect(log).toEqual(['second@1000000', 'first@2000000']);
  });

  it('only advance the clock while the program awaits a call', async () => {
    const sim = new Simulation();
    await sim.call('start', async () => {
      sim.spawn('ticker', async () => {
        for (;;) await sim.sleep('1s');
      });
    });
    expect(sim.now).toBe(0);
    await sim.call('wait', () => sim.sleep('2500ms'));
    expect(sim.now).toBe(2_500_000);
  });

  it('pause between calls, however much real time passes', async () => {
    const sim = new Simulation();
    const log: string[] = [];
    await sim.call('first', async () => {
      sim.spawn('ready', async () => {
        log.push('ready');
      });
    });
    for (let turn = 0; turn < 5; turn++) await host.macrotask();
    expect(log).toEqual([]);
    await sim.call('second', async () => {
      log.push('second');
    });
    expect(log).toEqual(['ready', 'second']);
  });

  it('can make a nested sim.call, and get its result or error', async () => {
    const sim = new Simulation();
    const inner = () =>
      sim.call('inner', async () => {
        await sim.sleep('1s');
        return 42;
      });
    expect(await sim.call('outer', async () => (await inner()) + 1)).toBe(43);
    await expect(
      sim.call('outer', () =>
        sim.call('inner', async () => {
          throw new Error('refused');
        }),
      ),
    ).rejects.toThrow('refused');
  });

  it('pass sim.cause on to their children and to the receivers of their messages', async () => {
    const sim = new Simulation();
    const channel = new Channel<string>(sim, 'words');
    const seen: (number | undefined)[] = [];
    await sim.call('main', async () => {
      const reader = sim.spawn('reader', async () => {
        await channel.receive();
        seen.push(sim.cause);
      });
      sim.cause = 7;
      const child = sim.spawn('child', async () => void seen.push(sim.cause));
      await sim.join(child);
      channel.send('hello');
      await sim.join(reader);
    });
    expect(seen).toEqual([7, 7]);
  });

  it('inherit sim.step when spawned, and ignore later changes by the parent', async () => {
    const sim = new Simulation();
    const seen: (number | undefined)[] = [];
    await sim.call('main', async () => {
      const recordStep = async () => void seen.push(sim.step);
      await sim.join(sim.spawn('child of a process without a step', recordStep));
      sim.step = 16;
      const child = sim.spawn('child', async () => {
        await sim.sleep('1s');
        await recordStep();
      });
      sim.step = 17;
      await sim.join(child);
      await recordStep();
      await sim.call('call of the program', recordStep);
    });
    expect(seen).toEqual([undefined, 16, 17, undefined]);
  });

  it('restore sim.step after inStep returns or throws', async () => {
    const sim = new Simulation();
    const seen: (number | undefined)[] = [];
    await sim.call('main', async () => {
      sim.step = 17;
      await sim.inStep(18, async () => {
        await sim.sleep('1s');
        seen.push(sim.step);
      });
      seen.push(sim.step);
      await sim.inStep(18, () => Promise.reject(new Error('no network'))).catch(() => {});
      seen.push(sim.step);
    });
    expect(seen).toEqual([18, 17, 17]);
  });
});

describe('a faulty process is stopped with an error that names it', () => {
  const expectFailure = (body: (sim: Simulation) => Promise<void>) => {
    const sim = new Simulation();
    return expect(
      sim.call('main', async () => {
        await sim.join(sim.spawn('culprit', () => body(sim)));
        await sim.sleep('1s');
      }),
    ).rejects;
  };

  it('when it waits for something outside the simulation', async () => {
    await expectFailure(() => new Promise((resolve) => setTimeout(resolve, 5))).toThrow(
      'process "culprit" waits for something outside the simulation (a timer, the network, or a promise that never settles)',
    );
  });

  it('when it never lets the clock move', async () => {
    await expectFailure(async (sim) => {
      for (;;) await sim.sleep('0s');
    }).toThrow('process "culprit" never lets the clock move');
  });

  it('when it waits for two things at once', async () => {
    await expectFailure(async (sim) => {
      await Promise.all([sim.sleep('1s'), sim.sleep('2s')]);
    }).toThrow('process "culprit" waits for two things at once: 1s to pass and 2s to pass');
  });

  it('when it throws', async () => {
    await expectFailure(async () => {
      throw new Error('no such plan');
    }).toThrow('process "culprit" failed: no such plan');
  });

  it('and later calls still succeed', async () => {
    const sim = new Simulation();
    await expect(sim.call('stuck', () => new Promise(() => {}))).rejects.toThrow('process "stuck" waits');
    expect(await sim.call('next', async () => sim.sleep('1s').then(() => 'alive'))).toBe('alive');
  });

  it('but not when it merely runs many microtasks without blocking', async () => {
    const sim = new Simulation();
    const long = sim.call('long', async () => {
      for (let i = 0; i < 200_000; i++) await null;
      return 'done';
    });
    expect(await long).toBe('done');
  });
});

describe('reader code', () => {
  it('is awaited only if it returns a thenable', async () => {
    const sim = new Simulation();
    await sim.call('main', async () => {
      expect(sim.runReaderCode('sync', () => 3)).toBe(3);
      expect(await sim.runReaderCode('async', async () => 4)).toBe(4);
    });
  });

  it('that never settles throws a NeverSettledError, which the caller can catch', async () => {
    const sim = new Simulation();
    const answer = await sim.call('hook', async () => {
      try {
        return await sim.runReaderCode('never', () => new Promise<string>(() => {}));
      } catch (error) {
        await sim.sleep('10s');
        return error;
      }
    });
    expect(answer).toBeInstanceOf(NeverSettledError);
    expect(sim.now).toBe(10_000_000);
  });

  it('may wait on the simulation', async () => {
    const sim = new Simulation();
    const value = await sim.call('hook', async () =>
      sim.runReaderCode('sleeps', async () => {
        await sim.call('cluster.sleep', () => sim.sleep('2s'));
        return sim.now;
      }),
    );
    expect(value).toBe(2_000_000);
  });
});

describe('the program', () => {
  it('gets an error if it waits for something that can no longer happen', async () => {
    const sim = new Simulation();
    await expect(sim.call('reading', () => sim.block('a letter', () => {}))).rejects.toThrow(
      'reading waits for ever: nothing is left in the cluster that could happen',
    );
  });

  it('cannot wait inside the simulation without a process', async () => {
    await expect(new Simulation().sleep('1s')).rejects.toThrow("such as cluster.sleep('2s')");
  });

  it('has its pending calls listed in sim.outstanding', async () => {
    const sim = new Simulation();
    void sim.call("cluster.kubectl('get pods')", () => sim.sleep('1s'));
    expect(sim.outstanding.map((call) => call.name)).toEqual(["cluster.kubectl('get pods')"]);
  });
});

describe('random numbers', () => {
  it('come from an independent stream for each component', () => {
    const a = new Simulation({ seed: 5 });
    const b = new Simulation({ seed: 5 });
    a.random('etcd').bits();
    expect(a.random('kubelet').hex(8)).toBe(b.random('kubelet').hex(8));
    expect(new Simulation({ seed: 6 }).random('kubelet').hex(8)).not.toBe(b.random('kubelet').hex(8));
  });
});

describe('a simulation on a real clock', () => {
  /** A fake wall clock that jumps to each time waited for. A test can also set `wall` directly. */
  class TestClock implements RealClock {
    wall = 0 as Micros;
    #wake: (() => void) | undefined;
    now = (): Micros => this.wall;
    waitUntil(at: Micros | undefined): Promise<void> {
      return new Promise((resolve) => {
        this.#wake = resolve;
        if (at !== undefined) {
          setTimeout(() => {
            this.wall = Math.max(this.wall, at) as Micros;
            resolve();
          }, 1);
        }
      });
    }
    interrupt(): void {
      this.#wake?.();
    }
  }

  it('accepts injected messages, and replays them identically on the virtual clock', async () => {
    const run = (sim: Simulation): string[] => {
      const log: string[] = [];
      const mailbox = new Channel<string>(sim, 'mailbox');
      sim.onInject('mail', async (message) => {
        await sim.sleep(millis(1));
        mailbox.send(String(message));
      });
      void sim.call('reader', async () => {
        sim.spawn('ticker', async () => {
          for (let i = 0; i < 10; i++) {
            await sim.sleep(millis(2));
            log.push(`tick ${sim.now}`);
          }
        });
        for (let i = 0; i < 2; i++)
          log.push(`${await mailbox.receive()} ${sim.now} ${sim.random('x').hex(4)}`);
        await sim.sleep(millis(30));
        log.push('end');
      });
      return log;
    };
    const clock = new TestClock();
    const real = new Simulation({ clock });
    const serving = real.serve();
    const live = run(real);
    await new Promise((resolve) => setTimeout(resolve, 5));
    clock.wall = micros(Math.max(clock.wall, 4_321));
    real.inject('mail', 'one');
    await new Promise((resolve) => setTimeout(resolve, 10));
    real.inject('mail', 'two');
    await expect.poll(() => live.at(-1)).toBe('end');
    serving.stop();
    expect(real.injections).toHaveLength(2);

    const replayed = run(new Simulation({ replay: real.injections }));
    await expect.poll(() => replayed.at(-1)).toBe('end');
    expect(replayed).toEqual(live);
  });
});

describe('parts that load on demand', () => {
  it('affect neither the clock nor the order of processes, however long loading takes', async () => {
    const run = async (load: () => Promise<number>): Promise<string[]> => {
      const sim = new Simulation();
      const log: string[] = [];
      const worker = (name: string) =>
        sim.call(name, async () => {
          await sim.sleep('1ms');
          const value = await sim.load(load);
          log.push(`${name} ${value} at ${sim.now}`);
          await sim.sleep('1ms');
          log.push(`${name} done`);
        });
      await Promise.all([worker('a'), worker('b')]);
      return log;
    };
    const slow = () => new Promise<number>((resolve) => setTimeout(() => resolve(1), 20));
    const cached = async () => 1;
    expect(await run(slow)).toEqual(await run(cached));
    expect(await run(slow)).toEqual(['a 1 at 1000', 'b 1 at 1000', 'a done', 'b done']);
  });

  it('reject if loading fails, and the simulation continues', async () => {
    const sim = new Simulation();
    const absent = sim.call('load', () => sim.load(() => Promise.reject(new Error('no such part'))));
    await expect(absent).rejects.toThrow('no such part');
    await sim.call('later', () => sim.sleep('1s'));
    expect(sim.now).toBe(1_000_000);
  });
});

it('a simulation that has finished its call doesn’t take the clock back from the next program', async () => {
  const finished = new Simulation();
  await finished.call('main', () => finished.sleep('1s'));
  const next = new Simulation();
  await host.macrotask();
  expect(host.simulation?.now).toBe(next.now);
});
