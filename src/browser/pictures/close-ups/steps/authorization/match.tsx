/**
 * Draws the data that the deciding authorizer checks: the sender's groups, or a binding and its role. Each
 * row is compared with the request's user, verb or resource.
 */
import type { ComponentChildren } from 'preact';
import { between, eased } from '../../../clock/motion.ts';
import { Box, PassOrFail, Sheet } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import type { WordList } from './closest-role.ts';
import { deciderOf } from './facts.ts';
import type { Trip } from './plan.ts';
import { layOutLabels, type PlacedWord, Word } from './request.tsx';
import { toneOf } from './stops.tsx';

const MASTERS = 'system:masters';
const GAP = 10;

interface Props {
  readonly trip: Trip;
  readonly left: number;
  /** The width of the whole drawing. */
  readonly width: number;
}

export function Match({ trip, left, width }: Props): ComponentChildren {
  const { question, judged } = trip;
  const { bound, groups } = question;
  const right = width - 6;
  const words = layOutLabels(trip, width);
  const sheet = (top: number, height: number): ComponentChildren => (
    <At spot={[left, top]}>
      <Sheet width={right - left} height={height} />
    </At>
  );
  const title = (y: number, text: string): ComponentChildren => (
    <Text x={left + 8} y={y} anchor="start" tone="server" width={right - left - 24} isBold>
      {text}
    </Text>
  );
  if (deciderOf(question)?.authorizer === 'SystemMasters')
    return (
      <>
        {sheet(268, 52)}
        {title(281, question.user)}
        <Row
          label="groups"
          list={{ words: groups, match: MASTERS }}
          span={[left, right]}
          y={304}
          share={judged}
        />
      </>
    );
  if (!bound) return null;
  const [who, verb, resource, place = resource] = words;
  const { namespace } = bound;
  const rows = [
    ['binding', bound.subjects, namespace ? 244 : 254, who],
    ...(namespace
      ? [['only in', namespace, 265, place && { ...place, word: question.namespace }] as const]
      : []),
    ['verbs', bound.verbs, namespace ? 308 : 303, verb],
    ['resources', bound.resources, namespace ? 328 : 325, resource],
  ] as const;
  return (
    <g data-tone={toneOf(question)}>
      {namespace ? sheet(233, 43) : sheet(241, 26)}
      {namespace ? sheet(279, 60) : sheet(271, 67)}
      {title(
        namespace ? 289 : 283,
        `Role ${bound.role}${bound.rules > 1 ? `, closest of ${bound.rules} rules` : ''}`,
      )}
      {rows.map(([label, list, y, asked], index) => (
        <Row
          key={label}
          label={label}
          list={list}
          asked={asked}
          span={[left, right]}
          y={y}
          share={between(rows.length * judged, index, index + 1)}
        />
      ))}
    </g>
  );
}

interface RowProps {
  readonly label: string;
  readonly list: WordList;
  /**
   * The request's user, verb or resource. A copy of it flies to the matching entry, or else to the end of the
   * row.
   */
  readonly asked?: PlacedWord | undefined;
  readonly span: readonly [left: number, right: number];
  readonly y: number;
  readonly share: number;
}

function Row({ label, list, asked, span: [left, right], y, share }: RowProps): ComponentChildren {
  const start = left + 8 + (right - left > 300 ? 74 : widthOf(label) + GAP);
  const missed = list.match === undefined && asked ? `no “${asked.word}”` : '';
  const end = right - 34 - (missed ? widthOf(missed) + GAP : 0);
  const words = truncateList(list, end - start);
  const xOf = (index: number): number =>
    words.slice(0, index).reduce((x, word) => x + widthOf(word) + GAP, start) +
    widthOf(words[index] ?? '') / 2;
  const matched = words.indexOf(truncateToWidth(list.match ?? '', end - start));
  const goal: Spot = [matched < 0 ? end + widthOf(missed) / 2 + GAP : xOf(matched), y];
  const landed = between(share, 0.7, 0.85);
  return (
    <>
      <Text x={left + 8} y={y} anchor="start">
        {label}
      </Text>
      {words.map((word, index) => {
        const isLit = index === matched && landed > 0;
        return (
          <At key={index} spot={[xOf(index), y]}>
            {isLit && (
              <Box
                width={widthOf(word) + 9}
                height={20}
                radius={5}
                fill="var(--pen)"
                tone={asked ? undefined : 'kubectl'}
              />
            )}
            <Text color={isLit ? '#fff' : 'var(--ink)'} isBold={isLit}>
              {word}
            </Text>
          </At>
        );
      })}
      <At spot={goal} opacity={missed ? landed : 0}>
        <Text tone="bad" isBold>
          {missed}
        </Text>
      </At>
      <At spot={[right - 20, y]} scale={0.8}>
        <PassOrFail isGood={list.match !== undefined} shown={between(share, 0.7, 1)} />
      </At>
      {asked && (
        <At opacity={share > 0 ? 1 - landed : 0}>
          <Word {...asked} spot={pointOnArc(asked.spot, goal, eased(share, 0, 0.7))} />
        </At>
      )}
    </>
  );
}

/** Shortens a list to fit a width. Drops entries from the end, but never the matching one. */
function truncateList({ words, match }: WordList, room: number): string[] {
  const lengthOf = (list: readonly string[]): number =>
    list.reduce((sum, word) => sum + widthOf(word) + GAP, -GAP);
  if (lengthOf(words) <= room) return [...words];
  for (let count = words.length - 1; count > 0; count--) {
    const visible = words.slice(0, count);
    if (match !== undefined && !visible.includes(match)) visible[count - 1] = match;
    if (lengthOf([...visible, '…']) <= room) return [...visible, '…'];
  }
  return [truncateToWidth(match ?? words[0] ?? '', room)];
}
