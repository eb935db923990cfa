/** Labels the stacks that show the scheduler's latest decision. */
import { type Point, shifted } from '../../shapes/projection.ts';
import { MACHINE_HEIGHT } from '../../shapes/small-node.tsx';
import type { Tone } from '../../shapes/tone.ts';
import { middleOf } from '../floor-plan.ts';
import { truncateLabel } from '../labels.ts';
import type { ScoreStack } from '../state.ts';
import { formatName } from './describe.ts';
import type { ScoreFacts } from './facts.ts';
import type { Callout } from './place-callouts.ts';
import { PLATFORM, STACK_GAP, STACK_SCALE, stackAt } from './stage.ts';
import type { Shown } from './view.ts';

/** The width of a label such as "room for 5", in em. */
const NODE_LABEL_WIDTH = 5.4;

export const stackPointAt = (index: number, height: number): Point =>
  shifted(stackAt(index), 19 * STACK_SCALE, 19 * STACK_SCALE, height * STACK_SCALE);

export const heightOf = (stack: ScoreStack | undefined): number =>
  stack?.bricks.reduce((top, { height }) => top + height, MACHINE_HEIGHT + (stack.isRefused ? 10 : 0)) ?? 0;

/** Formats points in a few characters, such as `33.33` or `1.2e9`. */
function formatPoints(points: number | undefined): string {
  if (points === undefined) return 'ruled out';
  if (`${points}`.length <= 6) return `${points}`;
  const rounded = `${Number(points.toPrecision(4))}`;
  return rounded.length <= 7 ? rounded : points.toExponential(1).replace(/\.0|\+/g, '');
}

const toneOf = ({ points, isChosen }: ScoreFacts): Tone =>
  points === undefined ? 'bad' : isChosen ? 'good' : 'quiet';

const labelStack = (node: string, traits: readonly string[], tone: Tone, index: number): Callout => ({
  title: truncateLabel(node, 8),
  notes: traits.map((trait) => truncateLabel(trait, 11)),
  tone,
  at: stackPointAt(index, -22),
  gap: [0, 0.15],
  isEssential: true,
});

/** Whether the stacks are drawn. Without their labels, they'd be mistaken for nodes. */
export const hasScoreboard = ({ crop, lastRow, facts }: Pick<Shown, 'crop' | 'lastRow' | 'facts'>): boolean =>
  !!facts.scoring && (crop === 'scheduler' || lastRow?.event?.type === 'scored');

export function labelScores(shown: Shown): Callout[] {
  const { facts, state, camera, fontSize } = shown;
  if (!shown.scheduler && shown.crop === 'scheduler')
    return [{ title: 'no scheduler', tone: 'quiet', at: middleOf(PLATFORM), gap: [0, 0] }];
  if (!facts.scoring || !hasScoreboard(shown)) return [];
  const isCrowded = STACK_GAP * camera.zoom < NODE_LABEL_WIDTH * fontSize;
  const { pod, scores } = facts.scoring;
  const fits = scores.some(({ points }) => points !== undefined);
  // From afar, a small picture only has room for the points.
  const isBrief = shown.isSmall && shown.crop !== 'scheduler';
  const heading = {
    title: isBrief
      ? 'scoreboard'
      : `scoreboard: ${fits ? 'points' : 'no node'} for ${formatName(pod, shown)}`,
    tone: fits ? 'scheduler' : 'bad',
    isEssential: true,
  } as const;
  // If the stacks are too close together for a label each, they share a table.
  if (isCrowded) {
    const rows = scores.map((score) => ({
      cells: [
        truncateLabel(score.node, 8),
        formatPoints(score.points),
        isBrief ? '' : truncateLabel(score.traits.join(', '), 21),
      ],
      tone: toneOf(score),
      isCurrent: score.isChosen,
    }));
    return [{ ...heading, rows, minRows: rows.length, at: stackPointAt(1, -14), gap: [0, 1] }];
  }
  const top = Math.max(0, ...state.scores.map(heightOf));
  return [
    ...scores.flatMap((score, index): Callout[] => [
      {
        title: formatPoints(score.points),
        tone: toneOf(score),
        isLoud: score.isChosen,
        at: stackPointAt(index, heightOf(state.scores[index]) + 18),
        gap: [0, -0.15],
        isEssential: true,
      },
      labelStack(score.node, score.traits, toneOf(score), index),
    ]),
    { ...heading, at: stackPointAt(1, top + 18), gap: [0, -2.1], isHeading: true },
  ];
}
