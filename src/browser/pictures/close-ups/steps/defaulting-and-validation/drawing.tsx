/** Step 8's drawing: the form, its verdict, and the scheduler that takes its requests to a node. */
import type { ComponentChildren } from 'preact';
import { between, during, mix, pulse } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { At, type Spot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Stamp, Tower } from '../../kit/things.tsx';
import { type Facts, type Mistake, RESOURCES, type Resource } from './facts.ts';
import { FORM_HEIGHT, Form, slotOf, toneOf } from './form.tsx';
import { Hardware, NodeWithSockets } from './hardware.tsx';

const TOP = 10;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { requests, qosClass, mistakes, node } = facts;
  const isWide = width === WIDE;
  const [left, formWidth] = isWide ? [22, 270] : [9, 200];
  const side = (left + formWidth + width) / 2;
  const [checked, placed] = [progress('Check'), progress('Node')];
  const [mistake] = mistakes ?? [];
  const isAside = mistake ? 1 - during(checked, 0.3, 0.6) : 1;
  const [roof, lid]: [Spot, Spot] = [
    [side, 56],
    [side, 232],
  ];
  const share = (resource: Resource): number =>
    node ? (requests[resource]?.value ?? 0) / (node[resource] || 1) : 0;
  const [up, down] = [during(placed, 0, 0.4), during(placed, 0.5, 0.85)];

  return (
    <>
      <At opacity={isAside}>
        <At spot={[side, roof[1] + 69]}>
          <Tower tone="scheduler" awake={pulse(placed)} />
        </At>
        <Text x={side} y={162} tone="scheduler">
          scheduler
        </Text>
        <At spot={lid} scale={isWide ? 1.25 : 1.08}>
          <NodeWithSockets
            cpus={node?.cpu ?? 4}
            reserved={{ cpu: share('cpu'), memory: share('memory') }}
            tones={{ cpu: toneOf(requests.cpu), memory: toneOf(requests.memory) }}
            landed={between(placed, 0.8, 1)}
          />
        </At>
        <Text x={side} y={327} width={140}>
          {node && placed > 0.5 ? node.name : 'a node'}
        </Text>
      </At>
      <At spot={[left, TOP]}>
        <Form facts={facts} progress={progress} width={formWidth} />
        <At spot={[formWidth - 60, FORM_HEIGHT - 36]}>
          {qosClass && (
            <Stamp tone="server" shown={during(progress('Class'), 0.1, 0.9)}>
              {qosClass}
            </Stamp>
          )}
          {!mistakes && (
            <Stamp tone="bad" shown={during(progress('Admission'), 0.5, 1)}>
              rejected
            </Stamp>
          )}
        </At>
        <At spot={[56, 16]}>
          <PassOrFail isGood={!mistake} shown={between(checked, 0.1, 0.5)} />
        </At>
      </At>
      {node &&
        RESOURCES.map((resource, index) => {
          const amount = requests[resource];
          const [x, y] = slotOf('requests', resource, formWidth);
          const above: Spot = [roof[0], roof[1] - 6 - 24 * index];
          return (
            amount && (
              <At
                key={resource}
                spot={down > 0 ? thrown(above, lid, down) : thrown([left + x, TOP + y - 9], above, up, 40)}
                scale={mix(1, 0.8, up)}
                opacity={placed > 0 ? 1 - between(placed, 0.8, 0.9) : 0}
              >
                <Hardware resource={resource} value={amount.value} tone={toneOf(amount)} />
              </At>
            )
          );
        })}
      {mistake && (
        <At spot={[mix(side - 60, side, during(checked, 0.5, 1)), 170]} opacity={during(checked, 0.5, 1)}>
          <Answer mistake={mistake} width={2 * (width - side) - 16} />
        </At>
      )}
    </>
  );
}

/** The first mistake, without the value that the message starts with. */
const Answer = ({
  mistake: { field, message },
  width,
}: {
  mistake: Mistake;
  width: number;
}): ComponentChildren => (
  <>
    <Box tone="bad" width={width} height={132} fill="var(--card)" stroke="var(--solid)" />
    <Text y={-44} tone="bad" width={width - 12} isCode>
      {field.slice(field.lastIndexOf('.') + 1)}
    </Text>
    <Text y={12} color="var(--ink)" width={width - 20} lines={5}>
      {message.replace(/^Invalid value: "[^"]*": /, '')}
    </Text>
  </>
);
