/**
 * Draws kubectl's checks of a TLS certificate: one panel with the expected values, and one with the
 * certificate's. For each check, the expected value slides across.
 */
import type { ComponentChildren } from 'preact';
import { eased, mix, pulse } from '../../../clock/motion.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, PassOrFail, Sheet, Stamp, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Parchment, Seal } from '../client/credentials.tsx';
import { type CertificateCheck, checks, countHostsLike, type Facts } from './facts.ts';
import { stopNames } from './stops.tsx';

const CARD = { width: 160, height: 130 };
/** The distance from the origin, which is between the two panels, to the middle of each. */
const SIDE = 95;
const ROWS = { title: -47, dates: -24, address: 0, signature: 35 };

type Values = Readonly<Record<CertificateCheck, ComponentChildren>>;

interface Props extends Pick<DrawingProps<Facts>, 'facts' | 'progress'> {
  /** The position that the certificate flies in from. */
  readonly sender: Spot;
}

export function Comparison({ facts, progress, sender }: Props): ComponentChildren {
  const { today, until, host, isListed, peer, failed } = facts;
  const arrived = eased(progress('Certificate'), 0.2, 1);
  const known: Values = {
    dates: <Value>{`today ${today}`}</Value>,
    address: <Value>{`wants ${host}`}</Value>,
    signature: <Signer label="your CA" isGenuine />,
  };
  const shown: Values = {
    dates: <Value>{`until ${until}`}</Value>,
    address: <Value>{`lists ${isListed ? host : `${countHostsLike(host)} others`}`}</Value>,
    signature: <Signer label="signer" isGenuine={peer !== 'forger' && failed !== 'signature'} />,
  };
  return (
    <>
      <At spot={[SIDE, 0]} opacity={1 - arrived}>
        <UpcomingBox {...CARD} radius={4} />
        <Text y={ROWS.title} size={15} isBold>
          Who are you?
        </Text>
        <g class="upcoming">
          <rect x={-66} y={ROWS.dates - 4} width={132} height={8} rx={4} />
          <rect x={-66} y={ROWS.address - 4} width={132} height={8} rx={4} />
          <rect x={-42} y={ROWS.signature - 4} width={50} height={8} rx={4} />
          <circle cx={36} cy={ROWS.signature} r={17} />
        </g>
      </At>
      <At spot={[-SIDE, 0]}>
        <At spot={[-CARD.width / 2, -CARD.height / 2]}>
          <Sheet {...CARD} />
        </At>
        <Rows title="kubectl" values={known} />
      </At>
      <At spot={pointOnArc(sender, [SIDE, 0], arrived)} scale={mix(0.15, 1, arrived)} opacity={8 * arrived}>
        <Parchment {...CARD} tone={peer === 'server' ? 'server' : 'bad'} />
        <Rows title="Certificate" values={shown} />
      </At>
      {checks.map((check) => {
        const done = progress(stopNames[check]);
        const slid = eased(done, 0, 0.7);
        return (
          <At key={check} spot={[0, ROWS[check]]}>
            <At spot={[mix(-SIDE, SIDE, slid), 0]} opacity={3 * pulse(slid)}>
              <Box tone="kubectl" width={CARD.width - 6} height={24} />
              {known[check]}
            </At>
            {done < 1 && <circle class="upcoming" r={9} />}
            <PassOrFail isGood={check !== failed} shown={eased(done, 0.6, 0.9)} />
          </At>
        );
      })}
      <At spot={[0, CARD.height / 2 + 24]}>
        <Stamp tone="reader" shown={eased(progress('Skip'), 0, 0.8)}>
          unchecked
        </Stamp>
      </At>
    </>
  );
}

const Rows = ({ title, values }: { title: string; values: Values }): ComponentChildren => (
  <>
    <Text y={ROWS.title} size={15} color="var(--ink)" isBold>
      {title}
    </Text>
    {checks.map((check) => (
      <At key={check} spot={[0, ROWS[check]]}>
        {values[check]}
      </At>
    ))}
  </>
);

const Value = ({ children }: { children: string }): ComponentChildren => (
  <Text color="var(--ink)" width={CARD.width - 14} isCode>
    {children}
  </Text>
);

const Signer = ({ label, isGenuine }: { label: string; isGenuine: boolean }): ComponentChildren => (
  <>
    <Text x={8} anchor="end" color="var(--ink)" isCode>
      {label}
    </Text>
    <At spot={[36, 0]} scale={0.85}>
      <Seal isGenuine={isGenuine} />
    </At>
  </>
);
