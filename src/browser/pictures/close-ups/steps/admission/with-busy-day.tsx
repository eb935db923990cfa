/** Adds the busy day to a close-up of one Pod's admission. */
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { BUSY_DAY, type CloseUp } from '../../close-up.ts';
import { type Day, isBusyDay, readDay } from './day.ts';
import { DayDrawing } from './day-drawing.tsx';
import { dayStops } from './day-stops.ts';

export interface DayFacts {
  readonly day?: Day;
  /** The picture shows the day's rows. The other facts are then about its first Pod. */
  readonly showsDay?: boolean;
}

export function withBusyDay<Facts extends DayFacts>(
  phase: Day['phase'],
  { read, stops, Drawing }: Pick<CloseUp<Facts>, 'read' | 'stops' | 'Drawing'>,
): Pick<CloseUp<Facts>, 'subjects' | 'read' | 'stops' | 'Drawing'> {
  return {
    subjects: (run) => (isBusyDay(run) ? [BUSY_DAY, ...podsOf(run)] : podsOf(run)),
    read(run, subject) {
      const showsDay = subject === BUSY_DAY;
      for (const pod of showsDay ? podsOf(run) : [subject]) {
        const facts = read(run, pod);
        if (facts) return isBusyDay(run) ? { ...facts, day: readDay(run, phase), showsDay } : facts;
      }
      return undefined;
    },
    stops: (facts) => (facts.day && facts.showsDay ? dayStops(facts.day) : stops(facts)),
    Drawing: (props) =>
      props.facts.day && props.facts.showsDay ? (
        <DayDrawing {...props} day={props.facts.day} />
      ) : (
        <Drawing {...props} />
      ),
  };
}
