/** Notices a container that stops answering the terminal, after its program has ended. */
import type { Pace, RunMessage } from '../protocol.ts';
import { createCountdown } from '../run/countdown.ts';

export interface TerminalWatch {
  /** Restarts the timeout. Call it for every message or other sign of life from the container. */
  handleActivity(message?: RunMessage): void;
  /** Applies the timeout until `answer` settles. */
  until<Result>(answer: Promise<Result>): Promise<Result>;
  /** Wraps `pace` so that the timeout pauses while the page is responding, as during `kubectl edit`. */
  paced(pace: Pace): Pace;
}

export function watchTerminal(silentMs: number, onSilence: () => void): TerminalWatch {
  const countdown = createCountdown(onSilence);
  let waiting = 0;
  /**
   * Whether the command has called a reader's hook, which may be slow. If so, only the command's own time
   * limit applies.
   */
  let hasCalledHook = false;
  const restart = (): void => (waiting > 0 && !hasCalledHook ? countdown.start(silentMs) : countdown.stop());
  return {
    handleActivity(message) {
      if (message?.type === 'entering') hasCalledHook = true;
      if (message?.type === 'ended' || message?.type === 'command-result') hasCalledHook = false;
      restart();
    },
    until(answer) {
      if (waiting++ === 0) restart();
      return answer.finally(() => {
        waiting--;
        restart();
      });
    },
    paced: (pace) => (progress) => {
      countdown.pause();
      return pace(progress).finally(countdown.resume);
    },
  };
}
