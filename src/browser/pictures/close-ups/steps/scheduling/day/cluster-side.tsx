/** One half of a busy day's drawing. A node is as high as its CPUs, and Pods fall into it as blocks. */
import type { ComponentChildren } from 'preact';
import { nameOf } from '../../../../../../explain/questions/run.ts';
import { between, mix } from '../../../../clock/motion.ts';
import { Openable } from '../../../kit/openable.tsx';
import { At } from '../../../kit/place.tsx';
import { Text, widthOf } from '../../../kit/text.tsx';
import { Box } from '../../../kit/things.tsx';
import { appsOf, type Day, type DayPod, type Side } from './facts.ts';

const [TOP, CEILING, FLOOR, BOTTOM] = [28, 82, 222, 263];
const PADDING = 4;
/** How many Pods are in the air at once. */
const FALLING = 4;
/** These avoid amber, red and green, which have a meaning. They also differ in lightness. */
const APP_COLORS = ['#86b4fb', '#1fa99c', '#f6a8d5', '#a98af0', '#c5cad3', '#c9a88f'];

export const PodBlock = ({
  color,
  ...size
}: {
  color: number;
  width: number;
  height: number;
}): ComponentChildren => <Box {...size} radius={2.5} fill={APP_COLORS[color % APP_COLORS.length]} />;

interface Props {
  readonly day: Day;
  readonly side: Side;
  readonly width: number;
  /** How much of the day has passed, from 0 to 1. */
  readonly arrived: number;
}

export function ClusterSide({ day, side, width, arrived }: Props): ComponentChildren {
  const { nodes, pods } = day;
  const isYours = side === 'with';
  const [apps, zones] = [appsOf(day), [...new Set(nodes.map(({ zone }) => zone))]];
  const gap = width / 50;
  const pitch = (width - 2 * PADDING - gap * zones.length) / (nodes.length + 1);
  /** Pending Pods have the column after the nodes. */
  const xOf = (name: string): number => {
    const node = nodes.find((each) => each.name === name);
    if (!node) return width - PADDING - pitch / 2;
    return PADDING + pitch * (nodes.indexOf(node) + 0.5) + gap * zones.indexOf(node.zone);
  };
  const requestedOn = (name: string, among: readonly DayPod[]): number =>
    among.reduce((sum, { node, cpuMillis }) => sum + (node[side] === name ? cpuMillis : 0), 0);
  const scale = (FLOOR - CEILING) / Math.max(1, ...nodes.map(({ cpuMillis }) => cpuMillis));
  const pendingScale = Math.min(scale, (FLOOR - CEILING - 36) / requestedOn('', pods));
  const turn = arrived * (pods.length - 1 + FALLING);
  const pending = pendingScale * requestedOn('', pods.slice(0, Math.ceil(turn)));
  return (
    <g data-side={side} data-tone="quiet">
      <At spot={[width / 2, (TOP + BOTTOM) / 2]}>
        <Box
          tone="reader"
          width={width}
          height={BOTTOM - TOP}
          fill="var(--card)"
          stroke={isYours ? 'var(--solid)' : undefined}
        />
      </At>
      <Text x={width / 2} y={TOP + 13} tone={isYours ? 'reader' : undefined} isBold>
        {isYours ? 'With your plugin' : 'Without'}
      </Text>
      {nodes.map(({ name, cpuMillis, price, disk }) => {
        const height = scale * cpuMillis;
        return (
          <At key={name} spot={[xOf(name), FLOOR]}>
            <At spot={[0, -height / 2]}>
              <Box width={pitch - 2} height={height + 3} radius={4} fill="var(--wash)" stroke="var(--mid)" />
            </At>
            {[disk, price && `$${price}`].map((label, line) => (
              <Text key={line} y={-height - 10 - 13 * line} isCode={pitch > 28}>
                {label ?? ''}
              </Text>
            ))}
            <Text y={11} color="var(--ink)" width={pitch} isBold>
              {name.replace(/^node-/, '')}
            </Text>
          </At>
        );
      })}
      {zones.map((zone) => {
        const xs = nodes.filter((node) => node.zone === zone).map(({ name }) => xOf(name));
        return (
          <At key={zone} spot={[(Math.min(...xs) + Math.max(...xs)) / 2, FLOOR + 21]}>
            <Box width={xs.length * pitch - 3} height={1.5} fill="var(--mid)" />
            <Text y={9} width={xs.length * pitch + gap} isCode={pitch > 28}>
              {zone}
            </Text>
          </At>
        );
      })}
      {pending > 0 && (
        <At spot={[xOf(''), FLOOR - pending / 2]}>
          <Box tone="bad" width={pitch - 1} height={pending + 4} radius={4} stroke="var(--solid)" isDashed />
          <At spot={[0, -pending / 2 - 7]} turn={-90}>
            <Text tone="bad" anchor="start">
              Pending
            </Text>
          </At>
        </At>
      )}
      {pods.map(({ key, app, cpuMillis, node: { [side]: node } }, index) => {
        const unit = node ? scale : pendingScale;
        const height = unit * cpuMillis;
        const bottom = FLOOR - unit * requestedOn(node, pods.slice(0, index));
        const fallen = between(turn, index, index + FALLING);
        if (fallen === 0) return null;
        const block = (
          <At
            key={key}
            spot={[xOf(node), mix(CEILING - 18 + height, bottom, fallen ** 2) - height / 2]}
            opacity={4 * fallen}
          >
            <PodBlock color={apps.indexOf(app)} width={pitch - 5} height={Math.max(1, height - 1)} />
            {height > 16 && widthOf(app, { isCode: true }) < pitch - 4 && (
              <Text y={-1} color="#1b2030" isCode>
                {app}
              </Text>
            )}
          </At>
        );
        if (!isYours) return block;
        return (
          <Openable
            key={key}
            subject={key}
            isFirst={index === 0}
            label={`${nameOf(key)}: ${node || 'Pending'}`}
          >
            {block}
          </Openable>
        );
      })}
    </g>
  );
}
