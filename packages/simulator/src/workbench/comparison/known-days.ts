/**
 * Caches the default scheduler's results in a comparison, keyed by the digest of its inputs. The page passes
 * them to the next run as a file, so that only the reader's scheduler has to run again after an edit.
 */
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import { host } from '../../sim/host.ts';
import type { Comparison, DayOutcome } from './comparison.ts';

export const KNOWN_DAYS_FILE = 'known-days.yaml';

type KnownDay = Omit<DayOutcome, 'figures'>;

export const serializeKnownDays = ({ digest, days }: Comparison): string =>
  JSON.stringify({ [digest]: days.map(({ without: { figures: _, ...day } }) => day) });

export const loadKnownDays = (digest: string): readonly KnownDay[] =>
  Object(jsonIfValid(host.files?.[KNOWN_DAYS_FILE] ?? ''))[digest] ?? [];
