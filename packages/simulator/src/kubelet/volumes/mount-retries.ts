/** How long the kubelet waits before it tries to mount a volume again. Source: pkg/util/goroutinemap/exponentialbackoff. */
import type { Simulation } from '../../sim/simulation.ts';
import { micros, millis, seconds } from '../../sim/time.ts';

/** How often syncPod checks whether the volumes are mounted (`podAttachAndMountRetryInterval`). */
const POLL_MICROS = millis(300);

const FIRST_WAIT = millis(500);
const LONGEST_WAIT = seconds(122);

export async function retryMount(
  sim: Simulation,
  mount: () => Promise<boolean>,
  abandoned: () => boolean,
): Promise<void> {
  let wait: number = FIRST_WAIT;
  do {
    for (let left = wait; left > 0 && !abandoned(); left -= POLL_MICROS)
      await sim.sleep(micros(Math.min(left, POLL_MICROS)));
    wait = Math.min(wait * 2, LONGEST_WAIT);
  } while (!(await mount()));
}
