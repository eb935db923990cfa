/**
 * Step 2's drawing: the kubeconfig files side by side, each above its cluster. A line (the wire) connects the
 * entries that kubectl looks up.
 */
import type { ComponentChildren } from 'preact';
import { eased } from '../../../clock/motion.ts';
import { Line } from '../../../shapes/block.tsx';
import type { Tone } from '../../../shapes/tone.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, PassOrFail, Sheet } from '../../kit/basic-shapes.tsx';
import { ApiServer } from '../../kit/components.tsx';
import { At, type Spot, slot, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import { ON_SCREEN, Terminal } from '../client/machines.tsx';
import {
  type Facts,
  isUnsimulated,
  type KubeconfigEntry,
  type KubeconfigFileFacts,
  serverNameOf,
} from './facts.ts';

const SHEET = { top: 50, height: 208 };
const ROWS = { title: 65, current: 98, context: 158, cluster: 226, server: 306 };
/** The y coordinate at which the wire leaves the terminal. */
const WIRE_START_Y = 36;

export function Drawing({ facts, progress, width }: DrawingProps<Facts>): ComponentChildren {
  const { files, line, host, isMisled, hasConnected, hasFailed } = facts;
  const margin = width > 400 ? 30 : 0;
  const sheetWidth = Math.min(260, (width - 2 * margin) / Math.max(1, files.length) - 14);
  const xOf = (file: KubeconfigFileFacts): number =>
    slot(files.indexOf(file), files.length, margin, width - margin);
  const used = (kind: 'current' | 'context' | 'cluster'): KubeconfigFileFacts | undefined =>
    files.find((file) => file[kind]?.use === 'used');
  const [current, context, cluster] = [used('current'), used('context'), used('cluster')];
  const target = cluster?.cluster?.host === host ? cluster : undefined;
  const beside = files.length === 1 ? (width + sheetWidth) / 2 + 12 : width / 2;
  const gap = files.length > 1 ? slot(0.5, files.length, margin, width - margin) : beside;
  const [contextX, clusterX] = [context ? xOf(context) : gap, cluster ? xOf(cluster) : gap];
  const across = (from: number, to: number, y: number): Spot[] =>
    from === to
      ? []
      : [
          [from, y],
          [to, y],
        ];
  const toContext: Spot[] = [
    [gap, WIRE_START_Y],
    ...(current
      ? [
          [gap, ROWS.current] as const,
          [xOf(current), ROWS.current] as const,
          ...across(xOf(current), contextX, 124),
        ]
      : across(gap, contextX, 124)),
    [contextX, ROWS.context],
  ];
  const toCluster: Spot[] = [
    [contextX, ROWS.context],
    ...across(contextX, clusterX, 192),
    [clusterX, ROWS.cluster],
  ];
  const toServer: Spot[] = [
    [clusterX, ROWS.cluster],
    [clusterX, ROWS.server + (target ? 0 : -12)],
  ];
  const [picked, resolved, called] = [
    eased(progress('Context'), 0, 0.85),
    eased(progress('Cluster'), 0, 0.7),
    eased(progress('Call'), 0, 0.8),
  ];
  const tone = isMisled || facts.hasWrongCa ? 'bad' : 'kubectl';
  const entryWidth = sheetWidth - 12;

  return (
    <>
      {files.length === 0 && (
        <At spot={[width / 2, SHEET.top + SHEET.height / 2]}>
          <Box
            tone="quiet"
            width={sheetWidth}
            height={SHEET.height}
            fill="none"
            stroke="var(--solid)"
            isDashed
          />
          <Text x={-sheetWidth / 4}>no file</Text>
        </At>
      )}
      {files.map((file) => (
        <At key={file.path} spot={[xOf(file) - sheetWidth / 2, SHEET.top]}>
          <Sheet width={sheetWidth} height={SHEET.height} />
          {facts.fileCount > 1 && (
            <At spot={[17, ROWS.title - SHEET.top]}>
              <Box
                tone="kubectl"
                width={20}
                height={20}
                fill={file.position === 1 ? 'var(--pen)' : undefined}
              />
              <Text color={file.position === 1 ? '#fff' : 'var(--ink)'} isBold>{`${file.position}`}</Text>
            </At>
          )}
          <Text
            x={facts.fileCount > 1 ? 33 : 12}
            y={ROWS.title - SHEET.top}
            anchor="start"
            color="var(--ink)"
            width={sheetWidth - 44}
            isBold
          >
            {file.path}
          </Text>
        </At>
      ))}
      <Wire way={toContext} drawn={picked} tone="kubectl" width={5} />
      <Wire way={toCluster} drawn={resolved} tone={tone} width={5} />
      <Wire way={toServer} drawn={called} tone={tone} width={5} />
      {files.map((file) => (
        <At key={file.path} spot={[xOf(file), 0]}>
          <Row
            y={ROWS.current}
            width={entryWidth}
            entry={file.current}
            tone="kubectl"
            reached={eased(picked, 0.4, 0.7)}
            lines={[`current-context: ${file.current?.name}`]}
          />
          <Row
            y={ROWS.context}
            width={entryWidth}
            entry={file.context}
            tone="kubectl"
            reached={eased(picked, 0.8, 1)}
            lines={[
              `context ${file.context?.name}`,
              `→ cluster ${file.context?.cluster}`,
              ...(files.length === 1 ? [`→ user ${file.context?.user}`] : []),
            ]}
          />
          <Row
            y={ROWS.cluster}
            width={entryWidth}
            entry={file.cluster}
            tone={tone}
            reached={eased(progress('Cluster'), 0.6, 1)}
            lines={[
              `cluster ${file.cluster?.name}`,
              `→ ${file.cluster?.host}`,
              ...(file.cluster?.ca ? [`→ CA ${file.cluster.ca}`] : []),
            ]}
          />
          {file.cluster && (file === target || file.cluster.host !== target?.cluster?.host) && (
            <At spot={[0, ROWS.server + 30]}>
              <At spot={[0, -21]} scale={0.55} opacity={file === target ? 1 : 1 - 0.6 * called}>
                <ApiServer />
              </At>
              <Text
                x={33}
                y={-28}
                anchor="start"
                color="var(--ink)"
                width={width / files.length / 2 - 30}
                isBold
              >
                {files.length === 1 ? 'API server' : (serverNameOf(file) ?? '')}
              </Text>
            </At>
          )}
        </At>
      ))}
      <At spot={[margin + 7, 6]}>
        <Terminal width={width - 2 * margin - 14} height={32} />
        <Text x={12} y={16} anchor="start" color={ON_SCREEN} width={width - 2 * margin - 30} isCode>
          {formatPrompt(line, width - 2 * margin - 30)}
        </Text>
      </At>
      {host === '' && (
        <At spot={[contextX, ROWS.context - 22]}>
          <PassOrFail isGood={false} shown={eased(picked, 0.8, 1)} />
        </At>
      )}
      {facts.lacksCredentials && (
        <At spot={[contextX + entryWidth / 2 - 4, ROWS.context + 20]}>
          <PassOrFail isGood={false} shown={eased(progress('Cluster'), 0.8, 1)} />
        </At>
      )}
      {!target && (
        <At spot={[clusterX - 12, ROWS.server + 24]} opacity={called}>
          <Text color="var(--ink)" width={width / 3} isBold>
            {host}
          </Text>
        </At>
      )}
      {/* Step 3 checks who answers, so a call only gets a tick if the picture shows the CA that it used. */}
      {(hasFailed ? !isUnsimulated(facts) : hasConnected && !isMisled && target?.cluster?.ca) && (
        <At spot={[clusterX - 56, ROWS.server - 10]}>
          <PassOrFail isGood={hasConnected && !facts.isRejected} shown={eased(progress('Call'), 0.8, 1)} />
        </At>
      )}
    </>
  );
}

/** Formats a command for the terminal. If it's too wide, `…` replaces the image, to leave room for `--context`. */
function formatPrompt(line: string, width: number): string {
  const prompt = `$ ${line.replace(/ +/g, ' ')}`;
  return widthOf(prompt, { isCode: true }) > width ? prompt.replace(/--image[ =]\S+/, '…') : prompt;
}

interface RowProps {
  readonly y: number;
  readonly width: number;
  readonly entry: KubeconfigEntry | undefined;
  readonly lines: readonly string[];
  readonly tone: Tone;
  /** The progress of kubectl's lookup of this kind of entry, from 0 to 1. */
  readonly reached: number;
}

/** Draws a kubeconfig entry. It lights up when used, and is crossed out if an earlier file overrides it. */
function Row({ y, width, entry, lines, tone, reached }: RowProps): ComponentChildren {
  if (!entry) return null;
  const isLit = entry.use === 'used' && reached > 0.5;
  const struck = entry.use === 'ignored' ? reached : 0;
  const yOf = (row: number): number => (row - (lines.length - 1) / 2) * 17;
  const length = Math.min(width - 8, widthOf(lines[0] ?? '') + 8);
  return (
    <At spot={[0, y]}>
      <g data-tone={isLit ? tone : 'quiet'}>
        <Box
          width={width}
          height={8 + 17 * lines.length}
          radius={8}
          fill={isLit ? 'var(--pen)' : 'var(--wash)'}
        />
        {lines.map((text, row) => (
          <Text
            key={row}
            y={yOf(row)}
            color={isLit ? '#fff' : undefined}
            width={width - 4}
            isBold={isLit && row === 0}
          >
            {text}
          </Text>
        ))}
        {struck > 0 && (
          <Line d={`M${-length / 2} ${yOf(0)}h${length * struck}`} color="var(--accent)" width={1.5} />
        )}
      </g>
    </At>
  );
}
