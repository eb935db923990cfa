/**
 * The default scheduler's days only depend on the digest. A page that has seen them hands them to the next run as a
 * file, so an edit only has to run the reader's side.
 */
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { host } from '../../sim/host.ts';
import type { Comparison, DayOutcome } from './comparison.ts';

export const KNOWN_DAYS_FILE = 'known-days.yaml';

type KnownDay = Omit<DayOutcome, 'figures'>;

export const knownDaysText = ({ digest, days }: Comparison): string =>
  JSON.stringify({ [digest]: days.map(({ without: { figures: _, ...day } }) => day) });

export const knownDays = (digest: string): readonly KnownDay[] =>
  Object(jsonIfValid(host.files?.[KNOWN_DAYS_FILE] ?? ''))[digest] ?? [];
