/**
 * Draws a write to etcd (step 10): the Pod goes from the API server to the leader, then to the other members.
 */
import type { ComponentChildren } from 'preact';
import { between, eased, mix, pulse } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { Document } from '../../../shapes/document.tsx';
import { Badge } from '../../../shapes/process.tsx';
import { type DrawingProps, HEIGHT, WIDE } from '../../close-up.ts';
import { ErrorBox, PassOrFail, Tag } from '../../kit/basic-shapes.tsx';
import { ApiServer, DISKS_ROOF, Disks, POD_BARS } from '../../kit/components.tsx';
import { At, pointAlong, pointOnArc, type Spot, slot, Wire } from '../../kit/place.tsx';
import { LINE_HEIGHT, Text, widthOf, wrapText } from '../../kit/text.tsx';
import { type EtcdMemberFacts, type Facts, leaderAt } from './facts.ts';
import { savingStopOf } from './stops.tsx';
import { elapsedAt, Tally, WAIT_FRACTION } from './tally.tsx';

const GROUND = 216;
const SERVER: Spot = [44, 72];
/** The fraction of the distance that a copy flies before it falls, if the member doesn't save it. */
const DEAD_END = 0.8;

export function Drawing(props: DrawingProps<Facts>): ComponentChildren {
  const { facts, progress, width } = props;
  const { members, leader, answer } = facts;
  const margin = width === WIDE ? 50 : 6;
  const size = Math.min(1.25, (width - 2 * margin) / members.length / 76);
  const xOf = (index: number): number =>
    slot(index, members.length, margin + (width === WIDE ? 40 : 8), width - margin);
  const roofOf = (index: number): Spot => [xOf(index), GROUND - DISKS_ROOF * size + 6];
  const first = Math.max(
    0,
    members.findIndex(({ name }) => name === leader),
  );
  const from = roofOf(first);
  const door: Spot = [SERVER[0] + 58, SERVER[1] + 14];
  const sent = leader ? eased(progress('Leader'), 0, 0.85) : 0.5 * eased(progress('Stuck'), 0, 0.85);
  const answered = eased(progress('Answer'), WAIT_FRACTION, 1);
  const message = answer?.error ?? 'stored';
  const noteWidth = Math.min(widthOf(message) + 20, width - 94);
  const noteY = answer?.error ? 38 + LINE_HEIGHT * wrapText(message, noteWidth - 16, 9).length : 42;

  return (
    <>
      <Wire way={[SERVER, [from[0], from[1] - 26]]} tone="server" drawn={sent} isDashed />
      <At spot={SERVER} scale={0.68}>
        <ApiServer />
      </At>
      <Text x={SERVER[0] + 38} y={16} anchor="start" tone="server">
        API server
      </Text>
      {members.map((member, index) => (
        <At key={member.name} spot={[xOf(index), GROUND]}>
          <Machine member={member} size={size} {...props} />
        </At>
      ))}
      {leader &&
        members.map(
          (member, index) =>
            index !== first && (
              <FlyingCopy key={member.name} member={member} from={from} to={roofOf(index)} {...props} />
            ),
        )}
      <At spot={pointAlong([door, from], sent)} opacity={1 - 0.7 * progress('Lost')}>
        <Document bars={POD_BARS} />
      </At>
      {answer && (
        <At
          spot={pointOnArc([from[0], from[1] - 60], [SERVER[0] + 42 + noteWidth / 2, noteY], answered)}
          opacity={4 * answered}
        >
          {answer.error ? <ErrorBox width={noteWidth}>{message}</ErrorBox> : <Tag tone="good">{message}</Tag>}
        </At>
      )}
      <At spot={[width / 2, HEIGHT - 36]}>
        <Tally {...props} width={Math.min(width, 420)} />
      </At>
    </>
  );
}

interface MemberProps extends DrawingProps<Facts> {
  readonly member: EtcdMemberFacts;
}

function Machine({ member, size, facts, time, progress }: MemberProps & { size: number }): ComponentChildren {
  const { name, isStopped, backAt } = member;
  const isBack = backAt !== undefined && progress(savingStopOf(member, facts)) > WAIT_FRACTION;
  const later = progress('Later') > 0.5 ? facts.afterward : undefined;
  const isOff = (isStopped && !isBack) || later?.stopped.includes(name);
  const isLeader = time > 0 && name === (later ? later.leader : leaderAt(facts, elapsedAt(facts, time)));
  const state = isOff ? 'down' : isLeader && 'leader';
  return (
    <>
      <At scale={size}>
        <Disks tone={isOff ? 'quiet' : 'server'} />
      </At>
      <At spot={[0, -2]}>
        {isOff && <Badge tone="quiet" mark="asleep" />}
        {isLeader && <path d="M-13 8-16-9-7-2 0-13 7-2 16-9 13 8Z" fill="#fff" />}
      </At>
      <Text y={22 * size + 12} tone={isOff ? undefined : 'server'} width={76 * size}>
        {state && size > 1.1 ? `${name}, ${state}` : name}
      </Text>
    </>
  );
}

/** Animates a copy of the Pod from the leader to another member. It falls if that member doesn't save it. */
function FlyingCopy({
  member,
  from,
  to,
  facts,
  progress,
}: MemberProps & { from: Spot; to: Spot }): ComponentChildren {
  const height = 20 + Math.abs(to[0] - from[0]) / 8;
  const spotAt = (share: number): Spot => pointOnArc(from, to, share, height);
  const isPrompt = savingStopOf(member, facts) === 'Copy' && member.savedAt !== undefined;
  const tried = eased(progress('Copy'), 0, 0.75);
  const arrived = isPrompt
    ? tried
    : member.savedAt === undefined
      ? 0
      : eased(progress('Back'), WAIT_FRACTION + 0.05, 0.9);
  const fallen = between(progress('Copy'), 0.75, 1);
  const reach = isPrompt ? tried : Math.max(DEAD_END * tried, arrived);
  // The API server's wire comes in from the upper left, so a link to the left stays below it.
  const lift = to[0] < from[0] ? 0 : 40;
  const above = (share: number): Spot => [spotAt(share)[0], spotAt(share)[1] - lift];
  const trail = Array.from({ length: 13 }, (_, step) =>
    above((reach * step) / 12)
      .map(Math.round)
      .join(' '),
  );
  return (
    <g data-tone="server">
      {reach > 0 && <Line d={`M${trail.join(' ')}`} color="var(--solid)" width={3} dashes=".1 7" />}
      {!isPrompt && arrived === 0 && (
        <>
          <At
            spot={[spotAt(reach)[0], spotAt(reach)[1] + 30 * fallen]}
            turn={50 * fallen}
            opacity={tried > 0 ? 1 - fallen : 0}
          >
            <Document bars={POD_BARS} isCopy />
          </At>
          <At spot={above(DEAD_END)}>
            <PassOrFail isGood={false} shown={fallen} />
          </At>
        </>
      )}
      <At
        spot={spotAt(arrived)}
        scale={mix(1, 1.1, pulse(arrived))}
        opacity={arrived > 0 ? 1 - 0.7 * progress('Lost') : 0}
      >
        <Document bars={POD_BARS} isCopy={arrived < 1} />
      </At>
    </g>
  );
}
