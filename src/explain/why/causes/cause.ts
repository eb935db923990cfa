/**
 * The diagnosis of a stuck Pod or a broken reference. `one-pod why`, the story and the rehearsal all display
 * it.
 */
import type { ReadonlyPod } from '@one-pod/simulator/plugin-api/scheduling/readonly-pod.ts';
import type { FieldPlace } from '../../manifest/lines.ts';
import { capitalized } from '../../words.ts';
import type { RefusalKind } from '../messages/refusals.ts';
import type { ExplainingStep } from '../steps.ts';
import type { Blame, Clue, ClueKind } from './clue.ts';
import { describeClue, describeStage } from './clue-text.ts';
import { type Diagnosis, type PodStage, stages } from './stages.ts';
import type { SchedulingWait } from './unscheduled.ts';

export interface Cause {
  readonly kind: ClueKind | PodStage | RefusalKind | SchedulingWait['kind'];
  readonly blame: Blame;
  readonly step: ExplainingStep;
  /** A short heading without a period, such as "Not enough CPU". */
  readonly title: string;
  /** The explanation, with `code` in backticks. */
  readonly text: string;
  /** The suggested fixes, best first. */
  readonly fixes: readonly string[];
  readonly clues: readonly Clue[];
  /** Kubernetes' own message. */
  readonly quote?: string | undefined;
  readonly container?: string | undefined;
  /** The fields at fault: the Pod's, such as `spec.volumes`, or the container's, such as `image`. */
  readonly fields: readonly string[];
  /** The locations of `fields` in the manifest, if there is one. */
  readonly places: readonly FieldPlace[];
}

/** Creates a Cause with defaults for missing fields, and adds each clue's text and fix. */
export function createCause<const T extends Pick<Cause, 'step' | 'title'> & Partial<Cause>>(
  known: T,
): T & Cause {
  const kind = known.clues?.[0]?.kind ?? 'unexplained';
  const defaults = { kind, blame: 'mistake', text: '', fixes: [], fields: [], places: [] } as const;
  return (known.clues ?? []).reduce<T & Cause>(withClue, { ...defaults, ...known, clues: [] });
}

/** Returns a cause with one more clue. The new clue determines `blame`, and its fix goes first. */
export function withClue<T extends Cause>(base: T, clue: Clue): T {
  const [text, fix] = describeClue(clue);
  return {
    ...base,
    clues: [...base.clues, clue],
    blame: clue.blame,
    text: `${base.text} ${text}`.trim(),
    fixes: fix ? [fix, ...base.fixes] : base.fixes,
    fields: clue.field ? [clue.field] : base.fields,
  };
}

export function causeOnNode(
  diagnosis: Diagnosis,
  pod: ReadonlyPod,
  clues = diagnosis.clue ? [diagnosis.clue] : [],
) {
  const { stage, quote, container, clue: { kind } = { kind: stage } } = diagnosis;
  const [state, text, hint] = describeStage(diagnosis, pod);
  const title =
    kind === 'attached elsewhere' ? 'Its disk stays attached to another node' : capitalized(state);
  const fixes = hint ? [hint] : [];
  return createCause({ kind, step: stages[stage][0], title, text, fixes, clues, quote, container });
}

export const describeWithBestFix = ({ text, fixes: [fix] }: Cause): string => (fix ? `${text} ${fix}` : text);
