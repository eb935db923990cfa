/**
 * Describes which kinds of requests an admission webhook or policy was tested with, and warns if it also
 * matches requests from the cluster's components.
 */
import type { TrialCoverage } from '../../../../../explain/admission/coverage.ts';
import { formatList } from '../../../../../explain/words.ts';

/** The names to display for subresources, where kubectl's term differs from the API's. */
const commands: Readonly<Record<string, string>> = {
  portforward: 'port-forward',
  ephemeralcontainers: 'debug',
  eviction: 'evict',
};

export const formatRequestName = (request: string): string =>
  (Object.hasOwn(commands, request) && commands[request]) || request;

export const describeCoverage = ({ tried, untried }: TrialCoverage): string =>
  Object.entries({ Tried: tried, 'Not tried': untried })
    .flatMap(([label, requests]) =>
      requests.length > 0 ? `${label}: ${requests.map(formatRequestName).join(', ')}.` : [],
    )
    .join(' ');

const warnings = {
  'pod updates':
    'updates of Pods. The cluster’s own parts send those all the time, and we didn’t try theirs. If one is rejected, a Job may never finish.',
  'every resource':
    'every resource. The cluster’s own parts write to those all the time, and we didn’t try all of their requests. If one is rejected, that part may stop working.',
};

export const describeBroadRules = ({ busy }: TrialCoverage): string[] =>
  Object.entries(warnings).flatMap(([kind, warning]) => {
    const names = busy.flatMap(({ name, busyWith }) => (busyWith === kind ? name : []));
    return names.length > 0
      ? `${formatList(names)} ${names.length === 1 ? 'matches' : 'match'} ${warning}`
      : [];
  });
