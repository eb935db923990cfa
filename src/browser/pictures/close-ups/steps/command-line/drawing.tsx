/**
 * Draws how `kubectl run` builds a Pod (step 1): the command, the Pod's template below it, and a wire from
 * each argument to the lines that it fills.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import { Document } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, PassOrFail, Sheet, UpcomingBox, UpcomingSheet } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { At, pointAlong, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { ON_SCREEN, Terminal } from '../client/machines.tsx';
import type { Facts, Word } from './facts.ts';
import { layOutCommand, PROMPT, rowsOf } from './rows.ts';
import { stopOf, toneOf } from './stops.tsx';

const LETTER = widthOf('x', { isCode: true });
const PADDING = 12;
const TERMINAL_PITCH = 20;
const BOTTOM = 332;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const margin = width > 400 ? 40 : 8;
  const sheetWidth = width > 400 ? 280 : 236;
  const typed = layOutCommand(facts.words, Math.floor((width - 2 * margin - 2 * PADDING) / LETTER));
  const rows = rowsOf(facts, Math.floor((sheetWidth - PADDING - 4) / LETTER));
  const terminalHeight = 16 + TERMINAL_PITCH * (1 + (typed.at(-1)?.row ?? 0));
  const sheetTop = terminalHeight + 22;
  const pitch = (BOTTOM - sheetTop - 12) / rows.length;
  const unrolled = between(progress('Template'), 0.1, 1);
  const spotOf = (column: number, row: number): Spot => [
    margin + PADDING + column * LETTER,
    26 + row * TERMINAL_PITCH,
  ];
  // The other flags have the name's color, so the name and the image turn gray when those flags arrive.
  const toneNow = (word: Word): Tone =>
    progress('Flags') > 0 === (stopOf(word) === 'Flags') ? toneOf(word) : 'quiet';

  const blanks = rows.flatMap(({ word, printed, filled }, index) => {
    const source = typed.find((each) => each.word === word);
    if (!source || !word) return [];
    const order =
      word.paths.length > 1
        ? rows.slice(0, index).filter((row) => row.word === word).length / word.paths.length
        : 0;
    const [x, y] = spotOf(source.column + source.text.length, source.row);
    const half = (filled.length * LETTER) / 2;
    const to: Spot = [
      margin + PADDING + printed.length * LETTER + half,
      sheetTop + 6 + (index + 0.5) * pitch,
    ];
    const lane = margin + sheetWidth - 14 - 8 * Math.max(0, 2 - typed.indexOf(source));
    const bend =
      y + terminalHeight - source.row * TERMINAL_PITCH - 14 + 3 * Math.max(0, 2 - typed.indexOf(source));
    const way: Spot[] = [[x - 21, y], [x - 21, bend], [lane, bend], [lane, to[1]], to];
    const flown = eased(progress(stopOf(word)), 0.4 * order, 0.7 + 0.4 * order);
    return [{ index, filled, to, way, flown, tone: toneNow(word) }];
  });

  return (
    <>
      <At spot={[margin, sheetTop]} opacity={unrolled < 1 ? 1 : 0}>
        <UpcomingSheet width={sheetWidth} height={BOTTOM - sheetTop} />
        {rows.map(({ printed }, index) => (
          <At key={index} spot={[PADDING, 6 + (index + 0.5) * pitch]}>
            {printed.startsWith('kind:') ? (
              <Text anchor="start" tone="kubectl" isCode isBold>
                {printed}
              </Text>
            ) : (
              <UpcomingWords line={printed} />
            )}
          </At>
        ))}
      </At>
      <At spot={[margin, sheetTop]} opacity={8 * unrolled}>
        <Sheet width={sheetWidth} height={mix(14, BOTTOM - sheetTop, unrolled)} />
        {rows.map(
          ({ printed }, index) =>
            index + 1 <= unrolled * rows.length && (
              <Text
                key={index}
                x={PADDING}
                y={6 + (index + 0.5) * pitch}
                anchor="start"
                tone="kubectl"
                isCode
              >
                {printed}
              </Text>
            ),
        )}
      </At>
      {blanks.map(({ index, way, flown, tone }) => (
        <g key={index}>
          {flown < 1 && (
            <g class="upcoming">
              <Wire way={way} tone={tone} />
            </g>
          )}
          <Wire way={way} drawn={flown} tone={tone} />
        </g>
      ))}
      <At spot={[margin, 8]}>
        <Terminal width={width - 2 * margin} height={terminalHeight} />
      </At>
      <Text x={spotOf(0, 0)[0]} y={spotOf(0, 0)[1]} anchor="start" color={ON_SCREEN} isCode>
        {PROMPT}
      </Text>
      {typed.map(({ word, text, row, column }) => (
        <At key={word.role} spot={spotOf(column, row)}>
          <Text
            anchor="start"
            tone={toneNow(word)}
            color={toneNow(word) === 'reader' ? 'var(--amber)' : 'var(--body-top)'}
            isCode
            isBold
          >
            {text}
          </Text>
        </At>
      ))}
      {blanks.map(({ index, filled, to, way, flown, tone }) => {
        const size = { width: filled.length * LETTER + 6, height: pitch - 2, radius: 4 };
        return (
          <g key={index} data-tone={tone}>
            <At spot={to} opacity={flown < 1 ? 1 : 0}>
              {/* This box hides the end of the wire. */}
              <Box {...size} fill={index + 1 <= unrolled * rows.length ? 'var(--card)' : 'var(--wash)'} />
              <UpcomingBox {...size} />
              <Text tone={tone} isBold>
                ?
              </Text>
            </At>
            <At spot={pointAlong(way, flown)} opacity={12 * flown}>
              <Box {...size} stroke="var(--solid)" />
              <Text tone={tone} isCode isBold>
                {filled}
              </Text>
            </At>
          </g>
        );
      })}
      <Delivery facts={facts} sent={progress('Send')} from={margin + sheetWidth} to={width - margin - 50} />
    </>
  );
}

