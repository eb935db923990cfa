/**
 * Locates the controls' values in an older version of the binding lesson's program (step 15), which shared
 * links and saved work may still contain.
 */
import { between } from '../../places/command.ts';
import { lines } from '../../places/lines.ts';
import { mapPlace, type Place } from '../../places/place.ts';

const REDIS = /^ &(?: sleep ([\d.]+);)? kubectl apply -f redis\.yaml$/;

export const parseMillis = (delay: string): number =>
  Number.parseFloat(delay) * (delay.endsWith('ms') ? 1 : 1000) || 0;

export const redisInShell: Place = mapPlace(
  between('apply -f nginx.yaml'),
  (rest) => {
    const match = REDIS.exec(`${rest}`);
    return match ? `${Math.round(1000 * Number(match[1] ?? 0))}ms` : undefined;
  },
  (delay) => (delay === '' ? '' : ` & sleep ${parseMillis(`${delay}`) / 1000}; kubectl apply -f redis.yaml`),
);

export const failingPreBind: Place = lines(
  `  preBindPreFlight: ({ metadata: { name } }) =>
    name === 'nginx' ? undefined : Status.skip(),
  preBind: () => Status.error('no luck'),`,
  { before: 'unreserve' },
);
