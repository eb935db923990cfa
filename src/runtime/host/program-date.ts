import type { host as engineHost } from '@one-pod/simulator/sim/host.ts';
import type { RandomStream } from '@one-pod/simulator/sim/random.ts';
import { simulateDate } from '@one-pod/simulator/sim/simulated-date.ts';
import { simulateRandom } from '@one-pod/simulator/sim/simulated-random.ts';
import type { Host } from '#engine';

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
