/** Draws a request on its way through authorization: its user, verb and resource, next to an icon. */
import type { ComponentChildren } from 'preact';
import { between, clamp, mix } from '../../../clock/motion.ts';
import { Document, Envelope } from '../../../shapes/document.tsx';
import { Box } from '../../kit/basic-shapes.tsx';
import { At, pointAlong, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import { NEW_POD } from '../client/machines.tsx';
import { FLOOR, type Trip, YARD } from './plan.ts';
import { shortName, toneOf } from './stops.tsx';

const [ICON, PADDING, SIZE] = [30, 12, 15];

export interface PlacedWord {
  readonly word: string;
  readonly spot: Spot;
  readonly width: number;
}

/**
 * Returns the current positions of the user, verb and resource labels, clamped to the drawing's width. A
 * namespace other than `default` gets a fourth label.
 */
export function layOutLabels({ question, toDoors, alongDoors, shares }: Trip, room: number): PlacedWord[] {
  const [x, y] = shares[1] > 0 ? pointAlong(alongDoors, shares[1]) : pointAlong(toDoors.slice(1), shares[0]);
  const who = question.user.startsWith('system:') ? shortName(question) : question.user;
  const { verb, resource, namespace } = question;
  const all = [who, verb, resource, ...(['', 'default'].includes(namespace) ? [] : [`in ${namespace}`])];
  const words = all.map((word) => truncateToWidth(word, (0.93 * room) / all.length));
  const widths = words.map((word) => widthOf(word, { size: SIZE }) + PADDING);
  const sum = (count: number): number => widths.slice(0, count).reduce((a, b) => a + b + 2, ICON);
  const left = clamp(x - sum(all.length) / 2, 6, room - 6 - sum(all.length));
  return words.map((word, index) => {
    const width = widths[index] ?? 0;
    return { word, width, spot: [left + sum(index) + width / 2, y] };
  });
}

export function Word({ word, spot, width }: PlacedWord): ComponentChildren {
  return (
    <At spot={spot}>
      <Box width={width} height={25} radius={5} fill="var(--pen)" />
      <Text color="#fff" size={SIZE} isBold>
        {word}
      </Text>
    </At>
  );
}

interface Props {
  readonly trip: Trip;
  readonly isPod: boolean;
  /** Whether this is the first request, which is visible from the start. Later ones fade in. */
  readonly isFirst: boolean;
  readonly width: number;
}

export function Request({ trip, isPod, isFirst, width }: Props): ComponentChildren {
  const { question, inside, shares, faded, senderX } = trip;
  const words = layOutLabels(trip, width);
  const [{ spot, width: firstWidth } = { spot: [0, 0], width: 0 }] = words;
  const start: Spot = [spot[0] - firstWidth / 2 - ICON / 2, spot[1] + (isPod ? 16 : 9)];
  const entered = shares[2];
  // An accepted Pod stays at the API server's door. A refused one goes back to its sender.
  const way: Spot[] = [start, ...inside.slice(0, -1), [width / 2 - (isPod ? 46 : 0), YARD]];
  const back = isPod && !question.isAllowed ? faded : 0;
  return (
    <g data-tone={toneOf(question)}>
      <At opacity={Math.min(isFirst ? 1 : 8 * shares[0], 1 - faded)}>
        {words.map((word, index) => (
          <Word key={index} {...word} />
        ))}
      </At>
      <At
        spot={pointOnArc(pointAlong(way, entered), [senderX + 26, FLOOR], back)}
        scale={isPod ? mix(0.6, 0.95, entered) : 0.75}
        opacity={Math.min(isFirst ? 1 : 8 * shares[0], isPod ? 1 : 1 - between(entered, 0.85, 1) - faded)}
      >
        {isPod ? <Document bars={NEW_POD} /> : <Envelope tone={toneOf(question)} />}
      </At>
    </g>
  );
}
