/** What each phase of the kubelet's work makes, and its outline while it's missing. Each stands on the origin. */
import type { ComponentChildren } from 'preact';
import { Drum, Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { Process } from '../../../shapes/process.tsx';
import { Slabs, Tray } from '../../kit/linux.tsx';
import { At } from '../../kit/place.tsx';
import { ballOutline, Missing } from '../node/scenery.tsx';
import { type Facts, isLacking, isToken, type Part } from './facts.ts';
import type { Phase } from './phases.ts';

const MAX_PARTS = 3;
const KEY = 'M-2-13a5 4 0 1 0 0 .1H12v4m-5-4v3';

const outlines: Readonly<Record<Phase['name'], string>> = {
  volumes: 'M-19-26a19 13 0 1 0 0-.1V-13a19 13 0 0 0 38 0V-26',
  sandbox: 'M-32-34V-10q0 10 10 10H22q10 0 10-10V-34',
  init: ballOutline(20),
  image: 'M-27 0V-36H27V0ZM-27-12H27M-27-24H27',
  container: 'M-15-41H7l8 8V0H-15Z',
  process: ballOutline(20),
};

const whole: Partial<Record<Phase['name'], ComponentChildren>> = {
  sandbox: <Tray width={66} height={34} />,
  image: <Slabs layerBytes={[1, 1, 1]} width={54} height={36} />,
  container: (
    <At scale={0.8}>
      <Document bars={['runtime', 'runtime', 'runtime', 'runtime', 'runtime']} />
    </At>
  ),
};

interface PartsProps {
  readonly facts: Facts;
  readonly phase: Phase['name'];
  /** The phase is over. Until then, there are only outlines. */
  readonly isMade: boolean;
  readonly isFault?: boolean;
}

export function Parts({ facts, phase, isMade, isFault }: PartsProps): ComponentChildren {
  if (whole[phase])
    return isMade && !isFault ? whole[phase] : <Missing d={outlines[phase]} isFault={isFault} />;
  const all =
    phase === 'volumes' ? facts.volumes : phase === 'init' ? facts.initContainers : facts.containers;
  const isWrong = (part: Part): boolean => isLacking(part) || part.name === facts.unusedClaim;
  const isThere = ({ state }: Part): boolean =>
    phase === 'volumes' ? state === 'there' : state !== 'missing';
  const parts = [...all.filter(isWrong), ...all.filter((part) => !isWrong(part))].slice(0, MAX_PARTS);
  const scale = Math.min(1, 1.8 / parts.length);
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

function Made({ part, isVolume }: { part: Part; isVolume: boolean }): ComponentChildren {
  if (isVolume)
    return (
      <g data-tone="kubelet" transform="translate(0 -13)">
        <Drum at={[0, 0, 0]} radius={19} height={16} />
        {isToken(part) && <Line d={KEY} color="var(--deep)" width={2.5} />}
      </g>
    );
  if (part.state === 'failed') return <Process tone="bad" radius={20} mark="cross" />;
  return part.state === 'done' ? (
    <Process tone="quiet" radius={20} mark="tick" />
  ) : (
    <Process tone="good" radius={20} letter={part.name.charAt(0)} />
  );
}
