/** A timer that can be paused. */
export interface Countdown {
  /** Whether the timer has been started, and has neither run out nor been stopped. */
  readonly isCounting: boolean;
  /** Restarts the timer. If it's paused, it stays paused. */
  start(ms: number): void;
  stop(): void;
  pause(): void;
  resume(): void;
}

export function createCountdown(onExpired: () => void): Countdown {
  /** The milliseconds that were left at `since`. Undefined while the timer is stopped. */
  let left: number | undefined;
  let since = 0;
  let paused = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const stop = () => {
    clearTimeout(timer);
    left = undefined;
  };
  const count = () => {
    if (left === undefined || paused) return;
    since = performance.now();
    timer = setTimeout(() => {
      stop();
      onExpired();
    }, left);
  };

  return {
    get isCounting() {
      return left !== undefined;
    },
    start(ms) {
      stop();
      left = ms;
      count();
    },
    stop,
    pause() {
      if (paused) return;
      paused = true;
      clearTimeout(timer);
      if (left !== undefined) left -= performance.now() - since;
    },
    resume() {
      paused = false;
      clearTimeout(timer);
      count();
    },
  };
}
