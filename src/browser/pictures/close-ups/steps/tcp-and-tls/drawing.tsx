/** Step 3's drawing: the connection on top, and below it the certificate next to the CA from your kubeconfig. */
import type { ComponentChildren } from 'preact';
import { during, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Envelope } from '../../../shapes/document.tsx';
import type { DrawingProps } from '../../close-up.ts';
import { ApiServer } from '../../kit/components.tsx';
import { At, type Spot, thrown } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box, PassOrFail, Sheet, Stamp } from '../../kit/things.tsx';
import { Parchment, Seal } from '../client/credentials.tsx';
import { Laptop, NEW_POD, Road, Terminal } from '../client/machines.tsx';
import { checks, type Facts } from './facts.ts';
import { stopNames } from './stops.tsx';

const FLOOR = 116;
const ROAD = 88;
const CARD = { width: 204, height: 150, middle: 222 };
const ROWS = { dates: -24, address: 2, signature: 40 };
const SEAL_X = -58;

type PartProps = Pick<DrawingProps<Facts>, 'facts' | 'progress'>;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { peer, failed, error, status, hasPod } = facts;
  const margin = width > 400 ? 36 : 6;
  const [laptop, server] = [margin + 50, width - margin - 46];
  const other = peer === 'server' ? server : width / 2 + 14;
  const lowered = 96 * (1 - during(progress('Certificate'), 0, 0.4));
  const arrived = during(progress('Certificate'), 0.2, 1);
  const hungUp = failed ? during(progress(stopNames[failed]), 0.7, 1) : 0;
  const [sent, relayed] = [during(progress('Send'), 0, 0.85), during(progress('Relay'), 0, 0.7)];
  const unlocked = peer === 'server' ? 0 : during(progress('Send'), 0.8, 1);
  const card: Spot = [width / 2 + 58, CARD.middle];
  const door = server - 50;
  const cargoX = mix(mix(laptop + 58, peer === 'server' ? door : other - 46, sent), door, relayed);
  const cargo = hasPod ? (
    <Document bars={NEW_POD} />
  ) : (
    <At spot={[0, -14]}>
      <Envelope tone="kubectl" />
    </At>
  );
  return (
    <>
      <At spot={[0, lowered]}>
        <Road y={ROAD} from={laptop} to={mix(other, laptop + 60, hungUp)} />
        {relayed > 0 && <Road y={ROAD} from={other} to={mix(other, server, Math.min(1, 2 * relayed))} />}
        <At spot={[laptop, FLOOR]}>
          <Laptop />
          <Text y={14} tone="kubectl" isBold>
            kubectl
          </Text>
        </At>
        <At spot={[server, FLOOR + 2]}>
          <At spot={[0, -28]} scale={0.88}>
            <ApiServer />
          </At>
          <Text y={12} tone="server" isBold>
            API server
          </Text>
        </At>
        {peer !== 'server' && (
          <At spot={[other, FLOOR]}>
            <Impostor />
            <Text y={14} tone="bad" isBold>
              impostor
            </Text>
            <At spot={[-42, -56]} turn={-10} scale={during(progress('Send'), 0.8, 1)}>
              {hasPod ? <Document bars={NEW_POD} isCopy /> : <Envelope tone="kubectl" />}
            </At>
          </At>
        )}
        <At spot={[cargoX, ROAD + 22]} scale={0.85}>
          {cargo}
          <At spot={[15, -6]} scale={during(progress('Send'), 0, 0.2) - unlocked}>
            <Lock />
          </At>
        </At>
        {status !== undefined && peer !== 'server' && (
          <At spot={[server, 34]}>
            <Stamp tone={status < 400 ? 'good' : 'bad'} shown={during(progress('Relay'), 0.7, 1)}>
              {status === 201 ? 'created' : status < 400 ? 'accepted' : 'refused'}
            </Stamp>
          </At>
        )}
      </At>
      <At spot={[card[0] - 226, CARD.middle - 30]} opacity={arrived}>
        <Sheet width={100} height={104} />
        <Text x={48} y={18} color="var(--ink)" isBold>
          kubeconfig
        </Text>
        <Text x={48} y={36}>
          CA
        </Text>
        <At spot={[48, 30 + ROWS.signature]}>
          <Seal isGenuine />
        </At>
      </At>
      <At
        spot={thrown([other, ROAD + lowered], card, arrived)}
        scale={mix(0.15, 1, arrived)}
        opacity={8 * arrived}
      >
        <Certificate facts={facts} progress={progress} />
      </At>
      {error && (
        <At spot={[margin, 304]} opacity={hungUp}>
          <Terminal width={width - 2 * margin} height={30} />
          <Text x={width / 2 - margin} y={15} color="#ffb4ab" width={width - 2 * margin - 8}>
            {error}
          </Text>
        </At>
      )}
    </>
  );
}

