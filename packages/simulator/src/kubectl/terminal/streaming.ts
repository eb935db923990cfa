/** Shows streamed output, such as a followed log or the output of `kubectl exec`. */
import type { OutputStream } from '../../api/client/pod-streams.ts';
import { logStreamEvent } from '../../api/client/stream-log.ts';
import { CommandError } from '../errors/errors.ts';
import { WAIT_LIMIT_MICROS } from '../errors/wait-limit.ts';
import type { Session } from '../session.ts';
import { pollTerminal } from './pacing.ts';

/** Runs `action` when the user presses Ctrl-C, before the session is interrupted. */
function onInterrupt(session: Session, action: () => void): void {
  const interrupt = session.interrupt.bind(session);
  session.interrupt = () => {
    action();
    interrupt();
  };
}

/**
 * Passes each chunk to `show`, until the stream ends or the user presses Ctrl-C. If there's no terminal and
 * no `interruptAfter`, throws a CommandError after ten simulated minutes.
 */
export async function showStream(
  session: Session,
  stream: OutputStream,
  show: (text: string, stream: 'stdout' | 'stderr') => void,
): Promise<void> {
  const { sim, terminal, interruptAfter, isProcess } = session.environment;
  const hangUp = (): void => {
    logStreamEvent(stream, sim, { kind: 'interrupted' });
    stream.close();
  };
  let timedOut = false;
  let isOver = false;
  const cancel =
    terminal || interruptAfter !== undefined
      ? undefined
      : sim.after(WAIT_LIMIT_MICROS, () => {
          timedOut = true;
          hangUp();
        });
  onInterrupt(session, () => isOver || hangUp());
  try {
    while (true) {
      if (isProcess) {
        session.streams = true;
        await pollTerminal(session);
      }
      const piece = await stream.output.receive();
      if (!piece) break;
      show(piece.text, piece.stream);
    }
  } finally {
    isOver = true;
    cancel?.();
  }
  if (timedOut)
    throw new CommandError(
      "the container's program was still running after 10 minutes. To choose when to stop, pass { interruptAfter: '10s' }.",
    );
}
