/**
 * Draws the Pod's spec as a sheet of YAML. A defaulted line is a dashed blank until the API server fills it
 * in.
 */

import type { ComponentChildren } from 'preact';
import { between, eased, mix } from '../../../clock/motion.ts';
import type { DrawingProps } from '../../close-up.ts';
import { Box, Sheet } from '../../kit/basic-shapes.tsx';
import { Part } from '../../kit/part.tsx';
import { At, Wire } from '../../kit/place.tsx';
import { Text, widthOf } from '../../kit/text.tsx';
import type { Facts } from './facts.ts';
import { isExplained, isUnusual, type SpecLine } from './spec-lines.ts';

export const SHEET_PADDING = 6;
export const TITLE_HEIGHT = 18;

const tones = { sent: 'kubectl', default: 'server', copied: 'server', admission: 'reader' } as const;

const isWrong = ({ field }: SpecLine, { mistakes = [] }: Facts): boolean =>
  mistakes.some((mistake) => `${field}.`.startsWith(`${mistake.field}.`));

/**
 * Picks at most `maxLines` lines to show. Invalid lines have priority, then resources, container names and
 * images, and then defaults. A parent line ranks as high as its highest child.
 */
export function selectVisibleLines(facts: Facts, maxLines: number): readonly SpecLine[] {
  const { lines } = facts;
  if (lines.length <= maxLines) return lines;
  const ownRank = (line: SpecLine): number => {
    if (isWrong(line, facts)) return 3;
    return /\.resources|ontainers\[\d+\]\.(?:name|image)$/.test(line.field)
      ? 2
      : Number(line.origin !== 'sent');
  };
  const rankOf = (line: SpecLine): number =>
    line.text.endsWith(':')
      ? Math.max(...lines.filter(({ field }) => field.startsWith(line.field)).map(ownRank))
      : ownRank(line);
  const selected = lines
    .map((line, row) => ({ line, row, rank: rankOf(line) }))
    .sort((a, b) => b.rank - a.rank)
    .slice(0, maxLines - 1);
  return [
    ...selected.sort((a, b) => a.row - b.row).map(({ line }) => line),
    { text: `# ${lines.length - selected.length} more lines`, origin: 'sent', field: '' },
  ];
}

interface Props extends Omit<DrawingProps<Facts>, 'time' | 'height'> {
  readonly lines: readonly SpecLine[];
  readonly pitch: number;
}

/** Draws the sheet, with its top left corner at the origin. */
export function SpecSheet({ facts, lines, progress, width, pitch }: Props): ComponentChildren {
  const defaults = lines.filter(({ origin }) => origin === 'default');
  const yOf = (row: number): number => SHEET_PADDING + TITLE_HEIGHT + (row + 0.5) * pitch;
  const omitsPlugins = progress('Check') > 0 && !lines.some(({ isLate }) => isLate);
  // The text's two examples only stand out while it's about them.
  const isPastDefaults = ['Copy', 'Admission', 'Check'].some((stop) => progress(stop) > 0);
  const writtenOf = (line: SpecLine): number => {
    if (line.origin === 'sent') return 1;
    if (line.isLate) return between(2 * progress('Admission') - Number(line.origin === 'copied'), 0, 1);
    const turn = defaults.indexOf(line);
    return turn < 0
      ? eased(progress('Copy'), 0, 0.9)
      : between(progress('Defaults') * defaults.length, turn, turn + 1);
  };
  return (
    <>
      <Sheet width={width} height={TITLE_HEIGHT + lines.length * pitch + 2 * SHEET_PADDING} />
      <Text x={8} y={14} anchor="start" color="var(--ink)" width={width - 22} isBold>
        {`Pod ${facts.pod}${omitsPlugins ? ', without the plugins’ lines' : ''}`}
      </Text>
      {lines.map((line, row) => {
        const text = line.text.trimStart();
        const x = 20 + widthOf(line.text.slice(0, -text.length), { isCode: true });
        const [y, length, written] = [
          yOf(row),
          Math.min(widthOf(text, { isCode: true }), width - x - 8),
          writtenOf(line),
        ];
        const isMarked = isWrong(line, facts) && progress('Check') > 0.3;
        const isMinor = line.origin === 'default' && (isPastDefaults || !isExplained(line));
        const tone = isMarked ? 'bad' : isUnusual(line) ? 'reader' : isMinor ? 'quiet' : tones[line.origin];
        const limit =
          line.origin === 'copied' && !text.endsWith(':')
            ? lines.findIndex(({ field }) => field === line.field.replace('.requests.', '.limits.'))
            : -1;
        const end = x + length + 12;
        return (
          <g key={row}>
            <At opacity={1 - written}>
              <Wire
                way={[
                  [x, y + 4],
                  [x + length, y + 4],
                ]}
                tone="quiet"
                width={1.2}
                isDashed
              />
            </At>
            <At spot={[width / 2, y]} opacity={tone === 'kubectl' || tone === 'quiet' ? 0 : written}>
              <Box
                tone={tone}
                width={width - 8}
                height={pitch - 1}
                radius={3}
                fill={isMarked || isUnusual(line) ? undefined : 'var(--wash)'}
              />
            </At>
            <At spot={[11, y]} opacity={line.origin === 'sent' ? 0 : written}>
              <Text tone={tone} isBold>
                +
              </Text>
            </At>
            {limit >= 0 && (
              <Wire
                way={[
                  [end, yOf(limit)],
                  [end + 40, yOf(limit)],
                  [end + 40, y],
                  [end, y],
                ]}
                tone="server"
                drawn={written}
                hasArrow
              />
            )}
            <At spot={[x, limit < 0 ? y : mix(yOf(limit), y, written)]} opacity={3 * written}>
              <Part name={line.text.trim()} padding={1}>
                <Text anchor="start" tone={line.field ? tone : undefined} width={width - x - 4} isCode>
                  {text}
                </Text>
              </Part>
            </At>
          </g>
        );
      })}
      {lines.map(({ field }, row) => {
        if (!field.endsWith('.resources.requests')) return null;
        // This invisible box lets one outline go around all of a container's requests.
        const rowCount = lines.filter((line) => line.field.startsWith(field)).length;
        return (
          <At key={field} spot={[width / 2, yOf(row + (rowCount - 1) / 2)]}>
            <Part name="requests" padding={0}>
              <Box width={width - 4} height={rowCount * pitch} fill="none" />
            </Part>
          </At>
        );
      })}
    </>
  );
}
