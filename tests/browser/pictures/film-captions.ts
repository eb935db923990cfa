import { describeChanges } from '../../../src/browser/pictures/world/run/changes.ts';
import type { Film } from '../../../src/browser/pictures/world/run/film.ts';

/** Describes what happens on the way to each of a film's stops, except for the first. */
export const captionsOf = ({ stops }: Pick<Film, 'stops'>): string[] =>
  stops.slice(1).map(({ changes }) => `${describeChanges(changes).join(' ').trim()}.`);
