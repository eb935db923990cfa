/** Adds the busy day to a close-up of one Pod's scheduling. That close-up then draws the Pod that the reader opens. */
import { podsOf } from '../../../../../../explain/questions/requests.ts';
import { BUSY_DAY, type CloseUp } from '../../../close-up.ts';
import { DayDrawing } from './drawing.tsx';
import { type Day, isBusyDay, readDay } from './facts.ts';
import { dayStops, type ExtensionPoint } from './words.tsx';

/** @param noPod the facts while no Pod is open */
export function withBusyDay<Facts extends { readonly pod: string; readonly day?: Day }>(
  point: ExtensionPoint,
  noPod: NoInfer<Facts>,
  onePod: CloseUp<Facts>,
): CloseUp<Facts> {
  return {
    ...onePod,
    subjects: (run) => (isBusyDay(run) ? [BUSY_DAY, ...podsOf(run)] : podsOf(run)),
    read(run, subject, isEdited) {
      const facts = subject === BUSY_DAY ? noPod : onePod.read(run, subject, isEdited);
      return facts && isBusyDay(run) ? { ...facts, day: readDay(run) } : facts;
    },
    stops: (facts) => (facts.day && !facts.pod ? dayStops(facts.day, point) : onePod.stops(facts)),
    Drawing({ facts, ...props }) {
      if (facts.day && !facts.pod) return <DayDrawing {...props} facts={facts.day} />;
      return <onePod.Drawing {...props} facts={facts} />;
    },
  };
}
