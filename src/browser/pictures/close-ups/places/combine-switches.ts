import type { Place } from './place.ts';

/** Combines several boolean settings in the same file into one switch. It's on if any of them is. */
export const combineSwitches = (...places: readonly Place[]): Place => ({
  file: places[0]?.file,
  find(text) {
    const all = places.flatMap((place) => place.find(text) ?? []);
    const shown = all.find(({ value }) => value) ?? all[0];
    return (
      shown && {
        ...shown,
        write: (isOn) => places.reduce((changed, place) => place.find(changed)?.write(isOn) ?? changed, text),
      }
    );
  },
});
