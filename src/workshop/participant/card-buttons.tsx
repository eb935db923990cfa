/** The buttons that a class adds to each card, which send its code to the instructor or to the room. */
import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { shareCard } from '../../browser/widgets/cell/share-card.ts';
import { fileNameOf } from '../../browser/widgets/cell/source.ts';
import type { TaskVerdict } from '../../explain/exercise/task-verdict.ts';
import { readErrorMessage, sendClassRequest } from '../client/class-api.ts';
import { loadInstructorKey } from '../client/instructor-key.ts';
import { pageLesson } from '../client/lesson.ts';
import type { Membership } from '../client/membership.ts';
import { chapterCardKey, chapterOfCard, classKeyOf } from '../protocol/chapter-cards.ts';
import { CONTEST_CELL } from '../protocol/contest-entries.ts';
import type { Seat } from '../protocol/room.ts';
import { checkTextSize, type SubmissionPurpose } from '../protocol/shared-code.ts';
import { openHandout } from './handouts.tsx';
import type { Practice } from './practice.ts';
import { noteSentText } from './report-activity.ts';
import { selectFilesToSend } from './sent-files.ts';
import { computeEntryVerdict, computeVerdict, findSolvedTask, sendWithVerdict } from './verdict.ts';

export interface ParticipantProps {
  readonly cell: Cell;
  /** The participant's contest bills. Undefined except on the contest's card. */
  readonly practice: Practice | undefined;
  readonly membership: Membership;
  readonly seat: ReadonlySignal<Seat | undefined>;
  /** The class bar only has "Ask for help". */
  readonly isInBar?: true;
}

/** Sends a card's text. Resolves to a status message, or to undefined if the reader canceled. */
type Send = (
  text: string,
  onSending: (leftOut: readonly string[]) => void,
  asksAgain: boolean,
) => Promise<string | undefined>;

type Post = (verdict: TaskVerdict) => Promise<Response | undefined>;

/** How long the class bar shows the outcome of a request for help, which covers a part of the page. */
export const BAR_STATUS_MS = 6_000;

const ENTRY_REFUSED =
  'Not entered. Get this version to run on all three clusters first. Any earlier entry still counts.';

/**
 * The verdict promise of each card's latest submission, so that a late verdict can't replace a newer
 * submission.
 */
const latestVerdicts = new WeakMap<Cell, Promise<unknown>>();

/** Returns the key of a card's handout. In a chapter, each file has its own, so this follows the open tab. */
const handoutKeyOf = ({ source, tabs }: Cell): string =>
  chapterOfCard(source.key) ? chapterCardKey(fileNameOf(tabs.file)) : classKeyOf(source);

export function ParticipantButtons(props: ParticipantProps): VNode {
  const { cell, practice, membership, seat, isInBar } = props;
  const key = classKeyOf(cell.source);
  const handout = pageLesson().value?.handouts.findLast((each) => each.cell === handoutKeyOf(cell));
  const [enteredText, setEnteredText] = useState<string>();
  const hasEditedEntry = enteredText !== undefined && enteredText !== cell.text.value;

  const sendCode = (text: string, post: Post, purpose: SubmissionPurpose): Promise<Response | undefined> => {
    const pendingVerdict = computeVerdict(cell, text, practice, {
      preferred: [seat.peek()?.link?.key],
      purpose,
    });
    latestVerdicts.set(cell, pendingVerdict);
    noteSentText(cell, text);
    // Don't resend code that has changed since.
    const canResend = (): boolean => latestVerdicts.get(cell) === pendingVerdict && cell.text.peek() === text;
    return sendWithVerdict(pendingVerdict, post, (first) => first?.ok === true && canResend());
  };
  const enterContest = async (text: string, post: Post): Promise<Response | 'refused' | undefined> => {
    latestVerdicts.delete(cell);
    // Turn on the reminder now, because an edit during the check cancels this entry.
    setEnteredText((entered) => entered ?? '');
    const verdict = practice && (await computeEntryVerdict(cell, text, practice));
    if (!verdict) return 'refused';
    const response = await post(verdict);
    if (response?.ok) setEnteredText(text);
    return response;
  };
  const createSender =
    (purpose: SubmissionPurpose, confirmation: string): Send =>
    async (fullText, onSending) => {
      if (!membership.member.peek()) {
        membership.hasDeclined.value = false;
        return 'Join the class first, and then press this again.';
      }
      const { text, tooLarge } = selectFilesToSend(key, fullText, cell.source.unusedFiles);
      const except = tooLarge.map((name) => ` ${name} was too large, so they’ll use their own.`).join('');
      return (
        checkTextSize('submissions', text) ??
        shareCard({ way: 'submission', source: cell.source, text }, async (cleared) => {
          onSending([]);
          const deliver = practice && purpose === 'answer' ? enterContest : sendCode;
          const post: Post = (verdict) => membership.submit(key, cleared, { ...verdict, purpose });
          const response = await deliver(fullText, post, purpose);
          return response === 'refused' ? ENTRY_REFUSED : describeOutcome(response, confirmation + except);
        })
      );
    };
  const help = {
    label: 'Ask for help',
    send: createSender('help', 'Sent. Your instructor sees your files, and that you need help.'),
  };
  if (isInBar) return <SendButtons cell={cell} actions={[help]} statusMs={BAR_STATUS_MS} />;
  const answer = practice
    ? {
        label: 'Enter the contest',
        send: createSender('answer', 'Entered. If you improve it, enter again.'),
      }
    : {
        label: 'Offer my answer',
        send: createSender('answer', 'Sent. Your instructor may show it to the room.'),
      };
  const scope = chapterOfCard(key)
    ? 'Asking or offering sends all of your files so far, and this chapter’s commands.'
    : '';
  return (
    <>
      {handout && (
        <button type="button" onClick={() => void openHandout(handout.id, cell)}>
          Open the handout
        </button>
      )}
      <SendButtons
        cell={cell}
        actions={[help, answer]}
        reminder={hasEditedEntry ? 'You haven’t entered this version yet.' : scope}
      />
    </>
  );
}

