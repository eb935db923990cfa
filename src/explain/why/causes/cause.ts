/** Why a Pod is stuck, or a reference doesn't match. `why`, the story and the rehearsal all show this value. */
import type { ReadonlyPod } from '../../../engine/plugin-api/scheduling/readonly-pod.ts';
import type { Place } from '../../manifest/lines.ts';
import { capitalized } from '../../words.ts';
import type { Refusal } from '../messages/refusals.ts';
import type { ExplainingStep } from '../steps.ts';
import type { Blame, Clue, ClueKind } from './clue.ts';
import { type Diagnosis, type Stage, stages } from './stages.ts';
import type { Wait } from './unscheduled.ts';
import { clueWords, stageWords } from './words.ts';

export interface Cause {
  readonly kind: ClueKind | Stage | Refusal | Wait['kind'];
  readonly blame: Blame;
  readonly step: ExplainingStep;
  /** Without a period: "Not enough CPU". */
  readonly title: string;
  /** Sentences, with `code` in backticks. The best fix comes first. */
  readonly text: string;
  readonly fixes: readonly string[];
  readonly clues: readonly Clue[];
  /** Kubernetes' own message. */
  readonly quote?: string | undefined;
  readonly container?: string | undefined;
  /** The Pod's fields, such as `spec.volumes`, and the container's, such as `image`. */
  readonly fields: readonly string[];
  /** Where those are in the manifest, if there is one. */
  readonly places: readonly Place[];
}

/** Fills in the defaults, and adds what each clue says. */
export function cause<const T extends Pick<Cause, 'step' | 'title'> & Partial<Cause>>(known: T): T & Cause {
  const kind = known.clues?.[0]?.kind ?? 'unexplained';
  const defaults = { kind, blame: 'mistake', text: '', fixes: [], fields: [], places: [] } as const;
  return (known.clues ?? []).reduce<T & Cause>(withClue, { ...defaults, ...known, clues: [] });
}

/** The latest clue decides whose problem it is, and has the best fix. */
export function withClue<T extends Cause>(found: T, clue: Clue): T {
  const [text, fix] = clueWords(clue);
  return {
    ...found,
    clues: [...found.clues, clue],
    blame: clue.blame,
    text: `${found.text} ${text}`.trim(),
    fixes: fix ? [fix, ...found.fixes] : found.fixes,
    fields: clue.field ? [clue.field] : found.fields,
  };
}

export function causeOnNode(found: Diagnosis, pod: ReadonlyPod, clues = found.clue ? [found.clue] : []) {
  const { stage, quote, container, clue: { kind } = { kind: stage } } = found;
  const [state, text, hint] = stageWords(found, pod);
  const title =
    kind === 'attached elsewhere' ? 'Its disk stays attached to another node' : capitalized(state);
  const fixes = hint ? [hint] : [];
  return cause({ kind, step: stages[stage][0], title, text, fixes, clues, quote, container });
}

export const withBestFix = ({ text, fixes: [fix] }: Cause): string => (fix ? `${text} ${fix}` : text);
