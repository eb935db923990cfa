/** Short labels for the selectors of watches, such as "no node" for `spec.nodeName=`. */
import type { Watcher } from './facts.ts';

export function formatSelector(selector: string): string {
  if (selector === 'spec.nodeName=') return 'no node';
  return selector.replace(/^(?:spec\.nodeName|status\.phase)=(?=[\w-]+$)/, '') || 'all';
}

export function filterLabelOf({ role, node = '', selector = '' }: Watcher): string {
  if (role === 'scheduler') return 'unfinished Pods';
  if (role === 'kubelet') return `Pods on ${node}`;
  return selector ? formatSelector(selector) : 'all Pods';
}
