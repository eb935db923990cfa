/** Step 5's drawing: the credentials on top, the API server's gate that checks them, and the badge that it prints. */
import type { ComponentChildren } from 'preact';
import { eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { type DrawingProps, WIDE } from '../../close-up.ts';
import { ApiServer } from '../../kit/components.tsx';
import { At, type Spot, thrown, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Box, PassOrFail, Tag } from '../../kit/things.tsx';
import { Seal } from '../client/credentials.tsx';
import { CertificateCard, ROWS, Ticket } from './credentials.tsx';
import type { Facts } from './facts.ts';

/** Where things end up. `x` counts from the middle of the drawing. */
const CARDS_TOP = 6;
const MACHINE = { top: 88, height: 104, width: 348 };
const WINDOWS = CARDS_TOP + ROWS.seal - MACHINE.top;
const BADGE = { top: 196, height: 136, width: 272, x: -38 };
const [CERTIFICATE_X, TICKET_X] = [-52, 118];
const GROUPS_MAX = 3;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { certificate, token, user } = facts;
  const inserted = eased(progress('Signature'), 0, 0.45);
  const printed = eased(progress(user ? 'Groups' : 'Name'), 0, 0.4);
  // Everything moves up to make room for the badge.
  const lowered = 60 * (1 - printed);
  const cardsTop = CARDS_TOP + lowered * inserted;
  const machineTop = mix(170, MACHINE.top + lowered, inserted);
  return (
    <At spot={[width / 2, 0]}>
      <Server isWide={width === WIDE} gate={machineTop + MACHINE.height / 2} />
      <At spot={[BADGE.x, mix(BADGE.top - 104, BADGE.top, printed) + lowered]} opacity={3 * printed}>
        <Badge isRefusal={!user} />
      </At>
      <At spot={[0, machineTop]}>
        <Back />
      </At>
      <At spot={[CERTIFICATE_X, cardsTop]}>
        <CertificateCard certificate={certificate} />
      </At>
      <At spot={[TICKET_X, cardsTop]}>
        <Ticket token={token} checked={eased(progress('Token'), 0, 0.6)} />
      </At>
      <At spot={[0, machineTop]}>
        <Front />
        <Checks facts={facts} progress={progress} />
      </At>
      <Identity facts={facts} progress={progress} />
    </At>
  );
}

type PartProps = Pick<DrawingProps<Facts>, 'facts' | 'progress'>;

/** The tower that the gate belongs to. `gate` is how far down the gate's middle is. */
function Server({ isWide, gate }: { isWide: boolean; gate: number }): ComponentChildren {
  const [x, scale] = isWide ? [222, 0.8] : [140, 0.34];
  return (
    <>
      <Wire
        way={[[138, gate], ...(isWide ? [[x, gate] as const] : []), [x, 300]]}
        tone="server"
        width={6}
        isPale
      />
      <At spot={[x, 319 - 32 * scale]} scale={scale}>
        <ApiServer />
      </At>
      <Text x={x} y={329} tone="server" isBold>
        API server
      </Text>
    </>
  );
}

/** The machine's lid with its two slots, and its dark inside. */
const Back = (): ComponentChildren => (
  <g data-tone="server">
    <path d="M-174 8-166-12H166L174 8Z" fill="var(--body-top)" />
    <Line d="M-163-3H59M75-3h86" color="var(--deep)" width={5} />
    <rect x="-164" y="4" width="328" height="70" fill="var(--deep)" />
  </g>
);

const windowAt = (left: number, width: number): string =>
  `M${left + 26} ${WINDOWS - 26}h${width - 52}a26 26 0 0 1 0 52h${52 - width}a26 26 0 0 1 0-52Z`;

const windowNames = [
  ['certificate', -94],
  ['CA', 8],
  ['token', TICKET_X],
] as const;

/** The seals show through two windows. */
const Front = (): ComponentChildren => (
  <g data-tone="server">
    <path
      d={`M-174 0H174V92q0 12-12 12H-162q-12 0-12-12Z${windowAt(-150, 112)}${windowAt(TICKET_X - 26, 52)}`}
      fill="var(--pen)"
      fill-rule="evenodd"
    />
    <path d="M-174 76H174V92q0 12-12 12H-162q-12 0-12-12Z" fill="var(--deep)" />
    {windowNames.map(([name, x]) => (
      <Text key={name} x={x} y={90} color="#fff" isBold>
        {name}
      </Text>
    ))}
    <circle cx="8" cy={WINDOWS} r="26" fill="#fff" />
    <At spot={[8, WINDOWS]}>
      <Seal isGenuine />
    </At>
  </g>
);

