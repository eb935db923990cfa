/** Shortens a Pod's name. A generated name keeps its suffix, which is what tells replicas apart. */
import { truncateToWidth, widthOf } from '../close-ups/kit/text.tsx';

/**
 * Matches a generated name, such as `web-5d8f7c9b4-x2k9p` or `db-0`. Captures the workload and the suffix.
 */
const GENERATED = /^(.+?)(?:-[bcdf-hj-np-tv-z2-9]{6,10})?-([bcdf-hj-np-tv-z2-9]{5}|\d+)$/;

export function shortPodName(name: string, width: number): string {
  const [, start, end] = GENERATED.exec(name) ?? [];
  if (!end || widthOf(name) <= width) return truncateToWidth(name, width);
  const room = width - widthOf(end);
  return room < widthOf('mm…') ? truncateToWidth(end, width) : truncateToWidth(`${start}…`, room) + end;
}
