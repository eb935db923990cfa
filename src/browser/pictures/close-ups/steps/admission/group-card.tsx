/** Draws a group of the admission table: objects that got the same result, next to the reason for it. */
import { type ComponentChildren, Fragment } from 'preact';
import { useContext, useId } from 'preact/hooks';
import { isRefusal } from '../../../../../explain/questions/rule-verdicts.ts';
import { spellCount } from '../../../../../explain/wording/format-count.ts';
import { capitalized, formatList } from '../../../../../explain/words.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { BUSY_DAY } from '../../close-up.ts';
import { PickContext } from '../../kit/openable.tsx';
import { Message, Source, toneOfResult } from './answer.tsx';
import type { AnswerGroup } from './answer-groups.ts';
import { useFold } from './fold.tsx';
import { OpenRow } from './open-row.tsx';
import { formatResult } from './outcome-messages.ts';
import type { RowAnswer, TrialTable } from './rows.ts';
import { LossReason, LostSettingsReason, StartupReason } from './startup-reason.tsx';

const ROWS_IN_VIEW = 10;

export function GroupCard({ group, table }: { group: AnswerGroup; table: TrialTable }): ComponentChildren {
  const { rows, answers, startups, losses, lostSettings, isExample, owners } = group;
  const { open, details } = table;
  const pick = useContext(PickContext);
  const id = useId();
  const { shown, button } = useFold(rows, ROWS_IN_VIEW);
  const hasReason = answers.length + startups.length + losses.length + lostSettings.length > 0;
  const rowsBeside = shown.findIndex(({ title }) => title === open) + 1 || shown.length;
  return (
    <div class="request-group" data-plain={!hasReason || undefined}>
      {hasReason ? (
        <div id={id} class="request-reason" data-tone={toneOf(group)} style={{ '--rows': rowsBeside }}>
          {losses.map((loss) => (
            <LossReason key={`${loss.kind} ${loss.name}`} {...loss} />
          ))}
          {lostSettings.length > 0 && <LostSettingsReason settings={lostSettings} />}
          <StartupReason startups={startups} />
          {answers.map((answer, index) => (
            <Reason key={index} {...answer} />
          ))}
          {isExample && (
            <p class="request-label">
              This is the message for {rows[0]?.title}. For the other objects, only the names in it differ.
            </p>
          )}
          {owners && (
            <p class="request-label">
              kubectl shows no error for a {formatList(owners, 'or')}, because that object itself gets in.
            </p>
          )}
        </div>
      ) : (
        <p id={id} class="request-heading">
          {headingOf(group, table)}
        </p>
      )}
      {shown.map(({ title, subject, name }, index) => (
        <Fragment key={title}>
          <button
            type="button"
            class="request"
            data-opens={title}
            tabIndex={index === 0 ? 0 : -1}
            disabled={!pick}
            aria-expanded={title === open}
            aria-describedby={id}
            onClick={() => pick?.(title === open ? BUSY_DAY : title)}
          >
            <span translate={false}>
              {subject} <b>{name}</b>
            </span>
          </button>
          {title === open && details && <OpenRow details={details} />}
        </Fragment>
      ))}
      {button}
    </div>
  );
}

function headingOf(
  { result, minutes, isUnchecked }: AnswerGroup,
  { outcome: { canMutate, ruleNoun } }: TrialTable,
): string {
  if (isUnchecked) return 'Changed, but not checked yet';
  if (minutes && result === 'changed')
    return `Changed, and ran for ${spellCount(minutes, 'minute')} without a new problem`;
  if (result === 'not matched') return `Skipped (not matched by your ${ruleNoun})`;
  return result === 'allowed' && canMutate ? 'Allowed without a change' : capitalized(result);
}

/**
 * Returns a group's color. Red is reserved for harm done by the reader's rule, so other rejections are gray.
 */
function toneOf({ isHarm, startups, result }: AnswerGroup): Tone {
  if (isHarm) return 'bad';
  if (startups[0]?.kind === 'unknown' && result === 'changed') return 'quiet';
  return isRefusal({ result }) || result === 'allowed' ? 'quiet' : toneOfResult[result];
}

const Reason = (answer: RowAnswer): ComponentChildren => (
  <div>
    <p>
      <b>
        {answer.result === 'failed' && !answer.about
          ? 'Rejected after an error'
          : capitalized(formatResult(answer.result))}
      </b>{' '}
      <Source {...answer} />
      {answer.words && ':'}
    </p>
    <Message text={answer.words} />
  </div>
);
