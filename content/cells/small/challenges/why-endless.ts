/** Says what a cluster that never rests keeps doing. The part that reaches its limit first may not be at fault. */
import type { Entry } from '../../../../src/compact/driver/entries.ts';
import { PARTS } from '../../../../src/compact/driver/log-of.ts';
import type { KubeObject } from '../../../../src/compact/objects.ts';
import { changesBetween } from '../../../../src/compact/words.ts';
import { nameOf, nodeOf } from './pods.ts';

const isSame = (a: KubeObject | undefined, b: KubeObject | undefined): boolean =>
  a !== undefined && b !== undefined && changesBetween(a, b) === '';

/** @param rule says which Pods to delete */
export function whyEndless(entries: Entry[], rule = ''): string | undefined {
  const stop = entries.findIndex((entry) => entry.kind === 'error');
  const error = entries[stop];
  if (error?.kind !== 'error' || !/^Stopped after \d+ writes/.test(error.bug.message)) return undefined;
  const last = entries
    .slice(0, stop)
    .filter((entry) => entry.kind === 'write')
    .slice(-50);
  const rewrites = last.filter(({ before, after }) => nodeOf(before) && isSame(before, after));
  const rewritten = rewrites.at(-1)?.after;
  if (rewritten && rewrites.length === last.length)
    return `${error.bug.file ?? 'Your cluster'} keeps updating Pods such as ${nameOf(rewritten)}, and nothing changes. An update can’t take a Pod off its node, or change its status.`;
  const deletions = last.filter(({ after }) => !after);
  const { sender, before: pod } = deletions.at(-1) ?? {};
  const file = PARTS.find(({ title }) => title === sender)?.file;
  if (!file || !pod || deletions.length < 5) return undefined;
  const where = nodeOf(pod) ? `on ${nodeOf(pod)}` : 'without a node';
  return `${file} keeps deleting new Pods, so your cluster never comes to rest. The last one was ${nameOf(pod)}, with the image ${pod.spec?.containers?.[0]?.image}, ${where}. Its replacement would be no different. ${rule}`.trim();
}
