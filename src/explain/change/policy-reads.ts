/** Says what an admission policy saw in an object, and what it decided. */

import type { FieldRead } from '@one-pod/simulator/internal/apiserver/trace-events.ts';
import type { Pod, TraceEvent } from '#engine';
import { formatList } from '../words.ts';
import { truncateLine } from './output-changes.ts';

export type PolicyEvaluation = TraceEvent<'policy.evaluated'>['data'];

/** Names a field and its value, such as "the label tier=db", "image “nginx”" or "no securityContext". */
function formatRead({ path, value }: FieldRead): string {
  const [parent, name] = path.slice(-2);
  if (parent === 'labels' || parent === 'annotations') {
    const entry = `${parent.slice(0, -1)} ${name}`;
    return value === undefined ? `no ${entry}` : `the ${entry}=${truncateLine(value)}`;
  }
  const field = parent === 'limits' || parent === 'requests' ? `${parent}.${name}` : `${name}`;
  if (value === undefined) return `no ${field}`;
  return value.includes('{…}') ? `the ${field}` : `${field} “${truncateLine(value)}”`;
}

/** Says which volume a field is in, or which of several containers, as in " in the container log". */
function formatLocation({ path: [, , list, index] }: FieldRead, spec?: Pod['spec']): string {
  const volume = list === 'volumes' && spec?.volumes?.[Number(index)];
  if (volume) return ` in the volume ${volume.name}`;
  if (!spec || (spec.containers.length === 1 && !spec.initContainers)) return '';
  const container = (list === 'containers' || list === 'initContainers') && spec[list]?.[Number(index)];
  return container ? ` in the container ${container.name}` : '';
}

/** Lists what a policy read, latest first. */
const formatReads = ({ reads = [] }: PolicyEvaluation, spec?: Pod['spec']): string =>
  formatList(
    [...new Set(reads.map((read) => formatRead(read) + formatLocation(read, spec)).reverse())],
    'and',
    2,
  );

const decisions: Readonly<Record<PolicyEvaluation['result'], string>> = {
  'not matched': 'doesn’t match',
  allowed: 'allows',
  audited: 'audits',
  warned: 'warns about',
  denied: 'rejects',
  failed: 'fails for',
  ignored: 'fails for',
};

/** Returns the words after a policy's name, such as "sees image “nginx”, and allows the Pod". */
export function describeDecision(evaluation: PolicyEvaluation, object: string, spec?: Pod['spec']): string {
  const seen = formatReads(evaluation, spec);
  return `${seen && `sees ${seen}, and `}${decisions[evaluation.result]} ${object}`;
}
