/** Draws a request's certificate and token. Each has its top left corner at the origin. */
import type { ComponentChildren } from 'preact';
import { eased, pulse } from '../../../clock/motion.ts';
import { Box, PassOrFail, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Parchment, Seal } from '../client/credentials.tsx';
import type { Facts } from './facts.ts';

export const CERTIFICATE = { height: 88, nameRow: 44, groupRow: 65 };
export const TOKEN_HEIGHT = 28;

const verdicts = { valid: 'cluster’s CA', 'unknown authority': 'other signer', expired: 'expired' };

interface Props {
  readonly facts: Facts;
  readonly width: number;
  /** The progress of the API server's check, from 0 to 1. */
  readonly checked: number;
}

/** Draws a certificate. Its name and groups are outlines until the API server has read them (`isRead`). */
export function CertificateCard({
  facts: { certificate },
  width,
  checked,
  isRead,
}: Props & { isRead: boolean }): ComponentChildren {
  const { height, nameRow, groupRow } = CERTIFICATE;
  if (!certificate)
    return (
      <At spot={[width / 2, height / 2]}>
        <Box
          tone="quiet"
          width={width}
          height={height}
          radius={4}
          fill="none"
          stroke="var(--solid)"
          isDashed
        />
        <Text>no certificate sent</Text>
      </At>
    );
  const { commonName, organizations, verdict } = certificate;
  const judged = eased(checked, 0.7, 1);
  return (
    <>
      <At spot={[width / 2, height / 2]}>
        <Parchment width={width} height={height} tone="kubectl" />
      </At>
      <Text x={16} y={22} anchor="start" size={15} color="var(--ink)" isBold>
        Your certificate
      </Text>
      {!isRead &&
        [nameRow, groupRow].map((y) => (
          <At key={y} spot={[86, y]}>
            <UpcomingBox width={140} height={8} radius={4} />
          </At>
        ))}
      <At opacity={Number(isRead)}>
        <Text
          x={16}
          y={nameRow}
          anchor="start"
          tone="kubectl"
          width={width - 90}
          isCode
        >{`CN=${commonName}`}</Text>
        <Text x={16} y={groupRow} anchor="start" tone="kubectl" width={width - 112} isCode>
          {organizations.map((name) => `O=${name}`).join(', ')}
        </Text>
      </At>
      <At spot={[width - 52, 35]} scale={0.9 + 0.3 * pulse(eased(checked, 0.4, 0.9))}>
        <Seal isGenuine={verdict !== 'unknown authority'} />
        <At spot={[26, -10]}>
          <PassOrFail isGood={verdict === 'valid'} shown={judged} />
        </At>
      </At>
      <At spot={[width - 52, 68]} opacity={judged}>
        <Text tone={verdict === 'valid' ? 'good' : 'bad'}>{verdicts[verdict]}</Text>
      </At>
    </>
  );
}

/** Draws a token. It only shows the verdict, because the trace doesn't record a token's contents. */
export const TokenCard = ({ facts: { token }, width, checked }: Props): ComponentChildren => (
  <At spot={[width / 2, TOKEN_HEIGHT / 2]}>
    <Box
      tone="kubectl"
      width={width}
      height={TOKEN_HEIGHT}
      radius={4}
      fill="var(--card)"
      stroke="var(--solid)"
    />
    <Text x={16 - width / 2} anchor="start" size={15} color="var(--ink)" isBold>
      Your token
    </Text>
    <At spot={[width / 2 - 28, 0]} opacity={checked}>
      <Text x={-18} anchor="end">
        {token}
      </Text>
      {token !== 'not checked' && <PassOrFail isGood={token === 'valid'} shown={checked} />}
    </At>
  </At>
);
