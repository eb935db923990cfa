/**
 * Applies the whole manifest once, to check that it's valid and fits into one cluster. The rest of the
 * rehearsal gives each group of related workloads a separate cluster.
 */
import { BadInput } from '../../../explain/manifest/bad-input.ts';
import { describeSkipped, isCustomResource } from '../../../explain/manifest/kinds.ts';
import { templatesOf } from '../../../explain/manifest/templates.ts';
import { makesPods } from '../../../explain/manifest/workloads.ts';
import { code } from '../../../explain/words.ts';
import { buildDayEntry, type DayEntry } from './day.ts';
import type { RehearsalFault } from './fault.ts';
import { splitIntoGroups } from './groups.ts';
import type { RehearsalPlan } from './plan.ts';
import { isFatal, NOTHING_PLAYED } from './report.ts';
import { RehearsalStage } from './stage.ts';
import { describeSkippedWorkloads } from './unchecked.ts';

export interface WholeManifest {
  readonly groups: readonly RehearsalPlan[];
  readonly assumptions: readonly string[];
  /** Adds the problems that only show with the whole manifest to a result from a single group's run. */
  amend(entry: DayEntry): DayEntry;
}

/**
 * Applies the manifest and splits it into groups. Throws BadInput if kubectl rejects an object, or if nothing
 * in the manifest could lead to a Pod.
 */
export async function checkWholeManifest(
  plan: RehearsalPlan,
  onPodChange: () => void,
): Promise<WholeManifest> {
  const { subjects, manifest } = plan;
  const stage = new RehearsalStage(plan, onPodChange);
  const { skipped, tooLarge } = await stage.apply();
  if (!manifest.objects.some((object) => makesPods(object) || isCustomResource(object)))
    throw new BadInput(
      "There's nothing to rehearse. Add a Deployment, StatefulSet, DaemonSet or Pod that keeps running.",
    );
  const groups = splitIntoGroups(plan);
  const warnings = tooLarge.map((document) => tooLargeFault(plan, document));
  const assumptions =
    subjects.length === 0
      ? [
          NOTHING_PLAYED,
          ...describeSkippedWorkloads(templatesOf(manifest.objects)),
          ...warnings.map(({ title }) => title),
        ]
      : [...plan.assumptions];
  if (skipped.length > 0) assumptions.push(describeSkipped(skipped));
  const stuck: DayEntry[] = [];
  if (groups.length > 1) {
    assumptions.push(
      'Workloads that share no Service, budget, claim, quota, host port or affinity each had a cluster of their own. We also started all of them on one cluster.',
    );
    await stage.runUntil(() => subjects.every((each) => stage.isFullyReady(each)));
    for (const subject of subjects)
      if (!stage.isFullyReady(subject)) stuck.push(await buildDayEntry(stage, subject, 'start', 'stuck'));
  }
  const amend = (alone: DayEntry): DayEntry => {
    if (alone.result.event !== 'start') return alone;
    const entry = (!isFatal(alone.observed) && stuck.find(({ key }) => key === alone.key)) || alone;
    return entry.key === subjects[0]?.key ? { ...entry, faults: [...entry.faults, ...warnings] } : entry;
  };
  return { groups, assumptions, amend };
}

function tooLargeFault({ manifest }: RehearsalPlan, document: number): RehearsalFault {
  const { kind, metadata } = manifest.objects[document] ?? {};
  return {
    id: `too large to apply ${code(document)}`,
    rank: 'depends',
    title: `The ${kind} ${code(metadata?.name)} is too large for a plain \`kubectl apply\`.`,
    text: "That command copies the object into an annotation, and annotations are limited to 256 KiB. That's fine if you use Helm or `kubectl apply --server-side`.",
    step: 8,
    places: [{ document, path: ['kind'] }],
    remedies: [],
  };
}
