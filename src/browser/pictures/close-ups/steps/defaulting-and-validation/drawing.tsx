/** Step 8's drawing: the form, the API server that fills it in, and then the scheduler that takes its requests to a node. */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pulse } from '../../../clock/motion.ts';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { ApiServer } from '../../kit/components.tsx';
import { At, type Spot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { PassOrFail, Reason, Stamp, Tower } from '../../kit/things.tsx';
import { type Facts, RESOURCES, type Resource } from './facts.ts';
import { Form, slotOf, toneOf } from './form.tsx';
import { Hardware, NodeWithSockets } from './hardware.tsx';

const TOP = 10;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { requests, qosClass, mistakes, node } = facts;
  const isWide = width === WIDE;
  const [left, formWidth] = isWide ? [22, 290] : [9, 222];
  const side = (left + formWidth + width) / 2;
  const [checked, placed] = [progress('Check'), progress('Node')];
  const error = errorOf(facts);
  const failed = error === undefined ? 0 : eased(checked + progress('Read'), 0.4, 0.9);
  const [roof, lid]: [Spot, Spot] = [
    [side, 56],
    [side, 222],
  ];
  const share = (resource: Resource): number =>
    node ? (requests[resource]?.value ?? 0) / (node[resource] || 1) : 0;
  const handedOver = between(placed, 0, 0.2);
  const [up, down] = [eased(placed, 0, 0.4), eased(placed, 0.5, 0.85)];

  return (
    <>
      <At spot={[side, 118]} opacity={1 - handedOver}>
        <ApiServer />
        <Text y={44} tone="server">
          API server
        </Text>
      </At>
      <At opacity={handedOver}>
        <At spot={[side, roof[1] + 69]}>
          <Tower tone="scheduler" awake={pulse(placed)} />
        </At>
        <Text x={side} y={162} tone="scheduler">
          scheduler
        </Text>
      </At>
      <At opacity={1 - failed}>
        <At spot={lid} scale={isWide ? 1.15 : 0.9}>
          <NodeWithSockets
            cpus={node?.cpu ?? 4}
            reserved={{ cpu: share('cpu'), memory: share('memory') }}
            tones={{ cpu: toneOf(requests.cpu), memory: toneOf(requests.memory) }}
            landed={between(placed, 0.8, 1)}
          />
        </At>
        <Text x={side} y={308} width={124}>
          {node && placed > 0.5 ? node.name : 'a node'}
        </Text>
        <At opacity={node ? between(placed, 0.8, 1) : 0}>
          <Text x={side} y={325} tone={toneOf(requests.cpu)} isBold>
            {`${requests.cpu?.value ?? 0} of ${node?.cpu} CPUs`}
          </Text>
        </At>
      </At>
      <At spot={[left, TOP]}>
        <Form facts={facts} progress={progress} width={formWidth} />
        <At spot={[formWidth - 30, 15]}>
          {qosClass && (
            <Stamp tone="server" shown={eased(progress('Class'), 0.1, 0.9)}>
              {qosClass}
            </Stamp>
          )}
          {!mistakes && (
            <Stamp tone="bad" shown={eased(progress('Admission'), 0.5, 1)}>
              rejected
            </Stamp>
          )}
        </At>
        <At spot={[56, 14]}>
          <PassOrFail isGood={error === undefined} shown={between(checked + progress('Read'), 0.1, 0.5)} />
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
      {error !== undefined && (
        <At spot={[width / 2, 334]} opacity={failed}>
          <Reason width={width - 12}>{error}</Reason>
        </At>
      )}
    </>
  );
}

/** What the API server says if it rejects the Pod here. Of several mistakes, the first. */
function errorOf({ unreadable, mistakes: [first] = [] }: Facts): string | undefined {
  if (unreadable !== undefined) return `400: ${unreadable}`;
  return first && `422: ${first.field}: ${first.message}`;
}
