/** What a class adds to each card: "Show the instructor" for participants, and "Hand to the room" for the instructor. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { whyTooLong } from '../../../cli/workshop/class/shared-code.ts';
import { askServer, errorIn } from '../../state/class/ask-server.ts';
import { savedKey } from '../../state/class/instructor-key.ts';
import { pageLesson } from '../../state/class/lesson.ts';
import type { Membership } from '../../state/class/membership.ts';
import type { Cell } from '../cell/cell.ts';
import { openHandout } from './handouts.tsx';

export function ParticipantButtons({
  cell,
  membership,
}: {
  readonly cell: Cell;
  readonly membership: Membership;
}): VNode {
  const handout = pageLesson().value?.handouts.find((each) => each.cell === cell.source.key);
  const send = async (text: string): Promise<string> => {
    if (!membership.member.peek()) {
      membership.hasDeclined.value = false;
      return 'Join the class first, and then press this again.';
    }
    return (
      whyTooLong('submissions', text) ??
      outcomeOf(await membership.submit(cell.source.key, text), 'Sent. Your instructor has this version.')
    );
  };
  return (
    <>
      {handout && (
        <button type="button" onClick={() => void openHandout(handout.id, cell)}>
          Open the handout
        </button>
      )}
      <SendButton cell={cell} label="Show the instructor" send={send} />
    </>
  );
}

export function InstructorButtons({ cell }: { readonly cell: Cell }): VNode {
  const send = async (text: string): Promise<string> => {
    if (cell.waitsForRun) return 'Someone else wrote this program. Read it, and press Run first.';
    return (
      whyTooLong('handouts', text) ??
      outcomeOf(
        await askServer('POST', 'handouts', savedKey(), { cell: cell.source.key, text }),
        'The room can open this version now.',
      )
    );
  };
  return <SendButton cell={cell} label="Hand to the room" send={send} />;
}

const outcomeOf = async (response: Response | undefined, success: string): Promise<string> =>
  response?.ok ? success : `Couldn’t send it. ${await errorIn(response)}`;

interface SendProps {
  readonly cell: Cell;
  readonly label: string;
  /** Resolves to a sentence about what happened. */
  send(text: string): Promise<string>;
}

/** The sentence is about one text, so it goes away with the next edit. */
function SendButton({ cell, label, send }: SendProps): VNode {
  const [last, setLast] = useState({ text: '', words: '' });
  const press = async (): Promise<void> => {
    await cell.keep();
    const text = cell.text.peek();
    setLast({ text, words: 'Sending…' });
    setLast({ text, words: await send(text) });
  };
  return (
    <>
      <button type="button" title="Sends all of this card’s files" onClick={press}>
        {label}
      </button>
      <span role="status">{last.text === cell.text.value && last.words}</span>
    </>
  );
}
