/**
 * Splits the kubectl commands into beats. Each beat is one phase of the animation, with a stop of its own.
 */
import type { CommandTrip, Facts, LogFileSummary } from './facts.ts';
import type { Situation } from './situation.ts';

export interface CommandBeat {
  readonly name: 'Get' | 'File' | 'Call' | 'Exec' | 'Write' | 'Logs' | 'Attach' | 'Forward';
  readonly trip: CommandTrip;
  readonly situation: Situation;
  /** What's in the log file, if the trace shows it. */
  readonly log: LogFileSummary | undefined;
}

const names = {
  get: 'Get',
  exec: 'Exec',
  logs: 'Logs',
  attach: 'Attach',
  'port-forward': 'Forward',
} as const;

export function buildBeats({ trips }: Facts): CommandBeat[] {
  const firstCall = trips.find(({ isConnected }) => isConnected);
  return trips.flatMap((trip) => {
    const { verb, before, after, log, logAfter, failure } = trip;
    const hasWrite = !failure && log !== undefined && logAfter !== undefined;
    const beats: CommandBeat[] = [{ name: names[verb], trip, situation: hasWrite ? before : after, log }];
    if (trip === firstCall) {
      // Don't show the output of `logs -f` yet, because it includes lines written after the call.
      const earlier = { trip, situation: before, log: verb === 'logs' && trip.isStream ? undefined : log };
      beats.unshift({ name: 'Call', ...earlier });
      if (earlier.log?.lines) beats.unshift({ name: 'File', ...earlier });
    }
    if (hasWrite) beats.push({ name: 'Write', trip, situation: after, log: logAfter });
    return beats;
  });
}

/** Whether the beat comes before its command's result: it shows the log file or the call to the kubelet. */
export const isLeadIn = ({ name }: CommandBeat): boolean => name === 'File' || name === 'Call';

/** How many lines the log gained while an exec's program ran. */
export const logGrowthOf = ({ log, logAfter }: CommandTrip): number =>
  Math.max(0, (logAfter?.lines ?? 0) - (log?.lines ?? 0));

export const formatLineCount = (count: number): string => `${count}\u00a0${count === 1 ? 'line' : 'lines'}`;