/** Draws a placeholder outline for each word of a line of code. The line starts at the origin. */
const UpcomingWords = ({ line }: { line: string }): ComponentChildren =>
  Array.from(line.matchAll(/\S+/g), ({ 0: word, index }) => (
    <At key={index} spot={[(index + word.length / 2) * LETTER, 0]}>
      <UpcomingBox width={word.length * LETTER} height={8} radius={4} />
    </At>
  ));

/** Animates the finished Pod leaving the template. It stops short of the API server, because step 4 sends it. */
function Delivery(props: { facts: Facts; sent: number; from: number; to: number }): ComponentChildren {
  const { facts, sent, from, to } = props;
  const flown = facts.isSent ? eased(sent, 0.2, 1) : 0;
  const bars = facts.lines
    .slice(0, 14)
    .map(({ path }) => (facts.words.some(({ paths }) => paths.includes(path)) ? 'reader' : 'kubectl'));
  return (
    <>
      <g class="upcoming">
        <Wire
          way={[
            [from + 6, 130],
            [to, 130],
            [to, 172],
          ]}
          hasArrow
        />
      </g>
      <At opacity={1 - 3 * sent}>
        <Text x={(from + to) / 2 + 16} y={116} tone="kubectl">
          a whole Pod
        </Text>
      </At>
      <At spot={[to, 306]}>
        <At spot={[0, -32]}>
          <ApiServer />
        </At>
        <Text y={16} tone="server" isBold>
          API server
        </Text>
        {!facts.isSent && (
          <At spot={[-30, -30]}>
            <PassOrFail isGood={false} shown={eased(sent, 0.5, 1)} />
          </At>
        )}
      </At>
      <At
        spot={pointOnArc([from - 60, 240], [(from + to) / 2, 152], flown, 40)}
        scale={mix(2, 0.9, flown)}
        opacity={5 * flown}
      >
        <Document bars={bars} />
      </At>
    </>
  );
}
