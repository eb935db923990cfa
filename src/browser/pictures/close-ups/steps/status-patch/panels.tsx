/**
 * Step 23's panels: kubectl's output, the stored status, and the requests. Each has its top left corner at
 * the origin.
 */
import type { ComponentChildren } from 'preact';
import { between } from '../../../clock/motion.ts';
import type { Tone } from '../../../shapes/tone.ts';
import { Box, PassOrFail, Sheet } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { PodStatusVersion, Visit } from './facts.ts';

export const PANEL_HEIGHT = 92;

interface PanelProps {
  /** The version of the Pod to show, or undefined if the Pod doesn't exist. */
  readonly version: PodStatusVersion | undefined;
  readonly width: number;
}

export function Terminal({
  version,
  width,
  isWaiting,
}: PanelProps & { readonly isWaiting: boolean }): ComponentChildren {
  const line = version ? `${version.ready} ${version.status}` : 'not found';
  const fitsLarge = widthOf(line, { size: 22, isCode: true }) < width - 16;
  const tone: Tone = version?.conditions['Ready']
    ? 'good'
    : /Err|BackOff|Killed/.test(line)
      ? 'bad'
      : 'kubectl';
  return (
    <>
      <At spot={[width / 2, PANEL_HEIGHT / 2]}>
        <Box tone="kubectl" width={width} height={PANEL_HEIGHT} fill="var(--card)" stroke="var(--solid)" />
      </At>
      <Text x={10} y={17} anchor="start" isCode>
        $ kubectl get pods
      </Text>
      {isWaiting && (
        <Text x={10} y={55} anchor="start">
          not run again yet
        </Text>
      )}
      {!isWaiting &&
        (fitsLarge ? [line] : line.split(' ')).map((text, row) => (
          <Text
            key={row}
            x={10}
            y={fitsLarge ? 55 : 46 + 20 * row}
            anchor="start"
            tone={tone}
            size={fitsLarge ? 22 : 14}
            width={width - 14}
            isCode
            isBold
          >
            {text}
          </Text>
        ))}
    </>
  );
}

export function StoredStatus({
  version,
  width,
  gate,
}: PanelProps & { gate: string | undefined }): ComponentChildren {
  const condition = (type: string): string =>
    `${type.replace(/.*\//, '')}: ${version?.conditions[type] ? 'True' : 'False'}`;
  const rows = version
    ? [
        // Next to kubectl's `ContainerCreating`, the phase `Pending` would look like a contradiction.
        ...(version.phase === 'Pending' && version.status !== 'Pending' ? [] : [`phase: ${version.phase}`]),
        'Ready' in version.conditions ? condition('Ready') : '',
        gate ? condition(gate) : version.podIP ? `podIP: ${version.podIP}` : '',
      ]
    : ['deleted'];
  return (
    <>
      <Sheet width={width} height={PANEL_HEIGHT} />
      <Text x={10} y={17} anchor="start" color="var(--ink)" isBold>
        status in etcd
      </Text>
      {rows.map((text, row) => (
        <Text
          key={row}
          x={10}
          y={39 + 18 * row}
          anchor="start"
          tone={version?.tone}
          width={width - 14}
          isCode
        >
          {text}
        </Text>
      ))}
    </>
  );
}

interface RequestsProps {
  readonly visits: readonly (Visit & { readonly share: number })[];
  /** The total number of requests, including those that the animation hasn't reached. */
  readonly count: number;
  readonly width: number;
}

const LABELS_WIDTH = 92;

/** Draws a column for each request, framed in red if the Pod was Ready but didn't answer. */
export function Requests({ visits, count, width }: RequestsProps): ComponentChildren {
  const pitch = Math.min(40, (width - LABELS_WIDTH) / count);
  return (
    <At spot={[(width + LABELS_WIDTH - count * pitch) / 2, 0]}>
      {['Pod is Ready', 'Pod answers'].map((label, row) => (
        <Text key={label} x={-6} y={13 + 23 * row} anchor="end" isBold>
          {label}
        </Text>
      ))}
      {visits.map(({ at, wasReady, works, share }, column) => (
        <At key={at} spot={[(column + 0.5) * pitch, 25]} opacity={between(share, 0.7, 1)}>
          <Box
            tone="bad"
            width={pitch - 3}
            height={50}
            radius={7}
            fill="var(--card)"
            stroke={wasReady && !works ? 'var(--solid)' : undefined}
          />
          {[wasReady, works].map((isGood, row) => (
            <At key={row} spot={[0, 23 * row - 12]} scale={0.75}>
              <PassOrFail isGood={isGood} />
            </At>
          ))}
        </At>
      ))}
    </At>
  );
}
