/**
 * Animates how `nginx` becomes `docker.io/library/nginx:latest`. Each part of the name is colored by its
 * author: the reader, the kubelet or containerd.
 */
import type { ComponentChildren } from 'preact';
import { clamp, eased, mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { At } from '../../kit/place.tsx';
import { TEXT_SIZE, Text, truncateToWidth, widthOf } from '../../kit/text.tsx';
import type { NamePart } from './facts.ts';

const LARGEST_SIZE = 24;
const tones: Readonly<Record<NamePart['author'], Tone>> = {
  you: 'kubectl',
  kubelet: 'kubelet',
  containerd: 'runtime',
};

interface FullNameProps {
  readonly name: readonly NamePart[];
  readonly width: number;
  /** The progress of completing the name, from 0 to 1. The kubelet's part appears before containerd's. */
  readonly completed: number;
}

/** Draws the image's full name, centered on the origin. */
export function FullName({ name, width, completed }: FullNameProps): ComponentChildren {
  const parts = mergeByAuthor(name);
  const whole = parts.map(({ text }) => text).join('');
  const size = clamp(width / widthOf(whole, { size: 1, isCode: true }), TEXT_SIZE, LARGEST_SIZE);
  const face = { size: rounded(size), isCode: true };
  const excess = Math.max(0, widthOf(whole, face) - width - 1);
  const longest = Math.max(...parts.map(({ text }) => text.length));
  const shown = parts.map(({ text, author }) => {
    const short = text.length === longest ? truncateToWidth(text, widthOf(text, face) - excess, face) : text;
    const joined = { you: 1, kubelet: eased(completed, 0.15, 0.55), containerd: eased(completed, 0.55, 1) }[
      author
    ];
    return { text: short, author, joined, length: widthOf(short, face) };
  });
  const lengthOf = (some: typeof shown): number =>
    some.reduce((sum, { length, joined }) => sum + length * joined, 0);
  const typed = lengthOf(shown.filter(({ author }) => author === 'you'));
  return (
    <At
      spot={[0, 10 * (1 - eased(completed, 0, 0.3))]}
      scale={mix(clamp(width / typed, 1, 1.6), 1, eased(completed, 0, 0.3))}
    >
      {shown.map(({ text, author, joined, length }, index) => {
        const middle = lengthOf(shown.slice(0, index)) + (length * joined - lengthOf(shown)) / 2;
        return (
          <At key={index} spot={[middle, 14 * (joined - 1)]} opacity={joined}>
            <g data-tone={tones[author]}>
              <Text {...face} tone={tones[author]} isBold>
                {text}
              </Text>
              <At opacity={eased(completed, 0.2, 0.4)}>
                <Line
                  d={`M${rounded(3 - length / 2)} 17h${rounded(length - 6)}`}
                  color="var(--solid)"
                  width={4}
                />
                <Text y={31} tone={tones[author]}>
                  {`by ${author}`}
                </Text>
              </At>
            </g>
          </At>
        );
      })}
    </At>
  );
}

/** Joins adjacent parts of the name that have the same author. */
function mergeByAuthor(name: readonly NamePart[]): NamePart[] {
  const parts: NamePart[] = [];
  for (const part of name) {
    const before = parts.at(-1)?.author === part.author ? parts.pop() : undefined;
    parts.push({ ...part, text: (before?.text ?? '') + part.text });
  }
  return parts;
}
