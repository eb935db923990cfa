/** Step 14's drawing: the scheduler's Score plugins stack their points on each node, as bricks. */

import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { eased, mix } from '../../../clock/motion.ts';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { Box, CallPill, ErrorBox, PassOrFail, Station, Tower, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, pointOnArc, type Spot, slot } from '../../kit/place.tsx';
import { LINE_HEIGHT, TEXT_SIZE, Text, widthOf } from '../../kit/text.tsx';
import { hasBookName } from '../scheduling/plugin-names.ts';
import { Machine, PodCopy } from '../scheduling/shapes.tsx';
import { buildBricks, sumOf } from './bricks.ts';
import type { Facts, ScoredNode, ScorePluginFacts } from './facts.ts';
import { stopNameOf, toneOf } from './stops.tsx';

const FLOOR = HEIGHT - 82;
const TOP = 20;
/** The y of the lowest plugin. The others are stacked above it, in the order of their bricks. */
const FIRST_PLUGIN_Y = 164;
/** The maximum height of a stack. The scale only shrinks if a total exceeds `POINTS_THAT_FIT`. */
const MAX_STACK_HEIGHT = 195;
const TOWER_SCALE = 0.75;
const POINTS_THAT_FIT = 500;

const OUTLINE_HEIGHT = 156;
/** The color of text on a brick. Its contrast is over 5:1 on the darkest brick, in both color schemes. */
const BRICK_TEXT_COLOR = '#020a09';

/** A brick with negative points is hollow. */
const LOSS_STYLE = { fill: 'var(--card)', stroke: 'var(--accent)', isDashed: true } as const;

const fillOf = (plugin: number): string => (plugin % 2 ? 'var(--body-top)' : 'var(--body-front)');

/** Names what a brick's points are for. TaintToleration rewards a missing or tolerated taint. */
function reasonOf(plugin: ScorePluginFacts | undefined, { hasAnyTaint }: ScoredNode): string {
  if (plugin?.name === 'TaintToleration') return hasAnyTaint ? 'Taint OK' : 'No taint';
  return plugin ? stopNameOf(plugin) : '';
}

/** Returns a brick's label: the reason and the points if both fit, or else only the points. */
function formatBrickLabel(points: string, reason: string, width: number, height: number): string {
  const both = `${reason} ${points}`;
  return widthOf(height > 2 * LINE_HEIGHT ? reason : both) < width - 4 ? both : points;
}

/** Returns a node's CPUs, and "soft taint" (PreferNoSchedule) if it has one. If only one fits, that's the taint. */
function formatNodeNote({ isTainted, cpu }: ScoredNode, width: number): string {
  const cpus = `${cpu} ${cpu === '1' ? 'CPU' : 'CPUs'}`;
  if (!isTainted) return cpus;
  return [`${cpus}, soft taint`, `${cpus}, taint`].find((note) => widthOf(note) <= width) ?? 'soft taint';
}

/** Returns two lines with the shares of a node's CPU and memory that the Pod would leave free. */
const formatFreeShares = ({ free, freeMemory }: ScoredNode, width: number): string[] =>
  width > 110 ? [`${free}% CPU left`, `${freeMemory}% memory left`] : [`${free}% CPU`, `${freeMemory}% RAM`];

