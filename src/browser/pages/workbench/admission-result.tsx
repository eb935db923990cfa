/** The summary above the table of results on the Mutate and Validate workbenches. */
import type { ComponentChildren, VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { isObjection } from '../../../explain/questions/rule-verdicts.ts';
import { count, formatList } from '../../../explain/words.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import {
  type GapState,
  GapsContext,
  gapRequestNames,
} from '../../pictures/close-ups/steps/admission/gaps.tsx';
import {
  describeRulesRejectingAll,
  describeTrialOutcome,
} from '../../pictures/close-ups/steps/admission/outcome-messages.ts';
import type { TrialTable } from '../../pictures/close-ups/steps/admission/rows.ts';
import {
  countUnchecked,
  type Startups,
  StartupsContext,
} from '../../pictures/close-ups/steps/admission/startups.ts';
import { describeChecks, describePodProblems, describeSideEffects } from './describe-pods.ts';
import { Finding, Harm } from './finding.tsx';

interface Props {
  readonly table: TrialTable;
  /** The button "Paste your manifests". */
  readonly paste: ComponentChildren;
}

export function AdmissionFinding({ table, paste }: Props): VNode {
  const { failure, outcome, reads } = table;
  const startups = useContext(StartupsContext);
  const gaps = useContext(GapsContext);
  if (failure) return <Finding headline={`Couldn’t use ${failure.file}.`} />;
  const [alarm, ...others] = describePodProblems(table, startups);
  const asides = [...others, ...describeSideEffects(table), ...reads];
  return (
    <Finding headline={alarm ?? describeUndone(table) ?? describeTrialOutcome(outcome)}>
      {alarm && outcome.groups.some(isObjection) && <p>{describeTrialOutcome(outcome)}</p>}
      {outcome.rejectingAll.length > 0 && (
        <p>
          <Harm>{describeRulesRejectingAll(outcome)}</Harm>
        </p>
      )}
      {asides.length > 0 && (
        <p>
          <TextWithCode of={asides.join(' ')} />
        </p>
      )}
      <p aria-live="polite">{describeGaps(gaps)}</p>
      <p class="caveat">
        {renderProgress(table, startups) ?? (
          <>
            <TextWithCode of={describeCaveat(table, startups, alarm !== undefined)} /> {paste}
          </>
        )}
      </p>
    </Finding>
  );
}

function describeGaps(search: GapState): ComponentChildren {
  if (search === 'running') return 'Looking for ways around your rule…';
  if (search === 'failed') return 'Couldn’t look for ways around your rule.';
  const ways = [...new Set(search?.gaps.map(({ request }) => gapRequestNames[request]))];
  if (ways.length > 0) return <Harm>A Pod can get around it with {formatList(ways, 'or')}.</Harm>;
  if (!search?.rejected) return undefined;
  if (search.allowed === 0) return 'To look for ways around your rule, we need a Pod that it allows.';
  return `We tried to get around it with ${formatList(Object.values(gapRequestNames))}, and found no way.`;
}

/** Returns the headline for a rule whose changes never reach a stored object. */
function describeUndone({ changes, undoneFields, outcome }: TrialTable): string | undefined {
  if (changes.length > 0 || undoneFields.length === 0 || outcome.groups.some(isObjection)) return undefined;
  return `The changes from your ${outcome.ruleNoun} are undone before anything is stored.`;
}

const NO_ERROR = 'The API server accepts the change, so `kubectl apply` shows no error.';

function describeCaveat(table: TrialTable, startups: Startups, hasAlarm: boolean): string {
  const checked = describeChecks(table, startups);
  if (hasAlarm) return [NO_ERROR, ...checked].join(' ');
  if (startups.results.size > 0) return checked.join(' ');
  const sent = `We sent ${table.hasOnlySamples ? 'these samples' : 'your objects'} to the API server.`;
  return [sent, 'Select one for details.', ...checked].join(' ');
}

/**
 * Renders the progress of the check that the changed Pods still run. Returns undefined once all have been
 * checked.
 */
function renderProgress(table: TrialTable, startups: Startups): ComponentChildren {
  const { status, results, checkAll } = startups;
  const left = countUnchecked(table, startups);
  const total = count(results.size + left, 'changed Pod');
  if (status === 'running')
    return results.size > 0
      ? `Checked ${results.size} of ${total}…`
      : 'Checking whether the changed Pods still run…';
  if (left === 0 || !checkAll) return undefined;
  return (
    <>
      {status === 'failed'
        ? 'Couldn’t check whether the Pods still run.'
        : [`We only checked ${results.size} of the ${total}.`, ...describeChecks(table, startups)].join(
            ' ',
          )}{' '}
      <button
        type="button"
        onClick={({ currentTarget }) => {
          // This button is about to be removed, so move the focus to the result.
          currentTarget.closest<HTMLElement>('#picture')?.focus({ preventScroll: true });
          checkAll();
        }}
      >
        {status === 'failed' ? 'Try again' : 'Check all'}
      </button>
    </>
  );
}
