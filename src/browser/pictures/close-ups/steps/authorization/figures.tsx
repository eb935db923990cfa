/** The shapes in the authorization picture (step 6). Each has its base at the origin. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../../shapes/block.tsx';
import { rounded } from '../../../shapes/projection.ts';
import { Tower } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import type { AccessCheck } from './facts.ts';
import { shortName, toneOf } from './stops.tsx';

/** The SVG paths of the built-in authorizers' icons: a crown, an eye and a checklist. */
const emblems: Readonly<Record<string, string>> = {
  SystemMasters: 'M-11 7-13-7-5 0 0-10 5 0 13-7 11 7Z',
  Node: 'M-14 0Q0-15 14 0 0 15-14 0M0-3a3 3 0 1 0 .1 0',
  RBAC: 'M-13-6l3 3 4-6M0-6h12M-13 6l3 3 4-6M0 6h12',
};

/** What each built-in authorizer looks for. */
const signs: Readonly<Record<string, string>> = {
  SystemMasters: 'system:masters',
  Node: 'kubelets',
  RBAC: 'roles',
};

const ARCH = 'M-26 0V-40a26 26 0 0 1 52 0V0Z';

interface DoorProps {
  readonly authorizer: string;
  readonly open: number;
  readonly width: number;
  readonly isNamed: boolean;
}

/** Draws an authorizer as a door, which swings on its left edge as `open` goes from 0 to 1. */
export function Door({ authorizer, open, width, isNamed }: DoorProps): ComponentChildren {
  const emblem = emblems[authorizer];
  return (
    <g data-tone={emblem ? 'server' : 'reader'}>
      <path d={ARCH} fill="var(--deep)" stroke="var(--deep)" stroke-width="5" />
      <path data-tone="good" d={ARCH} fill="var(--body-top)" />
      <g transform={`translate(-26) scale(${rounded(1 - 0.85 * open, 2)} 1) translate(26)`}>
        <path d={ARCH} fill="var(--body-top)" />
        <Line transform="translate(0 -40)" d={emblem ?? 'M-9 0H9M0-9V9'} color="var(--deep)" width={2.5} />
        <circle cx="18" cy="-22" r="2.5" fill="var(--deep)" />
      </g>
      <At opacity={Number(isNamed)}>
        <Text y={-94} color="#fff" width={width} isBold>
          {authorizer === 'SystemMasters' ? 'Masters' : authorizer}
        </Text>
        <Text y={-78} color="#fff" width={width + 14}>
          {signs[authorizer] ?? 'your code'}
        </Text>
      </At>
    </g>
  );
}

/** Draws a Secret as a key on a card. A copy has a dashed edge. */
export const Secret = ({ isCopy }: { isCopy?: boolean }): ComponentChildren => (
  <g data-tone="server">
    <rect
      x="-27"
      y="-36"
      width="54"
      height="36"
      rx="6"
      fill="#fff"
      stroke="var(--pen)"
      stroke-width="1.5"
      stroke-dasharray={isCopy ? '4 3' : undefined}
    />
    <Line d="M-4-18a7.5 7.5 0 1 1 0-.1H19v8M11-18v6" color="var(--pen)" width={4} />
  </g>
);

/** Draws a request's sender: a person for a user, or a tower for a cluster component. */
export function Asker({ question, width }: { question: AccessCheck; width: number }): ComponentChildren {
  const tone = toneOf(question);
  return (
    <g data-tone={tone}>
      {tone === 'kubectl' ? (
        <>
          <path d="M-22 0Q-22-28 0-28T22 0Z" fill="var(--body-front)" />
          <circle cy="-40" r="14" fill="var(--body-top)" stroke="var(--body-front)" stroke-width="2" />
        </>
      ) : (
        <At spot={[0, -12]} scale={0.56}>
          <Tower tone={tone} />
        </At>
      )}
      <Text y={11} tone={tone} width={width} isBold>
        {question.user === 'kubernetes-admin' ? 'you' : shortName(question)}
      </Text>
    </g>
  );
}
