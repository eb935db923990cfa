/**
 * Draws how a container's command line is built (step 20). Each word is a small label, or "chip". The image's
 * ENTRYPOINT and CMD drop into two slots, and the Pod's `command` and `args` replace them.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT } from '../../close-up.ts';
import { Box, ErrorBox, PassOrFail, Sheet, Tower } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { easeDrop } from '../node/scenery.tsx';
import { Chip, layOutChips } from './chips.tsx';
import { type Facts, halvesOf, type Words } from './facts.ts';
import { Hopper, SLOT_MIDDLE } from './hopper.tsx';

const MARGIN = 10;
const SOURCE_HEIGHT = 78;
/** The top edges of the Pod's box and the image's box. */
const POD_Y = 9;
const IMAGE_Y = 95;
/** The distance from the top of either box to the center of its chips. */
const CHIPS_Y = 50;

interface Column {
  readonly x: number;
  readonly room: number;
  readonly podField: string;
  readonly imageField: string;
  readonly fromPod: Words;
  readonly fromImage: Words;
  /** Whether the image's words are left out of the final command line. */
  readonly isReplaced: boolean;
}

function columnsOf(facts: Facts, width: number): Column[] {
  const [first, second] = halvesOf(facts);
  const inner = width - 2 * MARGIN - 36;
  const left = Math.max(190, inner * 0.48);
  const right = inner - left;
  return [
    {
      x: MARGIN + 10 + left / 2,
      room: left,
      podField: 'command',
      imageField: 'ENTRYPOINT',
      fromPod: facts.command,
      fromImage: facts.entrypoint,
      isReplaced: first.source !== 'image',
    },
    {
      x: width - MARGIN - 10 - right / 2,
      room: right,
      podField: 'args',
      imageField: 'CMD',
      fromPod: facts.args,
      fromImage: facts.cmd,
      isReplaced: second.source !== 'image',
    },
  ];
}

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const columns = columnsOf(facts, width);
  const [defaults, pod, written] = [progress('Defaults'), progress('Pod'), progress('Written')];
  const inner = width - 2 * MARGIN;
  if (facts.configError)
    return (
      <>
        <Hopper slots={columns} width={width} facts={facts} printed={eased(written, 0, 1)} />
        <Refusal message={facts.configError} width={width} shown={progress('Error')} />
      </>
    );
  const arrived = eased(pod, 0, 0.25);
  const imageY = mix(24, IMAGE_Y, arrived);
  return (
    <>
      <Hopper slots={columns} width={width} facts={facts} printed={eased(written, 0, 1)} />
      {columns.map((column, index) => (
        <At
          key={column.podField}
          spot={[column.x, SLOT_MIDDLE]}
          opacity={placeholderOpacity(column, defaults, pod)}
        >
          <Text width={column.room} lines={2}>
            {defaults < 1 ? `the command line’s ${index === 0 ? 'start' : 'end'}` : 'nothing'}
          </Text>
        </At>
      ))}
      <At spot={[0, mix(-SOURCE_HEIGHT, POD_Y, arrived)]} opacity={arrived}>
        <At spot={[MARGIN, 0]}>
          <Sheet width={inner} height={SOURCE_HEIGHT} isCopy />
        </At>
        <Text x={MARGIN + 8} y={13} anchor="start" color="var(--ink)" isBold>
          Pod
        </Text>
        {columns.map(({ x, podField, fromPod }) => (
          <At key={podField} spot={[x, 0]}>
            <Text y={13} isCode>
              {podField}
            </Text>
            {fromPod.length === 0 && <Unset shown={between(pod, 0.3, 0.8)} />}
          </At>
        ))}
      </At>
      <At spot={[0, imageY]}>
        <At spot={[width / 2, SOURCE_HEIGHT / 2 + 1]} opacity={0.45}>
          <Box width={inner} height={SOURCE_HEIGHT} radius={3} tone="runtime" fill="var(--body-front)" />
        </At>
        <At spot={[width / 2, 11]}>
          <Box width={inner} height={21} radius={3} tone="runtime" fill="var(--body-left)" />
        </At>
        <Text x={MARGIN + 8} y={11} anchor="start" color="#fff" isBold>
          image
        </Text>
        {columns.map(({ x, imageField, fromImage, isReplaced }) => (
          <At key={imageField} spot={[x, 0]}>
            <Text y={11} color="#fff" isCode>
              {imageField}
            </Text>
            {fromImage.length === 0 && <Unset shown={1} />}
            {fromImage.length > 0 && isReplaced && (
              <At spot={[widthOf(imageField, { isCode: true }) / 2 + 16, 11]}>
                <PassOrFail isGood={false} shown={between(pod, 0.55, 0.7)} />
              </At>
            )}
          </At>
        ))}
      </At>
      {columns.map((column, index) => (
        <ImageChips
          key={column.imageField}
          column={column}
          top={imageY + CHIPS_Y}
          fallen={between(defaults, 0.35 * index, 0.65 + 0.35 * index)}
          knocked={column.isReplaced ? between(pod, 0.48, 1) : 0}
          side={index === 0 ? -1 : 1}
        />
      ))}
      {columns.map((column) => (
        <PodChips
          key={column.podField}
          column={column}
          top={mix(-SOURCE_HEIGHT, POD_Y, arrived) + CHIPS_Y}
          move={pod}
        />
      ))}
    </>
  );
}

