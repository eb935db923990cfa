/** What an author of content/workshop can get wrong: timings that don't add up, and names of things that are not there. */

import { stepTitles } from '../../explain/step-titles.ts';
import type { PlacedThings } from './placed-things.ts';

const agendaTag = /<Agenda minutes=\{(\d+)\}>/;
const slotTag = /<Slot at="(\d+):(\d\d)" minutes=\{(\d+)\}/;

/** `file:line: what is wrong, and what to write instead`, for each mistake in one file. */
export function mistakesInWorkshop(
  file: string,
  text: string,
  { cells, claims, beliefs }: PlacedThings,
): string[] {
  const mistakes: string[] = [];
  let agenda: { readonly minutes: number; told: number } | undefined;
  for (const [index, line] of text.split('\n').entries()) {
    const say = (words: string): number => mistakes.push(`${file}:${index + 1}: ${words}`);
    const minutes = agendaTag.exec(line)?.[1];
    if (minutes) agenda = { minutes: Number(minutes), told: 0 };
    if (line.includes('<Slot')) {
      const [, hours, past, long] = slotTag.exec(line) ?? [];
      if (!long || !agenda) say('write <Slot at="0:10" minutes={15}>, inside an <Agenda minutes={90}>');
      else {
        if (Number(hours) * 60 + Number(past) !== agenda.told)
          say(
            `this begins at ${clock(agenda.told)}, when what is above it has ended, not at ${hours}:${past}`,
          );
        agenda.told += Number(long);
      }
    }
    if (line.includes('</Agenda>') && agenda) {
      if (agenda.told !== agenda.minutes)
        say(`the parts take ${agenda.told} minutes, the agenda has ${agenda.minutes}`);
      agenda = undefined;
    }
    for (const [, kind, name = ''] of line.matchAll(/\b(cell|claim|belief)="([^"]*)"/g)) {
      const known = { cell: cells, claim: claims, belief: beliefs }[kind as 'cell' | 'claim' | 'belief'];
      if (!known.has(name)) say(`no chapter has the ${kind} ${name}`);
    }
    for (const [, number] of line.matchAll(/\bstep=\{(\d+)\}/g))
      if (!stepTitles[Number(number) - 1])
        say(`there is no step ${number}; the steps are 1 to ${stepTitles.length}`);
  }
  return mistakes;
}

/** Minutes as hours and minutes: `1:05`. */
const clock = (minutes: number): string =>
  `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`;
