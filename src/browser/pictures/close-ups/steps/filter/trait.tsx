/** What a plugin sees on a node, as a small shape: a striped tape, a blot, a tag, or a bar of CPU. */
import type { ComponentChildren } from 'preact';
import { Line, repeated } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { At } from '../../kit/place.tsx';
import { fitted, Text, widthOf } from '../../kit/text.tsx';
import { Box } from '../../kit/things.tsx';
import { inCpus } from '../scheduling/cpu.ts';
import { depthOf, type Facts, type Lane } from './facts.ts';
import { lacksCpu } from './stops.tsx';
import type { Traits } from './traits.ts';

interface TraitProps {
  readonly plugin: string | undefined;
  readonly lane: Lane;
  readonly facts: Facts;
  readonly width: number;
  /** How far the plugin has come with its check, from 0 to 1. */
  readonly checked: number;
}

/** Undefined if there's nothing to see. */
export function traitAt(props: TraitProps): ComponentChildren {
  const { plugin, lane, width } = props;
  const { isCordoned, taint = 'none', labels, cpuMillis, takenMillis } = lane.traits;
  if (plugin === 'NodeUnschedulable' && isCordoned) return <Tape width={width} />;
  if (plugin === 'TaintToleration' && taint !== 'none')
    return <Blot isSoft={taint === 'soft'} hasWord={width >= 52} />;
  if (plugin === 'NodeAffinity' && labels !== undefined) return labelOn(lane, width) ?? <Label text="" />;
  if (plugin !== 'NodeResourcesFit') return undefined;
  // A bar of CPU would mislead if the node is short of something else.
  if (lane.stoppedBy === plugin && !lacksCpu(lane))
    return <Text width={width}>{/^Insufficient (.+)/.exec(lane.reasons[0]?.text ?? '')?.[1] ?? 'full'}</Text>;
  if (cpuMillis === undefined || takenMillis === undefined) return undefined;
  if (props.facts.requestMillis > 0)
    return <CpuBar {...props} cpuMillis={cpuMillis} takenMillis={takenMillis} />;
  return <Text width={width}>{inCpus(Math.max(0, cpuMillis - takenMillis))}</Text>;
}

/** A node wears its label wherever there's nothing else to see. */
export const labelOn = ({ traits: { labels } }: Lane, width: number): ComponentChildren =>
  labels && width >= 44 ? (
    <Label text={fitted(labels, width - 22)} />
  ) : labels ? (
    <Text width={width}>{labels}</Text>
  ) : undefined;

const STRIPE = 14;

const Tape = ({ width }: { width: number }): ComponentChildren => (
  <At turn={-4}>
    <Box tone="bad" width={width + 8} height={11} radius={1} fill="#fff" stroke="var(--pen)" />
    <path
      data-tone="bad"
      d={repeated(
        Math.floor((width + 4) / STRIPE),
        (at) => `M${rounded(at * STRIPE - width / 2)} 5l5-10h7l-5 10Z`,
      )}
      fill="var(--pen)"
    />
  </At>
);

const Blot = ({ isSoft, hasWord }: { isSoft: boolean; hasWord: boolean }): ComponentChildren => (
  <>
    <path
      transform={hasWord ? 'translate(-15 0)' : undefined}
      d="M0-8C3-9 2-4 5-5S10-2 6 0 8 7 4 6 1 10-2 7-9 7-6 2-10-4-5-4-3-7 0-8Z"
      fill={isSoft ? 'none' : 'var(--ink)'}
      stroke="var(--ink-soft)"
      stroke-width="1.3"
    />
    {hasWord && (
      <Text x={-4} anchor="start">
        {isSoft ? 'soft' : 'taint'}
      </Text>
    )}
  </>
);

function Label({ text }: { text: string }): ComponentChildren {
  const half = Math.round(Math.max(24, widthOf(text)) / 2) + 4;
  return (
    <g data-tone="quiet">
      <path
        d={`M${-half - 5} 0l7-8H${half + 4}V8H${2 - half}Z`}
        fill={text ? 'var(--card)' : 'none'}
        stroke="var(--ink-soft)"
        stroke-dasharray={text ? undefined : '3 3'}
        stroke-linejoin="round"
      />
      <circle cx={1 - half} r="1.5" fill="var(--ink-soft)" />
      {text && (
        <Text x={4} y={-0.5} color="var(--ink)">
          {text}
        </Text>
      )}
    </g>
  );
}

/** The bar is this long per CPU, unless a node or the request needs more than the lane has. */
const CPU_LENGTH = 34;
const MOST_TICKS = 8;

/** The node's CPU is a frame. Earlier requests fill it in gray, and the Pod's request slides in after them. */
function CpuBar(props: TraitProps & Pick<Traits, 'cpuMillis' | 'takenMillis'>): ComponentChildren {
  const { plugin, facts, width, checked, cpuMillis, takenMillis } = props;
  const shelf = facts.plugins.findIndex(({ name }) => name === plugin);
  const compared = facts.lanes.filter((lane) => depthOf(lane, facts) >= shelf);
  const most = Math.max(
    ...compared.map(({ traits }) =>
      Math.max(traits.cpuMillis ?? 0, (traits.takenMillis ?? 0) + facts.requestMillis),
    ),
  );
  const scale = Math.min(CPU_LENGTH / 1000, (width - 10) / most);
  const xOf = (millis: number): number => rounded(scale * (millis - most / 2));
  const part = (from: number, to: number): string =>
    to > from ? `M${xOf(from)}-6H${xOf(to)}V6H${xOf(from)}Z` : 'M0 0';
  const end = takenMillis + checked * facts.requestMillis;
  const ticks = cpuMillis > 1000 * MOST_TICKS ? 0 : Math.ceil(cpuMillis / 1000);
  return (
    <>
      <path d={part(0, cpuMillis)} fill="var(--card)" />
      <path data-tone="quiet" d={part(0, takenMillis)} fill="var(--solid)" />
      <path data-tone="scheduler" d={part(takenMillis, end)} fill="var(--body-front)" />
      <path data-tone="bad" d={part(Math.max(cpuMillis, takenMillis), end)} fill="var(--solid)" />
      <Line
        d={part(0, cpuMillis) + repeated(ticks, (cpu) => `M${xOf(1000 * cpu)}-6V6`)}
        color="var(--ink-soft)"
        width={1.3}
      />
    </>
  );
}
