/** The last row of step 7's drawing: a process for each container that ends up running. */
import type { ComponentChildren } from 'preact';
import { pop } from '../../../clock/motion.ts';
import { Process } from '../../../shapes/process.tsx';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';

export const RUNNING_HEIGHT = 40;
const RADIUS = 15;
const PROCESS_WIDTH_MIN = 96;

interface Props {
  readonly running: Facts['running'];
  readonly width: number;
  /** How far the processes have appeared, from 0 to 1. */
  readonly shown: number;
}

/** Draws the row of processes. The middle of its left edge is the origin. */
export function RunningContainers({ running, width, shown }: Props): ComponentChildren {
  const lead = running ? `Later, ${running.node} runs` : 'Later, nothing runs.';
  const left = Math.min(widthOf(lead), width / 2) + 14;
  const { images = [] } = running ?? {};
  const maxProcesses = Math.floor((width - left) / PROCESS_WIDTH_MIN);
  const names =
    images.length > maxProcesses
      ? [...images.slice(0, maxProcesses - 1), `${images.length - maxProcesses + 1} more`]
      : images;
  const longest = Math.max(0, ...names.map((name) => widthOf(name, { size: 17 })));
  const pitch = Math.min(longest + 2 * RADIUS + 28, (width - left) / names.length);
  return (
    <At opacity={shown}>
      <Text anchor="start" color="var(--ink)" width={width / 2}>
        {lead}
      </Text>
      {names.map((name, index) => (
        <At key={index} spot={[left + index * pitch + RADIUS, 0]}>
          <At spot={[0, RADIUS]} scale={pop(shown)}>
            <Process tone="good" radius={RADIUS} />
          </At>
          <Text
            x={RADIUS + 6}
            anchor="start"
            size={17}
            color="var(--ink)"
            width={pitch - 2 * RADIUS - 10}
            isBold
          >
            {name}
          </Text>
        </At>
      ))}
    </At>
  );
}
