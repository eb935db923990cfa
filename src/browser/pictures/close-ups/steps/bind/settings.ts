/** Where step 15's controls write their values. */
import { between } from '../../places/command.ts';
import { field } from '../../places/field.ts';
import { lines } from '../../places/lines.ts';
import { mapped, type Place, type Places } from '../../places/place.ts';

const REDIS = /^ &(?: sleep ([\d.]+);)? kubectl apply -f redis\.yaml$/;

/** How long after nginx a second kubectl creates redis, such as `8ms`. With '', there's no redis. */
const redisAfter: Place = mapped(
  between('apply -f nginx.yaml'),
  (rest) => {
    const match = REDIS.exec(`${rest}`);
    if (match) return `${Math.round(1000 * Number(match[1] ?? 0))}ms`;
    return rest === '' ? '' : undefined;
  },
  (delay) => {
    if (delay === '') return '';
    const seconds = Number.parseFloat(`${delay}`) / (`${delay}`.endsWith('ms') ? 1000 : 1);
    return ` & sleep ${seconds || 0}; kubectl apply -f redis.yaml`;
  },
);

const failingPreBind = `  preBindPreFlight: ({ metadata: { name } }) =>
    name === 'nginx' ? undefined : Status.skip(),
  preBind: () => Status.error('no luck'),`;

export const settings: Places = {
  cpu: field('nginx.yaml', 'spec.containers.0.resources.requests.cpu', { absent: '' }),
  redisAfter,
  fails: lines(failingPreBind, { before: 'unreserve' }),
};
