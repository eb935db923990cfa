/** Short labels for the selectors of watches, such as "no node" for `spec.nodeName=`. */
import type { Watcher } from './facts.ts';

export function selectorWords(selector: string): string {
  if (selector === 'spec.nodeName=') return 'no node';
  return selector.replace(/^(?:spec\.nodeName|status\.phase)=(?=[\w-]+$)/, '') || 'all';
}

export function filterOf({ role, node = '', selector = '' }: Watcher): string {
  if (role === 'scheduler') return 'unfinished Pods';
  return role === 'kubelet' ? node : selectorWords(selector);
}
