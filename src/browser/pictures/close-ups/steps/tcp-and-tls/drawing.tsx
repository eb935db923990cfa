/** Step 3's drawing: kubectl's connection to the API server, above its checks of the TLS certificate. */
import type { ComponentChildren } from 'preact';
import { eased, mix } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document, Envelope } from '../../../shapes/document.tsx';
import type { DrawingProps } from '../../close-up.ts';
import { Box, ErrorBox, Stamp } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Laptop, NEW_POD, Road } from '../client/machines.tsx';
import { Comparison } from './comparison.tsx';
import type { Facts } from './facts.ts';
import { stopNames } from './stops.tsx';

const FLOOR = 116;
const ROAD = 88;
const CARDS = 210;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { peer, failed, deadEnd, error, status, hasPod } = facts;
  const margin = width > 400 ? 36 : 6;
  const [laptop, server] = [margin + 50, width - margin - 46];
  const other = peer === 'server' ? server : width / 2 + 14;
  const isPlain = deadEnd === 'plain HTTP';
  const hungUp = eased(progress(failed ? stopNames[failed] : 'Error'), 0.7, 1);
  const roadEnd = isPlain ? server : mix(deadEnd ? width / 2 : other, laptop + 60, hungUp);
  const sent = eased(progress(isPlain ? 'Error' : 'Send'), 0, 0.85);
  const relayed = eased(progress('Relay'), 0, 0.7);
  const unlocked = peer === 'server' ? 0 : eased(progress('Send'), 0.8, 1);
  const door = server - 50;
  const isUnknown = peer === 'server' && !deadEnd && progress('Send') + hungUp === 0;
  // If there's no impostor, draw the encrypted connection but don't move the Pod. Step 4 shows it being sent.
  const isPrivate = peer === 'server' && !isPlain;
  const tube = isPrivate ? (server - laptop) * sent : 0;
  const cargoEnd = peer === 'server' ? door : other - 46;
  const cargoX = mix(mix(laptop + 58, cargoEnd, isPrivate ? 0 : sent), door, relayed);
  const cargo = hasPod ? (
    <Document bars={NEW_POD} />
  ) : (
    <At spot={[0, -14]}>
      <Envelope tone="kubectl" />
    </At>
  );
  return (
    <>
      <Road y={ROAD} from={laptop} to={roadEnd} />
      {tube > 0 && (
        <At spot={[laptop + tube / 2, ROAD]}>
          <Box tone="kubectl" width={tube} height={36} fill="none" stroke="var(--accent)" />
          <At spot={[10, -30]} opacity={eased(sent, 0.8, 1)}>
            <Text tone="kubectl" isBold>
              encrypted
            </Text>
          </At>
        </At>
      )}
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
          {isUnknown ? 'unknown' : 'API server'}
        </Text>
      </At>
      {peer !== 'server' && (
        <At spot={[other, FLOOR]}>
          <Impostor />
          <Text y={14} tone="bad" isBold>
            impostor
          </Text>
          <At spot={[-42, -56]} turn={-10} scale={eased(progress('Send'), 0.8, 1)}>
            {hasPod ? <Document bars={NEW_POD} isCopy /> : <Envelope tone="kubectl" />}
          </At>
        </At>
      )}
      <At spot={[cargoX, ROAD + 22]} scale={0.85}>
        {cargo}
        <At spot={[15, -6]} scale={eased(progress('Send'), 0, 0.2) - unlocked}>
          <Lock />
        </At>
      </At>
      {status !== undefined && peer !== 'server' && (
        <At spot={[server, 34]}>
          <Stamp tone={status < 400 ? 'good' : 'bad'} shown={eased(progress('Relay'), 0.7, 1)}>
            {status === 201 ? 'created' : status < 400 ? 'accepted' : 'refused'}
          </Stamp>
        </At>
      )}
      {deadEnd && (
        <At spot={[width / 2, 40]}>
          <Stamp tone="bad" shown={hungUp}>
            {deadEnd}
          </Stamp>
        </At>
      )}
      <At spot={[width / 2, CARDS]}>
        <Comparison facts={facts} progress={progress} sender={[other - width / 2, ROAD - CARDS]} />
      </At>
      {error && (
        <At spot={[width / 2, 338]} opacity={hungUp}>
          <ErrorBox width={width - 12}>{error}</ErrorBox>
        </At>
      )}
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

/** A masked figure with a hat. The origin is the middle of its bottom edge. */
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
