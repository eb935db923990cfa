/** Says how an edited program's Pod ends up, and which later steps go differently than in the original run. */

import type { PodLife } from '../../../../explain/questions/pod-life.ts';
import {
  compareAuthentication,
  compareAuthorization,
  compareDefaults,
  compareMutation,
  comparePolicies,
  compareStorage,
} from './api-server-steps.ts';
import { compareConfigs, compareImages } from './container-steps.ts';
import type { StepComparison, StepDifference } from './difference.ts';
import { compareRestarts, compareStatus } from './health-steps.ts';
import { compareNetwork, compareSandbox, compareSync } from './node-steps.ts';
import { compareProcesses } from './process-step.ts';
import { compareBinding, compareFiltering, compareScoring } from './scheduler-steps.ts';
import { describeVerdict } from './verdict.ts';

export interface AffectedStep extends StepDifference {
  readonly step: number;
  readonly lastStep: number;
}

export interface EditSummary {
  /** How the Pod ends up, such as "nginx still runs on node-1." */
  readonly verdict: string;
  /** What differs in the edited step itself, if its comparison finds anything. */
  readonly here: AffectedStep | undefined;
  readonly later: readonly AffectedStep[];
  /** What to say if `later` is empty. */
  readonly emptyNote: string;
}

/** Each step's comparison. The steps that aren't listed only pass the Pod along. */
const comparisons: readonly (readonly [step: number, compare: StepComparison])[] = [
  [5, compareAuthentication],
  [6, compareAuthorization],
  [7, compareMutation],
  [8, compareDefaults],
  [9, comparePolicies],
  [10, compareStorage],
  [13, compareFiltering],
  [14, compareScoring],
  [15, compareBinding],
  [16, compareSync],
  [17, compareSandbox],
  [18, compareNetwork],
  [19, compareImages],
  [20, compareConfigs],
  [21, compareProcesses],
  [22, compareRestarts],
  [23, compareStatus],
];

export function compareLives(edited: PodLife, original: PodLife, editedStep: number): EditSummary {
  const all = listAffectedSteps(edited, original);
  const failed = all.find(({ verdict }) => verdict);
  const later = all
    .filter(({ lastStep }) => lastStep > editedStep)
    .map((each) => ({ ...each, step: Math.max(each.step, editedStep + 1) }));
  const unaffected = edited.isDeleted
    ? 'Until then, we saw no difference in the later steps.'
    : 'We saw no difference in the later steps.';
  return {
    verdict: describeVerdict(edited, original, failed?.verdict),
    here: all.find(({ step, lastStep }) => step === editedStep && lastStep === editedStep),
    later: later.filter(({ isEcho }) => !isEcho || later.length === 1),
    emptyNote: failed
      ? `It doesn’t get past ${failed.step === editedStep ? 'this step' : `step ${failed.step}`}.`
      : unaffected,
  };
}

function listAffectedSteps(edited: PodLife, original: PodLife): AffectedStep[] {
  const hasStarted = edited.containers.some(({ starts }) => starts.length > 0);
  const affected: AffectedStep[] = [];
  for (const [step, compare] of comparisons) {
    const difference = compare(edited, original);
    if (difference) affected.push({ step, lastStep: step, ...difference });
    // If only one of several containers fails, the others still go through the later steps.
    if (difference?.verdict && !hasStarted) break;
  }
  return affected;
}

/** How many buttons for later steps are shown before the reader asks for more. */
const UNFOLDED_MAX = 4;

/** Picks the steps whose buttons always show: where the Pod fails, the selected one, then the earliest. */
export function pickUnfolded(steps: readonly AffectedStep[], selected?: AffectedStep): AffectedStep[] {
  const ranked = new Set([steps.find(({ verdict }) => verdict), selected, ...steps]);
  const picked = [...ranked].filter(Boolean).slice(0, UNFOLDED_MAX);
  return steps.filter((step) => picked.includes(step));
}
