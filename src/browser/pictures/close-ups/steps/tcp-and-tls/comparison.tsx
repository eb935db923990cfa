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
  const isReached = (check: CertificateCheck): boolean => progress(stopNames[check]) + progress('Skip') > 0;
  return (
    <>
      <At spot={[SIDE, 0]} opacity={1 - arrived}>
        <UpcomingBox {...CARD} radius={4} />
        <Rows title="Who are you?" values={shown} isReached={() => false} />
      </At>
      <At spot={[-SIDE, 0]}>
        <At spot={[-CARD.width / 2, -CARD.height / 2]}>
          <Sheet {...CARD} />
        </At>
        <Rows title="kubectl" values={known} isReached={isReached} />
      </At>
      <At spot={pointOnArc(sender, [SIDE, 0], arrived)} scale={mix(0.15, 1, arrived)} opacity={8 * arrived}>
        <Parchment {...CARD} tone={peer === 'server' ? 'server' : 'bad'} />
        <Rows title="Certificate" values={shown} isReached={isReached} />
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

interface RowsProps {
  readonly title: string;
  readonly values: Values;
  /** Whether kubectl has come to a check. Until then, its row is an outline. */
  isReached(check: CertificateCheck): boolean;
}

const Rows = ({ title, values, isReached }: RowsProps): ComponentChildren => (
  <>
    <Text y={ROWS.title} size={15} color="var(--ink)" isBold>
      {title}
    </Text>
    {checks.map((check) => (
      <At key={check} spot={[0, ROWS[check]]}>
        {isReached(check) ? values[check] : <UpcomingBox width={132} height={8} radius={4} />}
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
