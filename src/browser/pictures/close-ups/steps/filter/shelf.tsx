/** A plugin is a shelf, with a sign at its left end and a trapdoor for each node. */
import type { ComponentChildren } from 'preact';
import { eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail } from '../../kit/things.tsx';
import { inCpus } from '../scheduling/cpu.ts';
import { depthOf, type Facts, type Lane, type Plugin } from './facts.ts';
import { type Column, levelOf, SHELF_HEIGHT } from './layout.ts';
import { shortNameOf, toneOf } from './stops.tsx';

interface ShelfProps {
  readonly facts: Facts;
  readonly plugin: Plugin;
  readonly columns: readonly Column[];
  /** Where the sign ends, and where the shelf does. */
  readonly left: number;
  readonly right: number;
  readonly isBusy: boolean;
  /** How far the plugin has come with its answers, with opening its trapdoors, and with failing. */
  answered(lane: Lane): number;
  readonly opened: number;
  readonly failed: number;
}

export function Shelf(props: ShelfProps): ComponentChildren {
  const { facts, plugin, columns, left, right, isBusy, answered, opened, failed } = props;
  const depth = facts.plugins.indexOf(plugin);
  const gaps = columns.map(
    ({ x, width }) => `H${rounded(x - width / 2 - 4)}M${rounded(x + width / 2 + 4)} 0`,
  );
  const shake = 4 * pulse(failed) * Math.sin(30 * failed);
  return (
    <At spot={[0, levelOf(depth, facts) + shake]}>
      <g
        data-plugin={plugin.name}
        data-tone={failed > 0.3 ? 'bad' : plugin.isSkipped ? 'quiet' : toneOf(plugin)}
      >
        <Line d={`M14 0${gaps.join('')}H${right}`} color="var(--solid)" width={SHELF_HEIGHT} />
        {columns.map(({ lane, x, width }, index) => {
          const reached = lane.result === 'none' ? -1 : depthOf(lane, facts);
          const answer = depth > reached ? 'unasked' : depth < reached ? 'yes' : 'no';
          return (
            <g
              key={index}
              data-answer={answer}
              data-tone={answer === 'no' && answered(lane) > 0 ? 'bad' : undefined}
            >
              <Trapdoor x={x} width={width + 6} opened={answer === 'yes' ? opened : 0} />
            </g>
          );
        })}
        <At spot={[left / 2, -16]}>
          <Sign plugin={plugin} facts={facts} width={left - 8} isBusy={isBusy && !plugin.isSkipped} />
        </At>
        <At spot={[left + 8, 0]}>
          <PassOrFail isGood={false} shown={eased(failed, 0.6, 1)} />
        </At>
      </g>
    </At>
  );
}

/** Two flaps, which swing down on their hinges. */
function Trapdoor({ x, width, opened }: { x: number; width: number; opened: number }): ComponentChildren {
  const length = mix(width / 2 - 3, 20, opened ** 2);
  return [-1, 1].map((side) => (
    <At key={side} spot={[x + (side * width) / 2, 0]} turn={-side * 84 * opened}>
      <Line d={`M0 0h${rounded(-side * length)}`} color="var(--solid)" width={3.5} />
      <circle r="3.5" fill="var(--card)" stroke="var(--solid)" stroke-width="2" />
    </At>
  ));
}

interface SignProps {
  readonly plugin: Plugin;
  readonly facts: Facts;
  readonly width: number;
  readonly isBusy: boolean;
}

/** A plugin's name, and what the Pod asks of it. */
function Sign({ plugin, facts: { selects, requestMillis }, width, isBusy }: SignProps): ComponentChildren {
  const request = plugin.name === 'NodeResourcesFit' && requestMillis > 0 ? inCpus(requestMillis) : '';
  const wish = plugin.name === 'NodeAffinity' ? selects : request;
  const color = isBusy ? 'var(--paper)' : 'var(--accent)';
  return (
    <>
      <Box
        width={width}
        height={38}
        radius={8}
        fill={isBusy ? 'var(--accent)' : undefined}
        stroke="var(--solid)"
      />
      <Text y={wish ? -8 : 0} color={color} width={width - 2} lines={wish ? 1 : 2} isBold>
        {shortNameOf(plugin)}
      </Text>
      {wish && (
        <Text y={8} color={color} width={width - 2}>
          {wish}
        </Text>
      )}
    </>
  );
}
