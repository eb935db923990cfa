/** Locates the values in the lesson's files that the binding picture's controls change. */
import { field } from '../../places/field.ts';
import { lines, oneOf } from '../../places/lines.ts';
import { literal } from '../../places/literal.ts';
import type { Place, Places, Setting } from '../../places/place.ts';

const NGINX = "cluster.kubectl('apply -f nginx.yaml')";
const REDIS = "cluster.kubectl('apply -f redis.yaml')";

const parseMillis = (delay: string): number =>
  Number.parseFloat(delay) * (delay.endsWith('ms') ? 1 : 1000) || 0;

function commandsFor(delay: Setting): string {
  if (delay === '') return `await ${NGINX};`;
  const millis = parseMillis(`${delay}`);
  const redis = millis > 0 ? `cluster.sleep('${millis}ms').then(() =>\n    ${REDIS})` : REDIS;
  return `await Promise.all([\n  ${NGINX},\n  ${redis},\n]);`;
}

const commands = (...delays: readonly Setting[]): Place =>
  oneOf(Object.fromEntries(delays.map((delay) => [delay, commandsFor(delay)])));

/** How long after nginx a second kubectl creates redis, such as `8ms`. With '', there's no redis. */
const redisAfter: Place = {
  find(text) {
    const written = literal(`${NGINX}, cluster.sleep(`).find(text)?.value ?? '0ms';
    const current = commands('', written).find(text);
    return (
      current && {
        value: current.value,
        range: current.value === '' ? undefined : current.range,
        write: (delay) => commands(current.value, delay).find(text)?.write(delay) ?? text,
      }
    );
  },
};

const timeout = `  if (name === 'nginx') {
    await cluster.sleep('5ms');
    throw new Error('The request timed out.');
  }`;

export const settings: Places = {
  cpu: field('nginx.yaml', 'spec.containers.0.resources.requests.cpu', { absent: '' }),
  redisAfter,
  fails: lines(timeout, { before: 'const pods' }),
};
