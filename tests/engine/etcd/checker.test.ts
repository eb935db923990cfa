// @module-tag slow

import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { transform } from 'sucrase';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { decodeLink } from '../../../src/browser/widgets/permalink/link.ts';
import { brokenVersions, buildBrokenVersion } from './checker/broken-versions.ts';
import { describeFailure, type Failure, findFailures, seeds, shrinkFailure } from './checker/checker.ts';
import * as implementation from './checker/implementation.ts';
import { findNonLinearizableKey, type Operation } from './checker/linearizability.ts';
import { Nemesis } from './checker/nemesis.ts';
import { generateProgram, shrink } from './checker/schedule.ts';
import { replayThroughApiServer } from './checker/through-api-server.ts';

const { SEED } = process.env;
const sample = (count: number): number[] => (SEED ? [Number(SEED)] : seeds(1, scaleForSoak(count)));

function runNemesis(seed: number): Nemesis {
  const nemesis = new Nemesis(implementation, seed);
  nemesis.run();
  return nemesis;
}

test("random schedules of faults break none of Raft's guarantees", async () => {
  const [failure] = findFailures(implementation, sample(100));
  if (failure) expect.fail(await describeFailure(await shrinkFailure(implementation, failure)));
});

test('under random etcd faults, the API server is linearizable, and its watches have no gaps', async () => {
  let [requests, answered] = [0, 0];
  for (const seed of sample(10)) {
    const { schedule } = runNemesis(seed);
    const { history, violation } = await replayThroughApiServer(schedule);
    if (violation) {
      const short = await shrink(
        schedule,
        async (fewer) => (await replayThroughApiServer(fewer)).violation?.property === violation.property,
      );
      expect.fail(await describeFailure({ violation, schedule: short }));
    }
    requests += history.length;
    answered += history.filter(({ end }) => end < Infinity).length;
  }
  // Require that most requests succeed, because a cluster that never answers is also linearizable.
  expect(answered).toBeGreaterThan(SEED ? 0 : requests / 2);
});

describe('the checker catches a broken etcd that', () => {
  test.for(brokenVersions.map((version) => [version.mistake, version] as const))(
    '%s',
    async ([, version]) => {
      let failure: Failure | undefined;
      for (failure of findFailures(await buildBrokenVersion(version), seeds(version.seed, 10_000)))
        if (failure.violation.property === version.violates) break;
      expect(failure?.violation.property).toBe(version.violates);
    },
  );
});

test('a failing schedule is minimized, and reported with its seed and a link to reproduce it', async () => {
  const version =
    brokenVersions.find(({ mistake }) => mistake.includes('votes twice')) ?? expect.unreachable();
  const broken = await buildBrokenVersion(version);
  const [failure = expect.unreachable()] = findFailures(broken, seeds(version.seed, 1_000));
  const short = await shrinkFailure(broken, failure);
  expect(short.schedule.steps.length).toBeLessThanOrEqual(Math.min(12, failure.schedule.steps.length - 1));
  const text = await describeFailure(short);
  expect(text).toContain(`Seed ${failure.schedule.seed} violates election safety`);
  expect((await decodeLink(text.slice(text.lastIndexOf('#')))).code).toBe(generateProgram(short.schedule));
});

test.each(seeds(1, 4))(
  'the program generated from schedule %i reads the same values at the same times',
  async (seed) => {
    const { schedule, trial } = runNemesis(seed);
    const { code } = transform(generateProgram(schedule).replace(/^import .*/, ''), {
      transforms: ['typescript'],
    });
    const printed: string[] = [];
    await new Function(
      'Cluster',
      'print',
      `return (async () => { const display = (line) => print(line + ' at ' + cluster.now); ${code} })()`,
    )(Cluster, (line: string) => printed.push(line));
    const reads = trial.history.filter(({ type, end }) => type === 'get' && end < Infinity);
    expect(reads.length).toBeGreaterThan(1);
    for (const { start, end, value } of reads)
      expect(printed).toContain(`${start / 1_000}ms get: ${value ?? '-'} at ${end}`);
  },
);

test.each([
  ['a read during a write may see either value', 'put a 0 1, put b 2 9, get a 3 4, get b 5 6', true],
  ['a failed write may happen much later', 'put a 0 Infinity, put b 1 2, get b 3 4, get a 8 9', true],
  ['a read after a write must see it', 'put a 0 1, put b 2 3, get a 4 5', false],
  ["a later read can't see an older value", 'put a 0 1, put b 2 9, get b 3 4, get a 5 6', false],
  ["a read can't see a write that starts after it ends", 'get a 0 1, put a 2 3', false],
])('linearizability: %s', (_, text, isLinearizable) => {
  const history = text.split(', ').map((words) => {
    const [type, value, start, end] = words.split(' ');
    return { type, key: 'x', value, start: Number(start), end: Number(end) } as Operation;
  });
  expect(findNonLinearizableKey(history)).toBe(isLinearizable ? undefined : 'x');
});
