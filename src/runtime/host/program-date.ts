import type { Host } from '#engine';
import type { host as engineHost } from '../../engine/sim/host.ts';
import type { RandomStream } from '../../engine/sim/random.ts';
import { simulateDate } from '../../engine/sim/simulated-date.ts';
import { simulateRandom } from '../../engine/sim/simulated-random.ts';

/** Makes `Date` read the cluster's clock, and random numbers follow the seed, so that runs are repeatable. */
export function simulateDateAndRandom(host: Host): void {
  host.simulation = undefined;
  const whole = host as typeof engineHost;
  whole.dateReadAt = undefined;
  simulateDate(() => {
    const now = host.simulation?.now ?? 0;
    whole.dateReadAt ??= now;
    return now;
  });
  // Create the stream lazily, because the program may still set the seed.
  let stream: RandomStream | undefined;
  simulateRandom(whole, () => (stream ??= whole.randomStream(host.seed)));
  const value = { subtle: globalThis.crypto?.subtle, getRandomValues, randomUUID };
  Object.defineProperty(globalThis, 'crypto', { value, configurable: true, writable: true });
}

const randomBelow = (limit: number): number => Math.floor(Math.random() * limit);

function getRandomValues<View extends ArrayBufferView>(view: View): View {
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  bytes.set(bytes.map(() => randomBelow(256)));
  return view;
}

const randomUUID = (): string =>
  'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (letter) =>
    (letter === 'x' ? randomBelow(16) : 8 + randomBelow(4)).toString(16),
  );
