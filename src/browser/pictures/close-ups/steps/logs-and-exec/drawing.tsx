/**
 * Step 29's drawing: each command travels from kubectl as far as it gets. The lines of its route (wires) and
 * its output stay visible afterward.
 */
import type { ComponentChildren } from 'preact';
import { between, clamp, ease } from '../../../clock/motion.ts';
import { Document, Envelope, Slip } from '../../../shapes/document.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, ErrorBox, errorBoxHeight, PassOrFail, Tag } from '../../kit/basic-shapes.tsx';
import { ApiServer, Disks, POD_BARS } from '../../kit/components.tsx';
import { At, pointAlong, type Spot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { Missing } from '../node/scenery.tsx';
import { buildBeats, isLeadIn, logGrowthOf } from './beats.ts';
import type { CommandFailure, Facts } from './facts.ts';
import { computeLayout, type LogsAndExecLayout, NODE_TOP, type WireSegment } from './layout.ts';
import { computeMove, type RequestMove } from './moves.ts';
import { Container, LogFile, Machine, shortenLogLine } from './node.tsx';
import type { Situation } from './situation.ts';

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const layout = computeLayout(width);
  const moves = buildBeats(facts)
    .map((beat, index, beats) => computeMove(beat, beats[index - 1], progress(beat.name)))
    .filter(({ out }) => out > 0);
  const later = progress('Later') > 0.5 ? facts.later : undefined;
  const now = later ? undefined : moves.at(-1);
  const situation = (later ?? now)?.situation ?? facts.start;
  const parts = { layout, situation };
  // Hide the routes of commands that involved another container instance than the one that's drawn.
  const visibleMoves = moves.filter(
    (move) => now && (move.name === 'Get' || move.trip === now.trip || move.situation.id === situation.id),
  );
  const [exec, write] = ['Exec', 'Write'].map((wanted) => visibleMoves.find(({ name }) => name === wanted));
  const arrived = visibleMoves.findLast((move) => move.out === 1 && move.situation.id === situation.id);
  const log = arrived?.log;
  const hasCalled = moves.some(({ segments }) => segments.includes('call'));
  // The file's path would answer “Where's the log?”, so it waits until a command gets to the node.
  const hasPath = moves.some(({ name, trip }) => name !== 'Get' && trip.failure !== 'timed out');
  const isNew = write !== undefined && logGrowthOf(write.trip) > 0 && log?.lines === write.log?.lines;
  return (
    <>
      <Machine
        {...parts}
        awake={between(progress('Call'), 0.7, 1)}
        turns={progress('File') + progress('Exec') + progress('Write')}
      />
      <ControlPlane {...parts} />
      {situation.nodeName && (
        <>
          <Container
            {...parts}
            guest={exec?.trip.program}
            started={between(progress('Exec'), 0.4, 0.55)}
            hasEnded={now?.trip !== exec?.trip && exec?.trip.exitCode !== undefined}
          />
          <LogFile {...parts} log={log} isNew={isNew} hasPath={hasPath} />
          {hasCalled && <Port {...parts} />}
        </>
      )}
      {visibleMoves.map((move) => (
        <Trail
          key={move.name}
          layout={layout}
          move={move}
          isOver={move.name === 'File' ? move !== now : move.trip !== now?.trip}
        />
      ))}
      <At
        spot={[layout.containerd - 26, 191]}
        opacity={exec?.segments.includes('exec') ? between(exec.out, 0.7, 1) : 0}
      >
        <Text anchor="end" tone="runtime" isBold>
          runc
        </Text>
      </At>
      <Terminal facts={facts} layout={layout} moves={moves} now={now} />
      {now && <Traveler layout={layout} move={now} />}
    </>
  );
}

interface SceneryProps {
  readonly layout: LogsAndExecLayout;
  readonly situation: Situation;
}

function ControlPlane({
  layout: { server, etcd },
  situation: { pod, hasServer, hasEtcd },
}: SceneryProps): ComponentChildren {
  return (
    <>
      <At spot={[server, 84]} scale={0.64}>
        <ApiServer isStopped={!hasServer} />
      </At>
      <Text x={server} y={12} tone={hasServer ? 'server' : 'quiet'}>
        API server
      </Text>
      <At spot={[etcd, 80]} scale={0.6}>
        <Disks tone={hasEtcd ? 'server' : 'quiet'} />
      </At>
      <Text x={etcd} y={102} tone={hasEtcd ? 'server' : 'quiet'}>
        etcd
      </Text>
      {!hasEtcd && (
        <Text x={etcd} y={118} tone="bad" isBold>
          down
        </Text>
      )}
      <At spot={[etcd, 56]} scale={0.62}>
        {pod === 'gone' || pod === 'none' ? <Missing d="M-19-52H19V0H-19Z" /> : <Document bars={POD_BARS} />}
      </At>
      <Text x={etcd} y={12} tone="server">
        {pod === 'gone' || pod === 'none' ? 'no Pod' : 'Pod'}
      </Text>
    </>
  );
}

/** Draws the kubelet's port, 10250, and an arrow for the kubelet's own calls to the API server. */
function Port({
  layout: { server },
  situation: { hasKubelet, hasServer, node },
}: SceneryProps): ComponentChildren {
  return (
    <>
      <At opacity={hasKubelet && hasServer && node === 'up' ? 1 : 0}>
        <Wire
          way={[
            [server + 18, 200],
            [server + 18, 104],
          ]}
          tone="kubelet"
          hasArrow
        />
        <Text x={server + 26} y={142} anchor="start" tone="kubelet" width={64} lines={2}>
          kubelet’s calls
        </Text>
      </At>
      <At spot={[server - 34, NODE_TOP]}>
        <Tag tone={hasKubelet ? 'kubelet' : 'quiet'}>port 10250</Tag>
      </At>
    </>
  );
}

