/** Labels what has just happened, at the place where it happened. */
import type { EventOf } from '../../../../explain/chapters/cluster-at.ts';
import { statusOf } from '../../../../explain/chapters/pod-facts.ts';
import { type Point, shifted, sideways } from '../../shapes/projection.ts';
import { truncateLabel } from '../labels.ts';
import { DISK } from '../layout.ts';
import { describeAnswer, formatName } from './describe.ts';
import { KEYBOARD } from './frame.ts';
import type { Callout } from './place-callouts.ts';
import { sandboxAt } from './runtimes.ts';
import { stationOf } from './stage.ts';
import type { Shown } from './view.ts';

/** Returns the position of the write or the copy, unless it's moving. */
export const restingPlaceOf = (
  { state, hasEffect, moment }: Shown,
  key: 'write' | 'copy',
): Point | undefined =>
  hasEffect || moment === 0 ? state.movers.find((mover) => mover.key === key)?.at : undefined;

export function labelLastEvent(shown: Shown): Callout | undefined {
  const { lastRow, outgoing, crop, isSmall } = shown;
  const event = outgoing ?? lastRow?.event;
  const title = truncateLabel(lastRow?.words ?? '', isSmall ? 28 : 34);
  const write = restingPlaceOf(shown, 'write');
  switch (event?.type) {
    case 'sent': {
      const notes = [`name: ${event.pod}`, `image: ${event.image || 'missing'}`].map((note) =>
        truncateLabel(note, 24),
      );
      return write && { title: 'Pod', notes, tone: 'kubectl', at: write, gap: [1.6, 1.2] };
    }
    case 'mutated': {
      const notes = [`mutate ${title}`];
      return write && { title: formatName(event.pod, shown), notes, tone: 'server', at: write, gap: [1, 2] };
    }
    case 'status-dropped':
      return write && { title, tone: 'bad', at: write, gap: [1, 2] };
    case 'stored':
    case 'deleted': {
      const writer = stationOf(shown, event.by);
      const tone = event.type === 'deleted' ? 'bad' : (writer?.tone ?? 'server');
      if (!writer) return { title, tone, at: shifted(DISK, -24, -18, -20), gap: [-2.2, -1.2] };
      const { road } = writer;
      if (!event.by.node || event.type === 'deleted')
        return { title, tone, at: road.at(70 / road.length), gap: [1.5, -1.5] };
      const notes = [truncateLabel(statusOf(event.object), 20)];
      const at = road.at(1 - 150 / road.length);
      return { title: `${event.by.node} reports`, notes, tone, at, gap: [-0.1, 2.6] };
    }
    case 'watched': {
      const [at, pod] = [restingPlaceOf(shown, 'copy'), formatName(event.pod, shown)];
      const title = event.change === 'DELETED' ? `${pod} was deleted` : `a copy of ${pod}`;
      const side = crop === 'node' && isSmall ? 1 : -1;
      return (
        at && {
          title,
          tone: event.to.part,
          at: sideways(shifted(at, 0, 0, 50), side * 18),
          gap: [side, -0.1],
        }
      );
    }
    case 'runtime': {
      // A close-up already labels whatever the runtime has made.
      if (crop === 'node' && !event.refusal && event.action !== 'remove') return undefined;
      const at = sandboxOf(shown, event);
      const tone = event.refusal || event.action === 'exit' ? 'bad' : 'runtime';
      return at && { title, tone, at, gap: [-1.5, 0.3] };
    }
    case 'curl': {
      const at = crop === 'node' ? sandboxOf(shown, event) : shifted(KEYBOARD, 0, 34);
      const isWelcome = event.result === 'welcome';
      const answer = describeAnswer({ ...event, pod: formatName(event.pod, shown) });
      const text = isWelcome
        ? { title: answer, notes: [`from ${event.node}`] }
        : { title: 'curl', notes: [answer] };
      return at && { ...text, tone: isWelcome ? 'good' : 'bad', at, gap: [0, 1.4] };
    }
    default:
      // Scores, rejections, stops and starts have labels that outlast their event.
      return undefined;
  }
}

function sandboxOf(
  { plots, state }: Shown,
  { node = '', pod }: EventOf<'runtime' | 'curl'>,
): Point | undefined {
  const plot = plots.get(node);
  return plot && shifted(sandboxAt(plot, state.nodes[node], pod), -24, 0);
}
