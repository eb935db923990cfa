/** Shortens a Pod's name. A generated name keeps its suffix, which is what tells replicas apart. */
import { truncateToWidth, widthOf } from '../close-ups/kit/text.tsx';

/** A workload's name, maybe a template's hash, and then five random characters or a StatefulSet's number. */
const GENERATED = /^(.+?)(?:-[bcdf-hj-np-tv-z2-9]{6,10})?-([bcdf-hj-np-tv-z2-9]{5}|\d+)$/;

export function shortPodName(name: string, width: number): string {
  const [, start, end] = GENERATED.exec(name) ?? [];
  if (!end || widthOf(name) <= width) return truncateToWidth(name, width);
  const room = width - widthOf(end);
  return room < widthOf('mm…') ? truncateToWidth(end, width) : truncateToWidth(`${start}…`, room) + end;
}