/** Each wire has the color of the program at its start. */
const tones: Readonly<Record<WireSegment, Tone>> = {
  request: 'kubectl',
  store: 'server',
  call: 'server',
  port: 'server',
  runtime: 'kubelet',
  exec: 'runtime',
  output: 'good',
  write: 'runtime',
  read: 'kubelet',
};

interface MoveProps {
  readonly layout: LogsAndExecLayout;
  readonly move: RequestMove;
}

function Trail({
  layout,
  move: { segments, out },
  isOver,
}: MoveProps & { isOver: boolean }): ComponentChildren {
  return segments.map((segment, index) => (
    <Wire
      key={segment}
      way={layout.segments[segment]}
      tone={tones[segment]}
      drawn={clamp(ease(out) * segments.length - index)}
      width={segment === 'call' || segment === 'port' ? 5 : 2.5}
      isPale={isOver}
      hasArrow={segment !== 'port'}
    />
  ));
}

const ERROR_TOP = 104;

function Traveler({ layout, move }: MoveProps): ComponentChildren {
  const {
    name,
    segments,
    responseSegments,
    out,
    back,
    hasFailed,
    trip: { error },
  } = move;
  const wayOf = (list: readonly WireSegment[]): Spot[] => list.flatMap((segment) => layout.segments[segment]);
  // The request spends the same time on each wire, to stay in sync with the wires that `Trail` draws.
  const done = ease(out) * segments.length;
  const index = Math.min(Math.floor(done), segments.length - 1);
  const lead = wayOf(segments.slice(0, index)).slice(-1);
  const last = wayOf(segments.slice(index, index + 1));
  const spot = pointAlong([...lead, ...last], done - index);
  const beside = layout.server - 52;
  const room = errorBoxHeight(error ?? '', beside) <= 76 ? beside : layout.width - 8;
  return (
    <>
      <At spot={spot} opacity={segments.length > 0 && (out < 1 || name === 'Call') ? 1 : 0}>
        <At spot={[0, 9]} scale={0.75}>
          {name === 'File' || name === 'Write' ? <Slip tone="good" /> : <Envelope tone="kubectl" />}
        </At>
      </At>
      <At
        spot={pointAlong(wayOf(responseSegments), 1 - ease(back))}
        opacity={responseSegments.length > 0 && back > 0 && back < 1 ? 1 : 0}
      >
        <At spot={[0, 9]} scale={0.7}>
          <Slip tone={name === 'Get' ? 'server' : name === 'Logs' ? 'good' : 'kubectl'} />
        </At>
      </At>
      {hasFailed && segments.length > 0 && (
        <At spot={pointAlong(last, 0.7)}>
          <PassOrFail isGood={false} shown={back} />
        </At>
      )}
      {hasFailed && error && (
        <At spot={[4 + room / 2, ERROR_TOP + errorBoxHeight(error, room)]} opacity={back}>
          <ErrorBox width={room}>{error}</ErrorBox>
        </At>
      )}
    </>
  );
}

const failureLabels: Readonly<Partial<Record<CommandFailure, string>>> = {
  'no etcd': 'no etcd',
  'not found': 'not found',
  'no node': 'no node',
  'timed out': 'timed out',
  refused: 'refused',
  'no runtime': 'no containerd',
  'no file': 'no file',
  broken: 'connection lost',
};

/** Shortens a line of nginx's access log to its request and client, as in `"HEAD / …"curl/8.14.1"`. */
const shortenAccessLogLine = (line: string): string =>
  line.replace(/ HTTP\/[\d.]+" 200 \d+ "-" ("[^"]+").*/, ' …$1');

/** Draws kubectl's box, with a row for each command and its result. */
function Terminal({
  facts: { trips },
  layout: { terminal },
  moves,
  now,
}: {
  facts: Facts;
  layout: LogsAndExecLayout;
  moves: readonly RequestMove[];
  now: RequestMove | undefined;
}): ComponentChildren {
  return (
    <>
      <At spot={[terminal / 2 + 2, 50]}>
        <Box tone="kubectl" width={terminal - 4} height={96} stroke="var(--mid)" />
      </At>
      <Text x={14} y={16} anchor="start" tone="kubectl" isBold>
        kubectl
      </Text>
      {trips.map((trip, row) => {
        const { verb, failure, printed, exitCode } = trip;
        const tripMoves = moves.filter((move) => move.trip === trip && !isLeadIn(move));
        const x = 24 + widthOf(verb.padEnd(4), { isCode: true });
        const resultText = failure
          ? (failureLabels[failure] ?? 'failed')
          : shortenAccessLogLine(shortenLogLine(printed)) || 'no output';
        return (
          <At key={verb} spot={[0, 39 + 22 * row]}>
            <At spot={[terminal / 2 + 2, 0]} opacity={now?.trip === trip && tripMoves.length > 0 ? 1 : 0}>
              <Box width={terminal - 12} height={21} radius={6} fill="var(--card)" />
            </At>
            <Text
              x={14}
              anchor="start"
              tone={tripMoves.length > 0 ? 'kubectl' : undefined}
              isBold={tripMoves.length > 0}
              isCode
            >
              {verb}
            </Text>
            {tripMoves.some(({ back }) => back === 1) && (
              <Text
                x={x}
                anchor="start"
                width={terminal - x - 6}
                tone={failure || exitCode ? 'bad' : undefined}
                color={failure || exitCode ? undefined : 'var(--ink)'}
                isCode={!failure && printed !== ''}
                isBold={failure !== undefined}
              >
                {resultText}
              </Text>
            )}
          </At>
        );
      })}
    </>
  );
}
