/** Sends a webhook or an extender random requests. Most are a real request with one part replaced. */

import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import type { Json, RunningService } from './running-service.ts';

const COUNT = scaleForSoak(500);
const AT_ONCE = 20;

/** Returns a copy of `value` with one nested part replaced. Each number picks a key at the next level. */
function replaceNested(
  value: Json,
  [keyIndex, ...keyIndexes]: readonly number[],
  replacement: unknown,
): unknown {
  const keys = typeof value === 'object' && value !== null ? Object.keys(value) : [];
  const key = keyIndex === undefined ? undefined : keys[keyIndex % keys.length];
  if (key === undefined) return replacement;
  return Object.assign(Array.isArray(value) ? [] : {}, value, {
    [key]: replaceNested(value[key], keyIndexes, replacement),
  });
}

/** Returns the status codes that came back. Rejects if a request gets no answer. */
export async function sendRandomRequests(
  service: RunningService,
  paths: readonly string[],
  valid: Json,
): Promise<number[]> {
  const json = JSON.stringify(valid);
  const changed = fc
    .tuple(fc.array(fc.nat(), { maxLength: 7 }), fc.jsonValue({ maxDepth: 2 }))
    .map(([keyIndexes, value]) => JSON.stringify(replaceNested(valid, keyIndexes, value)));
  const nested = fc
    .nat(20_000)
    .map((depth) => json.replace('"spec":{', `$&"a":${'['.repeat(depth)}${']'.repeat(depth)},`));
  const mostly = <T>(usual: fc.Arbitrary<T>, ...others: fc.Arbitrary<T>[]) =>
    fc.oneof({ weight: 20, arbitrary: usual }, ...others);
  const request = fc.tuple(
    mostly(fc.constantFrom(...paths), fc.webPath()),
    mostly<string | Uint8Array | undefined>(
      changed,
      nested,
      fc.uint8Array(),
      fc.nat(json.length).map((end) => json.slice(0, end)),
      fc.constant(undefined),
    ),
    mostly(fc.constant('application/json'), fc.string()),
  );
  const statuses = new Set<number>();
  for (let seed = 0; seed < COUNT / AT_ONCE; seed++) {
    const sent = (await fc.sample(request, { seed, numRuns: AT_ONCE })).map((each) => service.send(...each));
    for (const { status } of await Promise.all(sent)) statuses.add(status);
  }
  return [...statuses].sort();
}