export function Drawing({ facts, time, progress, width, call }: DrawingProps<Facts>): ComponentChildren {
  const { plugins, nodes, winner, failure, moreNodes } = facts;
  const [left, right] = [width === WIDE ? 128 : 84, width - 4];
  const scale = MAX_STACK_HEIGHT / Math.max(POINTS_THAT_FIT, ...nodes.map(({ total }) => total));
  const pitch = Math.min(32, (FIRST_PLUGIN_Y - TOP) / plugins.length);
  const pluginAt = (index: number): Spot => [left / 2, FIRST_PLUGIN_Y - index * pitch];
  const nodeX = (index: number): number => slot(index, Math.max(1, nodes.length), left, right);
  const brickWidth = Math.min(122, (right - left) / nodes.length - 12);
  const won = progress('Winner');
  const best = nodes.findIndex(({ name }) => name === winner);
  const stacks = nodes.map((node) => buildBricks(node, facts, scale, time));
  // A long total leaves no room next to it, so the Pod lands on top of it.
  const hasLongTotal = nodes.some(({ total }) => `${total}`.length > 4);
  const peak: Spot = [
    nodeX(Math.max(0, best)),
    FLOOR - sumOf(stacks[best]?.map(({ height }) => height) ?? []) - (hasLongTotal ? 26 : 0),
  ];
  const tower: Spot = [left / 2, HEIGHT - 46];
  const roof: Spot = [tower[0], tower[1] - 66 * TOWER_SCALE];

  return (
    <>
      <At spot={tower} scale={TOWER_SCALE}>
        <Tower tone="scheduler" awake={1 - won} />
      </At>
      <Text x={tower[0]} y={HEIGHT - 14} tone="scheduler">
        scheduler
      </Text>
      <At spot={pluginAt(plugins.length - 0.15)} opacity={Math.min(1, plugins.length)}>
        <Text tone="scheduler">{width === WIDE ? 'plugin × weight' : 'plugins'}</Text>
      </At>
      {plugins.map((plugin, index) => (
        <At key={plugin.name} spot={pluginAt(index)}>
          <g data-tone={toneOf(plugin)}>
            <Box
              width={Math.min(104, left - 8)}
              height={pitch - 4}
              fill={fillOf(index)}
              stroke={Math.ceil(time) === index + 1 ? 'var(--ink)' : undefined}
            />
            <Text color={BRICK_TEXT_COLOR} width={Math.min(104, left - 8)} isBold>
              {`${hasBookName(plugin.name) ? 'Yours' : stopNameOf(plugin)} ×${plugin.weight}`}
            </Text>
          </g>
        </At>
      ))}
      {nodes.map((node, index) => {
        const bricks = stacks[index] ?? [];
        const landed = bricks.filter(({ flown }) => flown === 1);
        const makesWay = index === best && !hasLongTotal ? eased(won, 0.5, 0.9) : 0;
        return (
          <g key={node.name} data-node={node.name}>
            <At spot={[nodeX(index), FLOOR + 23]}>
              <Part name={node.name} padding={2}>
                <Machine
                  name={node.name}
                  width={brickWidth + 8}
                  tone={index === best && won > 0.9 ? 'good' : 'quiet'}
                >
                  {formatNodeNote(node, brickWidth + 4)}
                </Machine>
              </Part>
            </At>
            <At spot={[nodeX(index), FLOOR + 57]} opacity={eased(progress('Fit'), 0, 0.3)}>
              {formatFreeShares(node, brickWidth).map((line, row) => (
                <Text key={line} y={16 * row}>
                  {line}
                </Text>
              ))}
            </At>
            <At spot={[nodeX(index), FLOOR - OUTLINE_HEIGHT / 2]} opacity={1 - eased(time, 0.2, 0.6)}>
              <UpcomingBox width={brickWidth} height={OUTLINE_HEIGHT - 4} radius={4} />
              <Text color="var(--ink)" size={20} isBold>
                ?
              </Text>
            </At>
            {bricks.map(({ plugin, label, points, bottom, height, flown }) => (
              <At
                key={bottom}
                spot={pointOnArc(pluginAt(plugin), [nodeX(index), FLOOR - bottom - height / 2], flown)}
                scale={flown > 0 ? mix(0.3, 1, flown) : 0}
              >
                <g
                  data-tone={plugins[plugin]?.isReaders ? 'reader' : 'scheduler'}
                  data-plugin={plugins[plugin]?.name}
                >
                  <Box
                    width={brickWidth}
                    height={height - 1.5}
                    radius={4}
                    {...(points < 0 ? LOSS_STYLE : { fill: fillOf(plugin) })}
                  />

                  <Text
                    color={points < 0 ? 'var(--ink)' : BRICK_TEXT_COLOR}
                    width={brickWidth}
                    lines={height > 2 * LINE_HEIGHT ? 2 : 1}
                  >
                    {formatBrickLabel(label, reasonOf(plugins[plugin], node), brickWidth, height)}
                  </Text>
                </g>
              </At>
            ))}
            <At opacity={eased(time, 0.6, 0.9)}>
              <Text
                x={nodeX(index) - 20 * makesWay}
                y={FLOOR - sumOf(landed.map(({ height }) => height)) - 14}
                color="var(--ink)"
                size={hasLongTotal ? TEXT_SIZE : 20}
                isBold
              >
                {`${sumOf(landed.map(({ points }) => points))}`}
              </Text>
            </At>
          </g>
        );
      })}
      <At spot={[(left + right) / 2, TOP]}>
        <CallPill call={call} />
      </At>
      {moreNodes > 0 && <Text x={right - 4} y={10} anchor="end">{`+${formatCount(moreNodes, 'node')}`}</Text>}
      {nodes.length === 0 && winner !== undefined && (
        <At spot={[peak[0], FLOOR + 23]}>
          <Part name={winner}>
            <Machine name={winner} width={140} tone={won > 0.9 ? 'good' : 'quiet'} />
          </Part>
        </At>
      )}
      {failure && (
        <At spot={[width / 2, TOP + 8]}>
          <Station title={failure.plugin ?? 'Filter'} tone="bad" width={220} />
          <At spot={[0, 135]} opacity={progress('Error')}>
            {/* Strip the plugin's own error message, which the card already shows. */}
            <ErrorBox width={width - 16}>
              {failure.message.replace(/(?<=failed) with: .*|, it should .*/s, '')}
            </ErrorBox>
          </At>
          <At spot={[110, -14]}>
            <PassOrFail isGood={false} shown={eased(progress('Error'), 0.7, 1)} />
          </At>
        </At>
      )}
      <At
        spot={pointOnArc(roof, [peak[0] + (hasLongTotal ? 0 : 22), peak[1]], eased(won, 0.3, 0.95), 50)}
        scale={mix(1, 0.8, won)}
      >
        <PodCopy />
      </At>
    </>
  );
}
