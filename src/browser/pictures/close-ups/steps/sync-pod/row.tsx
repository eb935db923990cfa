/** One thing that the Pod needs: its line in the kubelet's list, the call that makes it, and its shelf on the node. */
import type { ComponentChildren } from 'preact';
import { counted } from '../../../../base/words/count-words.ts';
import { between, eased, mix, pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import { At, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail } from '../../kit/things.tsx';
import { ballOutline, Missing } from '../node/scenery.tsx';
import { type Facts, gapOf, isStuck, isToken, millisIn, waitOf } from './facts.ts';
import { Parts } from './parts.tsx';
import type { Phase } from './phases.ts';
import { timeOf } from './stops.tsx';

/** The fraction of the animation that's spent on the call. Then its result appears on the node. */
export const CALL = 0.7;

export const toneOf = (name: Phase['name']): Tone => (name === 'volumes' ? 'kubelet' : 'runtime');

/** The left and right edges of the drawing's columns. */
export type Columns = Readonly<Record<'wants' | 'containerd' | 'has', readonly [number, number]>>;

/** What the kubelet wants, where the book explains it, and how the kubelet gets it. */
function wordsOf(facts: Facts, name: Phase['name']): [want: string, where: string, call: string] {
  const { images, containers, initContainers } = facts;
  const volumes = facts.volumes.filter(({ state }) => state !== 'unused');
  const some = ({ length }: readonly unknown[], thing: string, one: string): string =>
    length === 1 ? one : counted(length, thing);
  switch (name) {
    case 'volumes':
      return volumes.length === 0
        ? ['no volume', '', 'nothing to mount']
        : [
            some(volumes, 'volume', 'a volume'),
            volumes.every(isToken) ? 'for the token' : '',
            'mount, and wait',
          ];
    case 'sandbox':
      return ['a sandbox', 'steps 17, 18', 'RunPodSandbox'];
    case 'init':
      return ['init container', initContainers.map((each) => each.name).join(', '), 'pull, create, start'];
    case 'image':
      return [
        some(images, 'image', 'an image'),
        'step 19',
        millisIn(facts, name) > 0 ? 'PullImage' : 'no call',
      ];
    case 'container':
      return [some(containers, 'container', 'a container'), 'step 20', 'CreateContainer'];
    case 'process':
      return [
        containers.length === 1 ? 'a process' : `${containers.length} processes`,
        'step 21',
        'StartContainer',
      ];
  }
}

interface RowProps {
  readonly facts: Facts;
  readonly name: Phase['name'];
  readonly columns: Columns;
  readonly height: number;
  /** How far the line has appeared in the list, from 0 to 1. */
  readonly listed: number;
  /** How far the move to the row's stop has come. */
  readonly move: number;
  /** The time of a bar that takes all the room. */
  readonly fullMillis: number;
}

/** The origin is at the drawing's left edge, halfway down the row. */
export function Row({ facts, name, columns, height, listed, move, fullMillis }: RowProps): ComponentChildren {
  const { wants, containerd, has } = columns;
  const [want, where, call] = wordsOf(facts, name);
  const isGap = name === gapOf(facts);
  const isFault = isGap && isStuck(facts);
  const [called, made] = [between(move, 0, CALL), between(move, CALL, 1)];
  const tone = isFault && made > 0 ? 'bad' : toneOf(name);
  const [from, to] = [wants[1] + 16, containerd[0] - 4];
  const isIdle = name === 'volumes' ? facts.mountedAfter === undefined && !isGap : call === 'no call';
  const wasThere =
    name === 'image' && !facts.hasDownloaded && facts.phases.some((each) => each.name === 'container');
  const millis = millisIn(facts, name) * called;
  const lengthOf = (span: number): number => (to - from - 56) * Math.min(1, span / fullMillis);
  const busy = Math.min(millis, (name === 'volumes' && waitOf(facts)?.mounted) || millis);
  const shelf = (has[0] + has[1]) / 2;
  const scale = Math.min((height - 8) / 42, (has[1] - has[0] - 10) / 68);
  const arrow = (start: number, end: number, drawn: number): ComponentChildren => (
    <Wire
      way={[
        [start, 0],
        [end, 0],
      ]}
      tone={tone}
      drawn={isIdle ? 0 : drawn}
      hasArrow
    />
  );
  return (
    <>
      <At opacity={listed}>
        <Text x={wants[0] + 8} y={where ? -8 : 0} anchor="start" color="var(--ink)" isBold>
          {want}
        </Text>
        <Text x={wants[0] + 8} y={9} anchor="start" width={wants[1] - wants[0] - 16}>
          {where}
        </Text>
        <At spot={[wants[1], 0]}>
          <circle r="10" fill="var(--card)" />
          <At spot={[0, 10]}>
            <Missing d={ballOutline(10)} />
          </At>
          <PassOrFail isGood={!isGap} shown={isGap && !isFault ? 0 : made} />
        </At>
      </At>

      {name === 'volumes' ? (
        arrow(from, has[0] - 4, eased(move, 0, CALL))
      ) : (
        <>
          {arrow(from, to, eased(move, 0, 0.25))}
          {!isGap && arrow(containerd[1], has[0] - 4, eased(move, CALL - 0.15, CALL))}
        </>
      )}
      <At opacity={between(move, 0, 0.1)}>
        <Text x={from} y={isIdle ? 0 : -11} anchor="start" tone={isIdle ? undefined : tone} isBold={!isIdle}>
          {call}
        </Text>
        {!isIdle && (
          <g data-tone={tone}>
            <At spot={[from + lengthOf(millis) / 2, 12]}>
              <Box
                width={lengthOf(millis)}
                height={10}
                radius={2}
                fill="var(--card)"
                stroke="var(--body-front)"
              />
            </At>
            <At spot={[from + lengthOf(busy) / 2, 12]}>
              <Box width={lengthOf(busy)} height={10} radius={2} fill="var(--body-front)" />
            </At>
            <Text x={from + lengthOf(millis) + 6} y={12} anchor="start" tone={tone}>
              {isFault && made > 0 ? 'failed' : timeOf(Math.round(millis))}
            </Text>
          </g>
        )}
      </At>

      <At spot={[shelf, height / 2 - 3]}>
        <g data-tone="quiet">
          <Line d={`M${has[0] + 6 - shelf} 1.5H${has[1] - 6 - shelf}`} color="var(--mid)" width={2} />
        </g>
        {made > 0 || wasThere ? (
          <At scale={scale * (isGap || wasThere ? 1 : mix(0.3, 1, pop(made)))}>
            <Parts facts={facts} phase={name} isMade={!isGap || isFault} isFault={isFault} />
          </At>
        ) : (
          <At scale={scale} opacity={listed}>
            <Parts facts={facts} phase={name} isMade={false} />
          </At>
        )}
      </At>
    </>
  );
}
