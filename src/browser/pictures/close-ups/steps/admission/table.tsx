/**
 * Draws the admission table: warnings, mutations, objects grouped by result, and caveats. It's HTML instead
 * of SVG, so that it can scroll.
 */
import type { ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import { groupBy } from '../../../../../explain/group-by.ts';
import { BUSY_DAY } from '../../close-up.ts';
import { PickContext } from '../../kit/openable.tsx';
import { Note } from './answer.tsx';
import { type AnswerGroup, groupRowsByAnswer } from './answer-groups.ts';
import { describeFilledValues } from './caveat-messages.ts';
import { ChangeList } from './change-list.tsx';
import { describeBroadRules, describeCoverage } from './coverage-messages.ts';
import { useFold } from './fold.tsx';
import { GapList } from './gaps.tsx';
import { GroupCard } from './group-card.tsx';
import type { TrialTable } from './rows.ts';
import { SendControls } from './send-controls.tsx';
import { StartupsContext } from './startups.ts';

const NOTES_IN_VIEW = 3;
const REASONS_IN_VIEW = 10;

interface Props {
  readonly table: TrialTable;
}

export function TablePanel({ table, time }: Props & { time: number }): ComponentChildren {
  const { rows, coverage, notes, waiting, failure, rules, open } = table;
  const pick = useContext(PickContext);
  const { results } = useContext(StartupsContext);
  const warnings = useFold(
    [...(coverage ? describeBroadRules(coverage) : []), ...waiting, ...notes],
    NOTES_IN_VIEW,
    'notes',
  );
  const kindOf = ({ result, startups, losses, lostSettings }: AnswerGroup): string =>
    losses.length + lostSettings.length > 0 ? 'fails' : (startups[0]?.kind ?? result);
  return (
    // Hide the answers until the animation starts, unless a row is expanded, because expanding a row rewinds
    // the animation.
    <div class="close-up-panel requests" data-waits={(time === 0 && !open) || undefined}>
      {failure && <Note text={failure.words} tone="bad" />}
      <SendControls rules={rules} />
      {coverage && coverage.untried.length > 0 && <Note tone="quiet" text={describeCoverage(coverage)} />}
      {warnings.shown.map((note) => (
        <Note key={note} text={note} />
      ))}
      {warnings.button}
      <GapList />
      <ChangeList table={table} />
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the keys come from the buttons in it */}
      <div class="request-groups" onKeyDown={(event) => moveFocus(event, () => pick?.(BUSY_DAY))}>
        {groupBy(groupRowsByAnswer(rows, results), kindOf).map((groups) => (
          <Groups key={kindOf(groups[0])} groups={groups} table={table} />
        ))}
      </div>
      <Assumptions table={table} />
    </div>
  );
}

/** Draws the groups of rows that got the same result for different reasons. */
function Groups({ groups, table }: Props & { groups: readonly AnswerGroup[] }): ComponentChildren {
  const { shown, button } = useFold(groups, REASONS_IN_VIEW, 'reasons');
  return (
    <>
      {shown.map((group) => (
        <GroupCard key={group.rows[0]?.title} group={group} table={table} />
      ))}
      {button}
    </>
  );
}

/** The arrow keys move between the rows, and Escape closes the open one. */
function moveFocus(event: KeyboardEvent, close: () => void): void {
  const rows = [...(event.currentTarget as Element).querySelectorAll<HTMLElement>('.request')];
  const index = rows.indexOf(event.target as HTMLElement);
  const next = {
    ...(index >= 0 && { ArrowDown: rows[index + 1], ArrowUp: rows[index - 1] }),
    Escape: rows.find((row) => row.matches('[aria-expanded="true"]')),
  }[event.key];
  if (!next) return;
  next.focus();
  if (event.key === 'Escape') close();
  event.preventDefault();
  event.stopPropagation();
}

/**
 * Shows the simulation's assumptions in a collapsed section. The note about filled-in values stays visible if
 * the reader has added objects.
 */
function Assumptions({
  table: { rows, filled, asides, fileToCheck, hasOnlySamples },
}: Props): ComponentChildren {
  const caveat = filled.length > 0 && (
    <Note
      tone="quiet"
      text={`${describeFilledValues(filled)} With other values, your hook may answer differently.`}
    />
  );
  if (asides.length === 0 && !fileToCheck) return caveat;
  return (
    <>
      {!hasOnlySamples && caveat}
      <details>
        <summary>How your cluster may differ</summary>
        {rows.some(({ pod }) => pod) && (
          <Note
            tone="quiet"
            text="A changed Pod may fail even if we don’t warn about it, because we only imitate its programs."
          />
        )}
        {hasOnlySamples && caveat}
        {asides.map((note) => (
          <Note key={note} tone="quiet" text={note} />
        ))}
        {fileToCheck && (
          <Note
            tone="quiet"
            text={`As a last check, run \`kubectl apply --dry-run=server -f ${fileToCheck}\` on a test cluster that has your rule. It checks these objects, but not what controllers make from them.`}
          />
        )}
      </details>
    </>
  );
}