/** Returns the opacity of a slot's placeholder text: 1 while it's empty, fading to 0 as chips arrive. */
function placeholderOpacity(
  { fromImage, fromPod, isReplaced }: Column,
  defaults: number,
  pod: number,
): number {
  const ofImage =
    fromImage.length > 0 ? between(defaults, 0, 0.3) - (isReplaced ? between(pod, 0.7, 1) : 0) : 0;
  return 1 - Math.max(ofImage, fromPod.length > 0 ? between(pod, 0.2, 0.4) : 0);
}

/** Draws a "not set" placeholder for an empty field. */
const Unset = ({ shown }: { shown: number }): ComponentChildren => (
  <At spot={[0, CHIPS_Y]} scale={pop(shown)}>
    <Box width={64} height={23} radius={6} tone="quiet" fill="var(--card)" stroke="var(--mid)" />
    <Text>not set</Text>
  </At>
);

interface ImageChipsProps {
  readonly column: Column;
  readonly top: number;
  readonly fallen: number;
  readonly knocked: number;
  /** The direction in which replaced chips fly off: -1 for left, and 1 for right. */
  readonly side: number;
}

function ImageChips({
  column: { x, room, fromImage },
  top,
  fallen,
  knocked,
  side,
}: ImageChipsProps): ComponentChildren {
  return layOutChips(fromImage, room).map((chip, index, all) => {
    const [dx, dy] = chip.offset;
    const delay = (0.3 * (all.length - 1 - index)) / all.length;
    const y = mix(top, SLOT_MIDDLE, easeDrop(between(fallen, delay, delay + 0.7)));
    const away: Spot = [x + dx + side * (50 + 20 * index), HEIGHT + 40];
    return (
      <g key={index}>
        {fallen > 0 && (
          <At spot={[x + dx, top + dy]}>
            <Chip chip={chip} tone={knocked > 0.2 ? 'bad' : 'runtime'} isTrace />
          </At>
        )}
        <At
          spot={pointOnArc([x + dx, y + dy], away, knocked, 130)}
          turn={side * 50 * knocked}
          opacity={1 - between(knocked, 0.92, 1)}
        >
          <Chip chip={chip} tone="runtime" />
        </At>
      </g>
    );
  });
}

function PodChips({
  column: { x, room, fromPod },
  top,
  move,
}: {
  column: Column;
  top: number;
  move: number;
}): ComponentChildren {
  const y = mix(top, SLOT_MIDDLE, easeDrop(between(move, 0.26, 0.6)));
  return layOutChips(fromPod, room).map((chip, index) => (
    <At key={index} spot={[x + chip.offset[0], chip.offset[1]]} opacity={between(move, 0, 0.25)}>
      <At spot={[0, top]}>
        <Chip chip={chip} tone="reader" isTrace />
      </At>
      <At spot={[0, y]}>
        <Chip chip={chip} tone="reader" />
      </At>
    </At>
  ));
}

/** Draws the kubelet with its error message, for when it fails before calling containerd. */
const Refusal = ({
  message,
  width,
  shown,
}: {
  message: string;
  width: number;
  shown: number;
}): ComponentChildren => (
  <>
    <At spot={[64, 118]}>
      <Tower tone="kubelet" awake={shown} />
      <Text y={40} tone="kubelet">
        kubelet
      </Text>
      <At spot={[34, -78]}>
        <PassOrFail isGood={false} shown={between(shown, 0.3, 0.7)} />
      </At>
    </At>
    <At spot={[width / 2 + 54, 150]} opacity={eased(shown, 0.5, 1)}>
      <ErrorBox width={width - 128}>{message}</ErrorBox>
    </At>
  </>
);
