/** Draws authentication (step 5): the request, its credentials, and the resulting username and groups. */
import type { ComponentChildren } from 'preact';
import { eased } from '../../../clock/motion.ts';
import { Document, Envelope } from '../../../shapes/document.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { Box, UpcomingBox } from '../../kit/basic-shapes.tsx';
import { At, pointOnArc, type Spot, Wire } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { NEW_POD } from '../client/machines.tsx';
import { GateRoad } from '../gate/gate-road.tsx';
import { CERTIFICATE, CertificateCard, TOKEN_HEIGHT, TokenCard } from './credentials.tsx';
import type { Facts } from './facts.ts';

const layouts = {
  wide: { gate: [104, 200], scale: 0.86, label: [192, 60], left: 256, top: 52, cardWidth: 276, gap: 40 },
  narrow: { gate: [150, 86], scale: 0.55, label: [290, 34], left: 30, top: 136, cardWidth: 300, gap: 4 },
} as const;

const IDENTITY_HEIGHT = 76;
const GROUPS_MAX = 3;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { gate, scale, label, left, top, cardWidth, gap } = width === WIDE ? layouts.wide : layouts.narrow;
  const { hasPod, token, user } = facts;
  const tokenTop = CERTIFICATE.height + 4;
  const bottom = token === 'none' ? CERTIFICATE.height : tokenTop + TOKEN_HEIGHT;
  const identityTop = tokenTop + TOKEN_HEIGHT + gap;
  const foot: Spot = [gate[0] + 42 * scale, gate[1] + 33 * scale];
  const toCertificate: Spot[] =
    width === WIDE
      ? [foot, [left - 16, foot[1]], [left - 16, top + 22], [left - 3, top + 22]]
      : [foot, [left + cardWidth - 52, foot[1]], [left + cardWidth - 52, top - 3]];
  return (
    <>
      <At spot={gate} scale={scale}>
        <GateRoad
          gate="authentication"
          arrived={eased(progress('Signature'), 0, 0.4)}
          judged={progress('Answer')}
          isRefused={!user}
          isUnchecked={user?.name === 'system:anonymous'}
        >
          {hasPod ? <Document bars={NEW_POD} /> : <Envelope tone="kubectl" />}
        </GateRoad>
      </At>
      <Text x={label[0]} y={label[1]} tone="server" isBold>
        API server
      </Text>
      <Wire
        way={toCertificate}
        tone="server"
        width={3}
        drawn={eased(progress('Signature'), 0.2, 0.6)}
        hasArrow
      />
      <At spot={[left, top]}>
        <CertificateCard
          facts={facts}
          width={cardWidth}
          checked={progress('Signature')}
          isRead={progress('Name') + progress('Answer') > 0}
        />
        {token !== 'none' && (
          <At spot={[0, tokenTop]}>
            <TokenCard facts={facts} width={cardWidth} checked={progress('Token')} />
          </At>
        )}
        {identityTop - bottom > 20 && (
          <Wire
            way={[
              [cardWidth / 2, bottom + 7],
              [cardWidth / 2, identityTop - 6],
            ]}
            tone="server"
            width={3}
            drawn={eased(progress('Name'), 0, 0.4)}
            hasArrow
          />
        )}
        <Identity facts={facts} progress={progress} width={cardWidth} top={identityTop} />
      </At>
    </>
  );
}

/** Draws the username and groups. Values that come from the certificate slide down from it. */
function Identity(props: Omit<DrawingProps<Facts>, 'time' | 'height'> & { top: number }): ComponentChildren {
  const {
    facts: { certificate, user },
    progress,
    width,
    top,
  } = props;
  const known = progress(user ? 'Name' : 'Answer');
  const source = certificate?.verdict === 'valid' ? certificate : undefined;
  const { name = '', groups = [] } = user ?? {};
  const shown = groups.length > GROUPS_MAX ? [...groups.slice(0, GROUPS_MAX - 1), '…'] : groups;
  const pitch = (IDENTITY_HEIGHT - 8) / (shown.length + 1);
  return (
    <>
      <At spot={[width / 2, top + IDENTITY_HEIGHT / 2]}>
        {known > 0 ? (
          <Box
            tone={user ? 'server' : 'bad'}
            width={width}
            height={IDENTITY_HEIGHT}
            fill="var(--card)"
            stroke="var(--solid)"
          />
        ) : (
          <UpcomingBox width={width} height={IDENTITY_HEIGHT} />
        )}
        {known === 0 && <Text>Who sent this?</Text>}
        <At opacity={user ? 0 : known}>
          <Text size={20} tone="bad" isBold>
            401 Unauthorized
          </Text>
        </At>
      </At>
      {user &&
        [name, ...shown].map((text, row) => {
          const isCopied = row === 0 ? !!source : !!source?.organizations.includes(text);
          const share = eased(known, 0.2 * row, 0.4 + 0.2 * row);
          const to: Spot = [row === 0 && text.length > 30 ? 40 : 62, top + 4 + (row + 0.5) * pitch];
          const from: Spot = [38, row === 0 ? CERTIFICATE.nameRow : CERTIFICATE.groupRow];
          return (
            <At key={row} opacity={3 * share}>
              {row < 2 && (
                <Text x={8} y={to[1]} anchor="start">
                  {row === 0 ? 'user' : 'groups'}
                </Text>
              )}
              <At spot={isCopied ? pointOnArc(from, to, share) : to}>
                <Text
                  anchor="start"
                  tone={isCopied ? 'kubectl' : 'server'}
                  width={width - to[0] + 6}
                  isBold={row === 0 && isCopied}
                >
                  {text}
                </Text>
              </At>
            </At>
          );
        })}
    </>
  );
}