export function InstructorButtons({ cell }: Pick<ParticipantProps, 'cell'>): VNode {
  const key = handoutKeyOf(cell);
  const file = chapterOfCard(key)?.file;
  const send: Send = async (fullText, onSending, asksAgain) => {
    const text = file ? cell.tabs.openText.peek() : fullText;
    if (cell.origin.peek().waitsForRun)
      return 'Someone else wrote this program. Read it, and press Run first.';
    return shareCard({ way: 'handout', source: cell.source, text, asksAgain }, async (cleared, leftOut) => {
      onSending(leftOut);
      // The contest has no solution, and its handout is a plugin or a cluster to start from.
      const solves = key === CONTEST_CELL ? null : await findSolvedTask(cell);
      const except =
        leftOut.length > 0 ? ` They get the book’s ${leftOut.join(' and ')} instead of yours.` : '';
      return (
        checkTextSize('handouts', cleared) ??
        describeOutcome(
          await sendClassRequest('POST', 'handouts', loadInstructorKey(), {
            cell: key,
            text: cleared,
            solves,
          }),
          `The room can open this version now.${except}`,
        )
      );
    });
  };
  return (
    <SendButtons
      key={key}
      cell={cell}
      actions={[{ label: file ? `Hand ${file} to the room` : 'Hand to the room', send }]}
    />
  );
}

export const describeOutcome = async (response: Response | undefined, success: string): Promise<string> =>
  response?.ok ? success : `Couldn’t send it. ${await readErrorMessage(response)}`;

interface SendProps {
  /** The card whose text the actions get. A mystery has none. */
  readonly cell?: Cell;
  readonly actions: readonly { readonly label: string; readonly send: Send }[];
  /** The status to show at first, and once an edit has made the last one obsolete. */
  readonly reminder?: string;
  /** How long to show a status. By default, it stays until the next edit. */
  readonly statusMs?: number;
}

/** The outcome of the last click on a button. It's only shown while the card's text equals `text`. */
interface SendStatus {
  readonly text: string;
  readonly message: string;
  /** Asks again which files to send. Undefined unless some were left out. */
  readonly chooseAgain?: (() => void) | undefined;
}

const NO_STATUS: SendStatus = { text: '', message: '' };

export function SendButtons({ cell, actions, reminder, statusMs }: SendProps): VNode {
  const [last, setLast] = useState(NO_STATUS);
  const press = async (send: Send, asksAgain: boolean): Promise<void> => {
    await cell?.whenOpen();
    const text = cell?.text.peek() ?? '';
    let hasLeftOut = false;
    const onSending = (leftOut: readonly string[]): void => {
      hasLeftOut = leftOut.length > 0;
      setLast({ text, message: 'Sending…' });
    };
    const message = (await send(text, onSending, asksAgain)) ?? 'Nothing was sent.';
    setLast({ text, message, chooseAgain: hasLeftOut ? () => void press(send, true) : undefined });
  };
  useEffect(() => {
    const timer = statusMs && last.message ? setTimeout(setLast, statusMs, NO_STATUS) : undefined;
    return () => clearTimeout(timer);
  }, [last]);
  const isCurrent = !cell || last.text === cell.text.value;
  return (
    <>
      {actions.map(({ label, send }) => (
        <button key={label} type="button" onClick={() => press(send, false)}>
          {label}
        </button>
      ))}
      <span aria-live="polite" aria-atomic="true">
        {isCurrent ? last.message : reminder}
      </span>
      {isCurrent && last.chooseAgain && (
        <button type="button" onClick={last.chooseAgain}>
          Choose files again
        </button>
      )}
    </>
  );
}
