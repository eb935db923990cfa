/** Reads the `timeout` query parameter. */

import { badRequest } from '../../api/status.ts';
import type { RequestContext } from '../request/request-context.ts';

const unitMicros = new Map(
  Object.entries({ ns: 1e-3, us: 1, µs: 1, μs: 1, ms: 1e3, s: 1e6, m: 6e7, h: 36e8 }),
);

/** Throws a 400 if `timeout` is no duration. Source: endpoints/filters/request_deadline.go, Go's time.ParseDuration. */
export function applyTimeout(context: RequestContext): void {
  const { timeout = '' } = context.request.query ?? {};
  if (timeout === '') return;
  const fail = (why: string): never => {
    throw badRequest(`invalid timeout specified in the request URL - time: ${why}`);
  };
  let rest = timeout.replace(/^[+-]/, '');
  if (rest === '0') return;
  if (rest === '') fail(`invalid duration ${JSON.stringify(timeout)}`);
  let span = 0;
  while (rest !== '') {
    const number = /^(?:\d+\.?\d*|\.\d+)/.exec(rest)?.[0];
    if (number === undefined) return fail(`invalid duration ${JSON.stringify(timeout)}`);
    rest = rest.slice(number.length);
    const unit = /^[^.\d]*/.exec(rest)?.[0] ?? '';
    if (unit === '') fail(`missing unit in duration ${JSON.stringify(timeout)}`);
    if (!unitMicros.has(unit))
      fail(`unknown unit ${JSON.stringify(unit)} in duration ${JSON.stringify(timeout)}`);
    rest = rest.slice(unit.length);
    span += Number(number) * (unitMicros.get(unit) ?? 0);
  }
  const asked = context.server.sim.now + span;
  if (span > 0 && !timeout.startsWith('-')) context.deadline = Math.min(context.deadline ?? asked, asked);
}