/** A copy of the CA's seal slides over the certificate's, and back. Then the token gets its turn, or a shutter. */
function Checks({ facts: { certificate, token }, progress }: PartProps): ComponentChildren {
  const compared = certificate ? eased(progress('Signature'), 0.45, 0.9) : 0;
  const isGenuine = certificate?.verdict !== 'unknown authority';
  const shut = token === 'not checked' ? eased(progress('Token'), 0, 0.8) : 0;
  const judged = eased(progress('Signature'), 0.8, 1);
  return (
    <g data-tone="server">
      <At spot={[mix(8, CERTIFICATE_X - 14, pulse(compared)), WINDOWS]} opacity={0.8}>
        <Seal isGenuine />
      </At>
      {certificate && (
        <>
          <At spot={[-28, WINDOWS]} opacity={judged}>
            <Text color="#fff" size={22} isBold>
              {isGenuine ? '=' : '≠'}
            </Text>
          </At>
          <At spot={[certificate.verdict === 'expired' ? -146 : -46, WINDOWS + 26]}>
            <PassOrFail isGood={certificate.verdict === 'valid'} shown={judged} />
          </At>
        </>
      )}
      <At spot={[TICKET_X, WINDOWS]} scale={shut}>
        <circle r="27" fill="var(--deep)" />
        <Line d="M-17-12h34M-21 0h42M-17 12h34" color="var(--pen)" width={3} />
      </At>
      {(token === 'valid' || token === 'invalid') && (
        <At spot={[TICKET_X + 22, WINDOWS + 26]}>
          <PassOrFail isGood={token === 'valid'} shown={eased(progress('Token'), 0.6, 1)} />
        </At>
      )}
    </g>
  );
}

const Badge = ({ isRefusal }: { isRefusal: boolean }): ComponentChildren => (
  <g data-tone={isRefusal ? 'bad' : 'good'}>
    <At spot={[0, BADGE.height / 2]}>
      <Box width={BADGE.width} height={BADGE.height} radius={14} fill="var(--pen)" />
    </At>
    <At spot={[0, BADGE.height / 2 + 10]}>
      <Box width={BADGE.width - 8} height={BADGE.height - 28} fill="var(--card)" />
    </At>
    <Text y={13} color="#fff" isBold>
      {isRefusal ? 'Sorry' : 'Hello'}
    </Text>
    {isRefusal && (
      <Text y={76} size={26} tone="bad" isBold>
        401 Unauthorized
      </Text>
    )}
  </g>
);

/** The name and the groups fly to the badge from where the API server found them. */
function Identity({ facts: { certificate, token, user }, progress }: PartProps): ComponentChildren {
  if (!user) return null;
  const isByCertificate = certificate?.verdict === 'valid';
  const machine: Spot = [0, MACHINE.top + 90];
  const ticket: Spot = [TICKET_X - 70, CARDS_TOP + ROWS.name];
  const onCard = (row: number): Spot => [CERTIFICATE_X, CARDS_TOP + row];
  const source = isByCertificate ? onCard(ROWS.name) : token === 'valid' ? ticket : machine;
  const named = eased(progress('Name'), 0, 1);
  const { groups } = user;
  const shown = groups.length > GROUPS_MAX ? [...groups.slice(0, 1), '…', ...groups.slice(-1)] : groups;
  const pitch = shown.length < GROUPS_MAX ? 28 : 24;
  const nameSize = user.name.length > 22 ? 14 : shown.length < GROUPS_MAX ? 24 : 18;
  const size = mix(14, nameSize, named);
  const nameSpot = thrown(source, [BADGE.x, BADGE.top + (shown.length < GROUPS_MAX ? 47 : 40)], named);
  return (
    <>
      <At spot={nameSpot} opacity={Math.min(1, 6 * named)}>
        <Box
          width={Math.min(BADGE.width - 12, widthOf(user.name, { size }) + 28)}
          height={28}
          fill="var(--card)"
        />
        <Text tone={source === machine ? 'server' : 'kubectl'} size={size} width={BADGE.width - 14} isBold>
          {user.name}
        </Text>
      </At>
      {shown.map((group, row) => {
        const isSent = isByCertificate && certificate.organizations.includes(group);
        const flown = isSent ? eased(progress('Groups'), 0.35, 0.75) : eased(progress('Groups'), 0.65, 1);
        const y = BADGE.top + BADGE.height - 18 - (shown.length - 1 - row) * pitch - (pitch - 24);
        return (
          <At
            key={row}
            spot={thrown(isSent ? onCard(ROWS.groups) : machine, [BADGE.x, y], flown)}
            opacity={6 * flown}
          >
            <Tag tone={isSent ? 'kubectl' : 'server'} width={BADGE.width - 16}>
              {group}
            </Tag>
          </At>
        );
      })}
    </>
  );
}