/** Each check marks its line. For the last one, a copy of the CA's seal slides over the certificate's. */
function Certificate({ facts: { host, peer, failed }, progress }: PartProps): ComponentChildren {
  const isGenuine = peer !== 'forger' && failed !== 'signature';
  const compared = during(progress(stopNames.signature), 0, 0.7);
  const questions = { dates: 'still valid?', address: `for ${host}?`, signature: 'same CA?' };
  return (
    <>
      <Parchment width={CARD.width} height={CARD.height} tone={peer === 'server' ? 'server' : 'bad'} />
      <Text y={-52} size={15} color="var(--ink)" isBold>
        Certificate
      </Text>
      <At spot={[SEAL_X, ROWS.signature]}>
        <Seal isGenuine={isGenuine} />
      </At>
      <At spot={[mix(-178, SEAL_X, pulse(compared)), ROWS.signature]} opacity={8 * pulse(compared)}>
        <At opacity={0.8}>
          <Seal isGenuine />
        </At>
      </At>
      <At spot={[-115, ROWS.signature]} opacity={during(progress(stopNames.signature), 0.6, 0.8)}>
        <Text size={24} tone={isGenuine ? 'good' : 'bad'} isBold>
          {isGenuine ? '=' : '≠'}
        </Text>
      </At>
      {checks.map((check) => (
        <At key={check} spot={[74, ROWS[check]]}>
          <At opacity={1 - during(progress('Skip'), 0, 0.5)}>
            <Text x={-18} anchor="end" color="var(--ink)" width={146}>
              {questions[check]}
            </Text>
            <Box tone="quiet" width={20} height={20} fill="none" stroke="var(--solid)" isDashed />
          </At>
          <PassOrFail
            isGood={check !== failed}
            shown={during(progress(stopNames[check]), check === 'signature' ? 0.55 : 0.1, 0.8)}
          />
        </At>
      ))}
      <At spot={[10, -8]}>
        <Stamp tone="reader" shown={during(progress('Skip'), 0, 0.8)}>
          unchecked
        </Stamp>
      </At>
    </>
  );
}

const Lock = (): ComponentChildren => (
  <g data-tone="kubectl">
    <Line d="M-6-4v-5a6 6 0 0 1 12 0v5" color="var(--accent)" width={3.5} />
    <rect x="-11" y="-5" width="22" height="17" rx="3" fill="var(--accent)" />
    <Line d="M0 1v5" color="var(--card)" width={3} />
  </g>
);

/** A masked figure with a hat. It stands on the origin. */
const Impostor = (): ComponentChildren => (
  <g data-tone="bad">
    <path d="M-28 0Q-28-40 0-40T28 0Z" fill="var(--body-left)" />
    <circle cy="-52" r="19" fill="var(--body-top)" />
    <path d="M-19-60H19v7q-9 9-19 1-10 8-19-1Z" fill="var(--deep)" />
    <Line d="M-12-55h4M8-55h4" color="#fff" width={3.5} />
    <path d="M-16-66l4-20 12 4 12-4 4 20Z" fill="var(--body-left)" />
    <Line d="M-27-65H27" color="var(--body-left)" width={5} />
  </g>
);
