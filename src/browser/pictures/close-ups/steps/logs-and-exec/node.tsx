/** The node in step 29's drawing: the kubelet, containerd, the container's processes in their namespaces, and the log file. */
import type { ComponentChildren } from 'preact';
import { pop } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import { HEIGHT } from '../../close-up.ts';
import { Box, Sheet, Tag, Tower } from '../../kit/basic-shapes.tsx';
import { Ball, TRAY_FLOOR, Tray } from '../../kit/linux.tsx';
import { At } from '../../kit/place.tsx';
import { Text, truncateToWidth } from '../../kit/text.tsx';
import { ballOutline, Containerd, Missing } from '../node/scenery.tsx';
import { formatLineCount } from './beats.ts';
import type { LogFileSummary } from './facts.ts';
import { GROUND, type LogsAndExecLayout, NODE_TOP, RADIUS, SHEET_TOP } from './layout.ts';
import type { Situation } from './situation.ts';

interface Props {
  readonly layout: LogsAndExecLayout;
  readonly situation: Situation;
}

export function Machine({
  layout,
  situation,
  awake,
  turns,
}: Props & { awake: number; turns: number }): ComponentChildren {
  const { width, kubelet, containerd } = layout;
  const { nodeName, node, hasKubelet, hasRuntime } = situation;
  const tone = nodeName && node !== 'off' ? 'kubelet' : 'quiet';
  const box = (
    <At spot={[width / 2, (NODE_TOP + HEIGHT - 1) / 2]}>
      <Box
        tone={tone}
        width={width - 8}
        height={HEIGHT - 1 - NODE_TOP}
        fill="var(--wash)"
        stroke={node === 'up' ? 'var(--solid)' : 'var(--bad)'}
        isDashed={!nodeName}
      />
      {!nodeName && <Text>no node</Text>}
    </At>
  );
  if (!nodeName) return box;
  return (
    <>
      {box}
      <Text x={width - 12} y={NODE_TOP + 16} anchor="end" tone={tone} width={width - kubelet - 36} isBold>
        {nodeName}
      </Text>
      {node !== 'up' && (
        <Text x={width - 12} y={NODE_TOP + 33} anchor="end" tone="bad" isBold>
          {node === 'off' ? 'no power' : node}
        </Text>
      )}
      <At spot={[kubelet, GROUND - 4]} scale={0.6}>
        <Tower tone="kubelet" awake={hasKubelet ? awake : 0} isStopped={!hasKubelet} />
      </At>
      <Text x={kubelet + 32} y={GROUND - 8} anchor="start" tone={hasKubelet ? 'kubelet' : 'quiet'}>
        kubelet
      </Text>
      {!hasKubelet && node !== 'off' && (
        <Text x={kubelet + 32} y={GROUND + 9} anchor="start" tone="bad" isBold>
          stopped
        </Text>
      )}
      <At spot={[containerd, GROUND - 14]} scale={0.62} opacity={hasRuntime ? 1 : 0.3}>
        <Containerd turns={hasRuntime ? turns : 0} />
      </At>
      <Text x={containerd} y={GROUND + 9} tone={hasRuntime ? 'runtime' : 'quiet'}>
        containerd
      </Text>
      <At spot={[containerd, GROUND - 56]} opacity={hasRuntime || node === 'off' ? 0 : 1}>
        <Tag tone="bad">stopped</Tag>
      </At>
    </>
  );
}

interface ContainerProps extends Props {
  /** The program that exec starts. It appears while `started` goes from 0 to 1. */
  readonly guest: string | undefined;
  readonly started: number;
  readonly hasEnded: boolean;
}

export function Container({
  layout,
  situation,
  guest,
  started,
  hasEnded,
}: ContainerProps): ComponentChildren {
  const { process, program } = situation;
  const isRunning = process === 'running';
  const width = layout.main - layout.guest + 2 * RADIUS + 16;
  return (
    <>
      <At spot={[(layout.main + layout.guest) / 2, GROUND + TRAY_FLOOR]}>
        {isRunning ? (
          <Tray name={guest === undefined ? undefined : 'Linux namespaces'} width={width} height={32} />
        ) : (
          <Text y={-6}>{process === 'replaced' ? 'old container' : 'not running'}</Text>
        )}
      </At>
      <At spot={[layout.main, GROUND]}>
        {isRunning ? (
          <Ball tone="good" radius={RADIUS} name={program} />
        ) : (
          <Missing d={ballOutline(RADIUS)} />
        )}
      </At>
      {guest !== undefined && (
        <At spot={[layout.guest, GROUND]} scale={pop(started)}>
          {hasEnded || !isRunning ? (
            <>
              <Missing d={ballOutline(RADIUS)} />
              <Text y={-RADIUS} tone="kubectl" width={2 * RADIUS}>
                {guest}
              </Text>
            </>
          ) : (
            <Ball tone="kubectl" radius={RADIUS} name={guest} />
          )}
        </At>
      )}
    </>
  );
}

const SHEET_HEIGHT = 44;

/** Replaces a log line's leading address and timestamp with "…", to leave room for the message. */
export const shortenLogLine = (line: string): string =>
  line.replace(/^.*?\d\d:\d\d:\d\d[^\]]{0,12}\] (?:\d+#\d+: )?/, '…');

/** Draws the log file with its last line. Without `log`, gray bars stand for its contents, if it `hasPath`. */
export function LogFile({
  layout,
  situation,
  log,
  isNew,
  hasPath,
}: Props & { log: LogFileSummary | undefined; isNew: boolean; hasPath: boolean }): ComponentChildren {
  const { file, fileName, container } = situation;
  const width = layout.width - 28;
  if (file !== 'there')
    return (
      <At spot={[14, SHEET_TOP]}>
        <Missing d={`M0 0H${width}V${SHEET_HEIGHT}H0Z`} isFault={file === 'gone'} />
        <Text x={width / 2} y={SHEET_HEIGHT / 2} tone={file === 'gone' ? 'bad' : 'quiet'}>
          {file === 'gone' ? `${fileName} is gone` : 'no log file yet'}
        </Text>
      </At>
    );
  if (!hasPath && !log) return null;
  return (
    <At spot={[14, SHEET_TOP]}>
      <Sheet width={width} height={SHEET_HEIGHT} />
      <Text
        x={9}
        y={12}
        anchor="start"
        tone="runtime"
        isBold
      >{`/var/log/pods/…/${truncateToWidth(container, width - 240)}/${fileName}`}</Text>
      {log ? (
        <>
          <Text x={width - 18} y={12} anchor="end">
            {formatLineCount(log.lines)}
          </Text>
          <At spot={[width / 2, 32]} opacity={isNew ? 1 : 0}>
            <Box tone="good" width={width - 10} height={19} radius={4} />
          </At>
          <Text x={9} y={32} anchor="start" width={width - 18} color="var(--ink)" isCode>
            {shortenLogLine(log.lastLines.at(-1) ?? '')}
          </Text>
        </>
      ) : (
        <g data-tone="quiet" data-unread>
          <Line d={`M11 27h36m9 0h${width - 110}M11 36h36m9 0h${width / 2}`} color="var(--mid)" width={4} />
        </g>
      )}
    </At>
  );
}
