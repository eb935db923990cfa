/** Shortens a Pod's name in the middle, because its start names the workload, and its end tells the Pods apart. */
import { fitted, widthOf } from '../close-ups/kit/text.tsx';

export function shortPodName(name: string, width: number): string {
  if (widthOf(name) <= width) return name;
  const end = name.split('-').at(-1)?.slice(-5) ?? '';
  // A Deployment's Pods have a template's hash in between.
  const start = name.slice(0, -end.length).replace(/(?:-[bcdf-hj-np-tv-z2-9]{6,10})?-$/, '');
  const room = width - widthOf(end);
  return room < widthOf('m…') ? end : fitted(`${start}…`, room) + end;
}
