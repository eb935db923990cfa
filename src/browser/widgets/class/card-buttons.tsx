/** What a class adds to each card: "Show the instructor" for participants, and "Hand to the room" for the instructor. */
import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { whyTooLong } from '../../../cli/workshop/class/shared-code.ts';
import { askServer, errorIn } from '../../state/class/ask-server.ts';
import { savedKey } from '../../state/class/instructor-key.ts';
import { pageLesson } from '../../state/class/lesson.ts';
import type { Membership } from '../../state/class/membership.ts';
import type { PageRun } from '../../state/run/run.ts';
import type { Cell } from '../cell/cell.ts';
import { tabsOf } from '../cell/source.ts';
import { openHandout } from './handouts.tsx';
import type { Practice } from './practice.ts';
import { filesToSend } from './sent-files.ts';
import { verdictOf } from './verdict.ts';

interface ParticipantProps {
  readonly cell: Cell;
  readonly ownRun: ReadonlySignal<PageRun | undefined>;
  /** Only the contest's card has it. */
  readonly practice: Practice | undefined;
  readonly membership: Membership;
}

/** The files that would leave the computer, or a sentence that says why none can. */
type Parcel = string | { readonly text: string; send(): Promise<string> };

export function ParticipantButtons({ cell, ownRun, practice, membership }: ParticipantProps): VNode {
  const { key } = cell.source;
  const handout = pageLesson().value?.handouts.find((each) => each.cell === key);
  const pack = (whole: string): Parcel => {
    if (!membership.member.peek()) {
      membership.hasDeclined.value = false;
      return 'Join the class first, and then press this again.';
    }
    const { text, tooLarge } = filesToSend(key, whole);
    const except = tooLarge.map((name) => ` ${name} was too large, so they’ll use their own.`).join('');
    const send = async (): Promise<string> => {
      // The code is worth sending even if it can't be judged.
      const verdict = await verdictOf(cell, whole, ownRun, practice).catch(() => ({ task: '', verdict: '' }));
      return outcomeOf(
        await membership.submit(key, text, verdict),
        `Sent. Your instructor has this version.${except}`,
      );
    };
    return whyTooLong('submissions', text) ?? { text, send };
  };
  return (
    <>
      {handout && (
        <button type="button" onClick={() => void openHandout(handout.id, cell)}>
          Open the handout
        </button>
      )}
      <SendButton cell={cell} label="Show the instructor" pack={pack} />
    </>
  );
}

export function InstructorButtons({ cell }: { readonly cell: Cell }): VNode {
  const { key } = cell.source;
  const pack = (text: string): Parcel => {
    if (cell.origin.peek().waitsForRun)
      return 'Someone else wrote this program. Read it, and press Run first.';
    const send = async (): Promise<string> =>
      outcomeOf(
        await askServer('POST', 'handouts', savedKey(), { cell: key, text }),
        'The room can open this version now.',
      );
    return whyTooLong('handouts', text) ?? { text, send };
  };
  return <SendButton cell={cell} label="Hand to the room" pack={pack} />;
}

const outcomeOf = async (response: Response | undefined, success: string): Promise<string> =>
  response?.ok ? success : `Couldn’t send it. ${await errorIn(response)}`;

interface SendProps {
  readonly cell: Cell;
  readonly label: string;
  pack(text: string): Parcel;
}

/** What the last press did. It's about one text, so it goes away with the next edit. */
interface Press {
  readonly text: string;
  readonly words: string;
}

function SendButton({ cell, label, pack }: SendProps): VNode {
  const [last, setLast] = useState<Press>({ text: '', words: '' });
  const press = async (): Promise<void> => {
    const [module] = await Promise.all([
      cell.load('a check of your files', () => import('../cell/may-share.ts')),
      cell.keep(),
    ]);
    if (!module) return;
    const text = cell.text.peek();
    const parcel = pack(text);
    if (typeof parcel === 'string') return setLast({ text, words: parcel });
    if (!(await module.mayShare(cell, 'Send', tabsOf(cell.source, parcel.text))))
      return setLast({ text, words: 'Nothing was sent.' });
    setLast({ text, words: 'Sending…' });
    setLast({ text, words: await parcel.send() });
  };
  return (
    <>
      <button type="button" onClick={press}>
        {label}
      </button>
      <span role="status">{last.text === cell.text.value && last.words}</span>
    </>
  );
}
