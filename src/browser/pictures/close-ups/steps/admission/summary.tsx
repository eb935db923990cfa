/**
 * The admission table's captions, and a compact SVG version of it for the card's thumbnail and for "Save as
 * image".
 */
import type { ComponentChildren } from 'preact';
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import { HEIGHT, type Stop } from '../../close-up.ts';
import { Box } from '../../kit/basic-shapes.tsx';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { toneOfResult } from './answer.tsx';
import { formatResultCounts } from './outcome-messages.ts';
import type { TrialRow, TrialTable } from './rows.ts';

export function tableStops({ rows, outcome, open, failure, waiting }: TrialTable): Stop[] {
  const counts = formatResultCounts(outcome);
  const tested = rows.filter(({ result }) => result !== 'not tested');
  const isIdle =
    waiting.length > 0 && tested.length > 0 && tested.every(({ result }) => result === 'not matched');
  const ending = isIdle ? 'Your rule waits for another request.' : 'Select a row for details.';
  const stops: Stop[] = [
    { name: 'Requests', caption: `The API server gets ${formatCount(rows.length, 'request')}.` },
    { name: 'Answers', caption: `Admission answers each one: ${counts}.`, shows: rows, seconds: 0.9 },
    { name: 'Result', caption: `${counts}. ${ending}`, seconds: 0.4 },
  ];
  const row = rows.find(({ title }) => title === open);
  let caption = row && describeRow(row);
  if (failure) caption ??= `Couldn’t use ${failure.file}, so its objects weren’t tested.`;
  if (rows.length === 0) caption ??= 'There are no objects to try your rule on.';
  return stops.map((stop) => ({ ...stop, caption: caption ?? stop.caption }));
}

function describeRow({ title, result, ending, answers, dependents = [] }: TrialRow): string {
  const about = [...answers, ...dependents.flatMap((each) => each.answers)].find((each) => each.about)?.about;
  if (result === 'depends') return `The answer for ${title} depends on ${about}.`;
  if (!ending && !about) return `${title} never got to your rule, so it wasn’t tested.`;
  const stopped = dependents.find((each) => each.ending === 'rejected' || each.result === 'not tested');
  if (stopped) {
    const what = stopped.title.replace(/^\w/, (letter) => letter.toLowerCase());
    return `${title} is accepted, but ${what} ${what.startsWith('its') ? 'are' : 'is'} ${stopped.ending ?? 'not tested'}.`;
  }
  return `${title} is ${ending === 'rejected' ? 'rejected, so nothing changes' : 'accepted'}.`;
}

const ROWS_MAX = 14;
const PITCH = (HEIGHT - 4) / ROWS_MAX;

export function Summary({
  table: { rows, failure },
  width,
}: {
  table: TrialTable;
  width: number;
}): ComponentChildren {
  if (failure) return <Text x={width / 2} y={HEIGHT / 2}>{`Couldn’t use ${failure.file}`}</Text>;
  const shown = rows.length > ROWS_MAX ? rows.slice(0, ROWS_MAX - 1) : rows;
  return (
    <>
      {shown.map((row, index) => (
        <At key={row.title} spot={[width / 2, 2 + (index + 0.5) * PITCH]}>
          <Box width={width - 8} height={PITCH - 2} radius={6} fill="var(--card)" />
          <Text x={12 - width / 2} anchor="start" color="var(--ink)" width={width / 2}>
            {row.title}
          </Text>
          <Text x={width / 2 - 12} anchor="end" tone={toneOfResult[row.result]} isBold>
            {row.result}
          </Text>
        </At>
      ))}
      {shown !== rows && (
        <Text x={width / 2} y={HEIGHT - PITCH / 2}>{`and ${rows.length - shown.length} more`}</Text>
      )}
    </>
  );
}
