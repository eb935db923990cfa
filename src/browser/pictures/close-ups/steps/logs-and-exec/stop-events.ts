import type { Run } from '../../../../../explain/questions/run.ts';
import { justBefore, type StopEvents } from '../../stop-events.ts';
import { buildBeats, isLeadIn } from './beats.ts';
import { type Facts, findDrawnCommands } from './facts.ts';

export function findStopEvents(run: Run, pod: string, facts: Facts): StopEvents {
  const commands = findDrawnCommands(run, pod);
  const beats = buildBeats(facts).map((beat) => {
    const command = commands.find(({ verb }) => verb === beat.trip.verb);
    return [beat.name, isLeadIn(beat) ? justBefore(command?.started) : command?.finished];
  });
  return {
    Pod: justBefore(commands[0]?.started),
    ...Object.fromEntries(beats),
    Later: run.events.at(-1),
  };
}
