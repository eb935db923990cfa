/** The switch between one Pod and the busy day, which picks the function that the program calls last. */
import { oneOf } from '../../../places/lines.ts';
import { mapped, type Place } from '../../../places/place.ts';

export const busyDay: Place = mapped(
  oneOf({ pod: 'await onePod()', day: 'await busyDay()' }),
  (call) => call === 'day',
  (isOn) => (isOn ? 'day' : 'pod'),
);
