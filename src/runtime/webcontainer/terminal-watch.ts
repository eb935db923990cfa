/** Notices a container that stops answering the terminal, after its program has ended. */
import type { Pace, RunMessage } from '../protocol.ts';
import { createCountdown } from '../run/countdown.ts';

export interface TerminalWatch {
  /** Call this for each sign of life. */
  heard(message?: RunMessage): void;
  /** Counts silence until this answer arrives. */
  until<Result>(answer: Promise<Result>): Promise<Result>;
  /** Doesn't count the time that the page takes, as for `kubectl edit`. */
  paced(pace: Pace): Pace;
}

export function watchTerminal(silentMs: number, onSilence: () => void): TerminalWatch {
  const countdown = createCountdown(onSilence);
  let waiting = 0;
  /** The reader's hook may be what takes so long. The command's own time limit deals with that. */
  let hasCalledHook = false;
  const restart = (): void => (waiting > 0 && !hasCalledHook ? countdown.start(silentMs) : countdown.stop());
  return {
    heard(message) {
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
