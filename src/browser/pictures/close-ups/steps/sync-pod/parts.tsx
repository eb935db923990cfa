/** What each phase of the kubelet's work makes, and its outline while it's missing. Each stands on the origin. */
import type { ComponentChildren } from 'preact';
import { Drum, Line } from '../../../shapes/block.tsx';
import { Process } from '../../../shapes/process.tsx';
import { Slabs, Tray } from '../../kit/linux.tsx';
import { At } from '../../kit/place.tsx';
import { ballOutline, Missing } from '../node/scenery.tsx';
import { type Facts, isLacking, isToken, type Part } from './facts.ts';
import type { Phase } from './phases.ts';

const MAX_PARTS = 3;

const outlines: Readonly<Record<Phase['name'], string>> = {
  volumes: 'M-19-26a19 13 0 1 0 0-.1V-13a19 13 0 0 0 38 0V-26',
  sandbox: 'M-32-34V-10q0 10 10 10H22q10 0 10-10V-34',
  image: 'M-27 0V-36H27V0ZM-27-12H27M-27-24H27',
  container: ballOutline(20),
};

interface PartsProps {
  readonly facts: Facts;
  readonly phase: Phase['name'];
  /** The phase is over. Until then, there are only outlines. */
  readonly isMade: boolean;
  readonly isFault?: boolean;
}

export function Parts({ facts, phase, isMade, isFault }: PartsProps): ComponentChildren {
  if (phase === 'sandbox' && isMade && !isFault) return <Tray width={66} height={34} />;
  if (phase === 'image' && isMade && !isFault) return <Slabs layerBytes={[1, 1, 1]} width={54} height={36} />;
  if (phase === 'sandbox' || phase === 'image') return <Missing d={outlines[phase]} isFault={isFault} />;
  const all = phase === 'volumes' ? facts.volumes : facts.containers;
  const isWrong = (part: Part): boolean => isLacking(part) || part.name === facts.unusedClaim;
  const isThere = ({ state }: Part): boolean =>
    phase === 'volumes' ? state === 'there' : state !== 'missing';
  const parts = [...all.filter(isWrong), ...all.filter((part) => !isWrong(part))].slice(0, MAX_PARTS);
  const scale = Math.min(1, 2 / parts.length);
  return parts.map((part, index) => (
    <At key={part.name} spot={[(index - (parts.length - 1) / 2) * 42 * scale, 0]} scale={scale}>
      {isMade && isThere(part) ? (
        <Made part={part} isVolume={phase === 'volumes'} />
      ) : (
        <Missing d={outlines[phase]} isFault={isMade && isWrong(part)} />
      )}
    </At>
  ));
}

const KEY = 'M-2-13a5 4 0 1 0 0 .1H12v4m-5-4v3';

function Made({ part, isVolume }: { part: Part; isVolume: boolean }): ComponentChildren {
  const hasFailed = part.state === 'failed';
  if (!isVolume)
    return <Process tone={hasFailed ? 'bad' : 'good'} radius={20} mark={hasFailed ? 'cross' : 'tick'} />;
  return (
    <g data-tone="kubelet" transform="translate(0 -13)">
      <Drum at={[0, 0, 0]} radius={19} height={16} />
      {isToken(part) && <Line d={KEY} color="var(--deep)" width={2.5} />}
    </g>
  );
}
