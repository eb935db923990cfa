/**
 * Draws a quiz question on a participant's device: its commands, its choices, the vote's status, and the
 * answer.
 */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import type { PrintedCommand } from '../agenda/catalog.ts';
import { letterOf } from '../agenda/questions.ts';
import type { Attendance } from '../client/attendance.ts';
import type { AskedQuestion } from '../protocol/room.ts';
import { SheetTitle } from './room-sheet.tsx';

interface Props {
  readonly id: string;
  readonly question: AskedQuestion;
  readonly attendance: Attendance;
}

export function Vote({ id, question, attendance }: Props): VNode {
  const { title, code, commands, choices, answer } = question;
  const vote = attendance.seat.value?.vote;
  const ballot =
    !answer && attendance.pendingVote.value?.question === id ? attendance.pendingVote.value : undefined;
  const chosen = ballot?.choice ?? vote;
  const status = (): string => {
    if (answer) return describeVoteResult(vote, answer.right);
    if (ballot)
      return ballot.error
        ? `Your vote hasn’t arrived yet. ${ballot.error} This page keeps trying.`
        : 'Sending…';
    if (vote === undefined) return 'Pick an answer. The projector only shows how many picked each one.';
    return `Your vote for ${letterOf(vote)} has arrived. You can change it until the vote closes.`;
  };
  return (
    <>
      <SheetTitle>
        <TextWithCode of={title} />
      </SheetTitle>
      {code && (
        <div class="class-transcript" translate={false} tabIndex={0}>
          <pre>{code}</pre>
        </div>
      )}
      <Transcript commands={commands} />
      <div class="class-choices">
        {choices.map((label, index) => (
          <button
            key={label}
            type="button"
            aria-pressed={index === chosen}
            aria-disabled={answer !== undefined}
            data-right={answer && String(index === answer.right)}
            onClick={() => answer || attendance.vote(id, index)}
          >
            <b>{letterOf(index)}</b>{' '}
            <span>
              <TextWithCode of={label} />
            </span>
          </button>
        ))}
      </div>
      <p aria-live="polite" aria-atomic="true" data-verdict={answer && ''}>
        {status()}
      </p>
      {answer && (
        <>
          {[...new Set([answer.right, vote ?? answer.right])]
            .filter((index) => answer.reasons[index])
            .map((index) => (
              <p key={index}>
                <b>{index === answer.right ? `Why ${letterOf(index)}?` : `Why not ${letterOf(index)}?`}</b>{' '}
                <TextWithCode of={answer.reasons[index] ?? ''} />
              </p>
            ))}
          <Transcript commands={answer.proof} />
        </>
      )}
    </>
  );
}

function describeVoteResult(vote: number | undefined, right: number): string {
  if (vote === right) return `✓ Correct. The answer is ${letterOf(right)}.`;
  const voteMessage = vote === undefined ? 'No vote arrived from you.' : `✕ You picked ${letterOf(vote)}.`;
  return `${voteMessage} The answer is ${letterOf(right)}.`;
}

function Transcript({ commands }: { readonly commands: readonly PrintedCommand[] }): VNode | null {
  if (commands.length === 0) return null;
  return (
    <div class="class-transcript" translate={false} tabIndex={0}>
      {commands.map(({ command, output }, index) => (
        <pre key={index}>
          <b>$ {command}</b>
          <span data-table={/^\S+ {2,}\S/.test(output) || undefined}>{output}</span>
        </pre>
      ))}
    </div>
  );
}
