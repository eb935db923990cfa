/** The button that hands a task's answer from the book to one participant, or to the room. */
import { useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import type { Submission } from '../protocol/shared-code.ts';
import type { Instructor } from './instructor.ts';

interface Props {
  readonly instructor: Instructor;
  /** The task's ID. */
  readonly task: string;
  /** By default, the answer goes to the room. */
  readonly to?: Pick<Submission, 'participant' | 'name'>;
}

export function SendAnswer({ instructor, task, to }: Props): VNode {
  const status = useSignal('');
  const send = async (): Promise<void> => {
    status.value = 'Sending…';
    const error = await instructor.sendAnswer(task, to?.participant);
    const outcome = to
      ? `${to.name} can choose whether to use it.`
      : 'People who are done aren’t interrupted.';
    status.value = error ? `Couldn’t send it. ${error}` : `Sent. ${outcome}`;
  };
  return (
    <p class="send-answer">
      <button type="button" onClick={send}>
        Send the answer to {to?.name ?? 'the room'}
      </button>{' '}
      <span aria-live="polite" aria-atomic="true">
        {status.value}
      </span>
    </p>
  );
}
