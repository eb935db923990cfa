/** The table in short: its captions, and a drawing for the card's small picture and for Save as image. */
import type { ComponentChildren } from 'preact';
import { RESULTS, type Result } from '../../../../../explain/questions/admission.ts';
import { counted } from '../../../../base/words/count-words.ts';
import { HEIGHT, type Stop } from '../../close-up.ts';
import { At } from '../../kit/place.tsx';
import { Text } from '../../kit/text.tsx';
import { Box } from '../../kit/things.tsx';
import type { Row, Table } from './rows.ts';
import { toneOfResult } from './table.tsx';

const resultOf = ({ answers }: Row): Result => answers[0]?.result ?? 'not matched';
const isStuck = ({ dependent }: Row): boolean => dependent?.isAccepted === false;

export function tableStops({ rows, details }: Table): Stop[] {
  const open = rows.find(({ title }) => title === details?.[0]?.title);
  const counts = RESULTS.flatMap((result) => {
    const { length } = rows.filter((row) => resultOf(row) === result);
    return length > 0 ? `${length} ${result === 'ignored' ? 'failed and ignored' : result}` : [];
  }).join(', ');
  const stuck = rows.filter(isStuck);
  const who = stuck.length > 1 ? `${stuck.length} workloads` : stuck[0]?.title;
  const what = new Set(stuck.map(({ dependent }) => dependent?.title.replace('Its ', '')));
  const ending = who ? `The ${[...what].join(' and ')} of ${who} are rejected.` : 'Select a row to see why.';
  const stops: Stop[] = [
    { name: 'Requests', caption: `The API server gets ${counted(rows.length, 'request')}.` },
    { name: 'Answers', caption: `Admission answers each one: ${counts}.`, shows: rows, seconds: 0.9 },
    { name: 'Result', caption: `${counts}. ${ending}`, seconds: 0.4 },
  ];
  return open ? stops.map((stop) => ({ ...stop, caption: storyOf(open) })) : stops;
}

function storyOf(row: Row): string {
  if (isStuck(row))
    return `${row.title} is accepted, but ${row.dependent?.title.replace('Its', 'its')} are rejected.`;
  return `${row.title} is ${row.isAccepted ? 'accepted' : 'rejected, so nothing is stored'}.`;
}

const ROWS_MAX = 14;
const PITCH = (HEIGHT - 4) / ROWS_MAX;

export function Summary({ table: { rows }, width }: { table: Table; width: number }): ComponentChildren {
  const shown = rows.length > ROWS_MAX ? rows.slice(0, ROWS_MAX - 1) : rows;
  return (
    <>
      {shown.map((row, index) => (
        <At key={row.title} spot={[width / 2, 2 + (index + 0.5) * PITCH]}>
          <Box width={width - 8} height={PITCH - 2} radius={6} fill="var(--card)" />
          <Text x={12 - width / 2} anchor="start" color="var(--ink)" width={width / 2}>
            {row.title}
          </Text>
          <Text
            x={width / 2 - 12}
            anchor="end"
            tone={isStuck(row) ? 'bad' : toneOfResult[resultOf(row)]}
            isBold
          >
            {isStuck(row) ? `${row.dependent?.title} are rejected` : resultOf(row)}
          </Text>
        </At>
      ))}
      {shown !== rows && (
        <Text x={width / 2} y={HEIGHT - PITCH / 2}>{`and ${rows.length - shown.length} more`}</Text>
      )}
    </>
  );
}
