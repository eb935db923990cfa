/** Replays recordings one after another, and reports each case's first difference and the totals. */
import { formatDifference } from '../../golden/difference.ts';
import type { CaseResult, ReplayOutcome } from './recorder.ts';
import { type Recording, writeRecording } from './recordings.ts';

export interface ReplayOptions {
  readonly case?: string;
  readonly kubernetes?: string;
  readonly write?: string;
}

/** Replays the recordings, and returns whether all cases passed. A new case only passes with `--write`. */
export async function replayAll(
  recordings: readonly Recording[],
  options: ReplayOptions,
  print: (line: string) => void,
): Promise<boolean> {
  const all: CaseResult[] = [];
  const versions = new Set<string>();
  for (const recording of recordings) {
    const replay = await recording.recorder?.replay(recording.content, options.case);
    if (!replay?.results.length) continue;
    const { kubernetes, results, renewed } = replay;
    if (options.kubernetes && kubernetes.replace(/^v/, '') !== options.kubernetes.replace(/^v/, ''))
      throw new Error(
        `You asked for ${options.kubernetes}, but the program in ORACLE_DIR or on the PATH is ${kubernetes}. To build the right one, unset ORACLE_DIR and install Go.`,
      );
    for (const result of results)
      if (result.is !== 'equal')
        print(`${recording.name} / ${result.name}${describeOutcome(result, options)}`);
    print(`${recording.name}: ${formatTotals(results, kubernetes)}`);
    if (options.write) writeRecording(recording, renewed, options.write);
    all.push(...results);
    versions.add(kubernetes);
  }
  const others = listUnreplayable(recordings);
  if (others.length > 0) print(`Can't replay these files (see docs/recordings.md): ${others.join(', ')}`);
  if (all.length === 0) {
    print(options.case ? `There's no case called "${options.case}".` : 'There are no cases to replay.');
    return false;
  }
  if (options.write) print(`Wrote the answers to ${options.write}.`);
  print(formatTotals(all, [...versions].join(' and ')));
  return all.every(({ is }) => is === 'equal' || is === 'history' || (is === 'new' && options.write));
}

/** Names the files that can't be replayed, or their folder if none of its files can. */
function listUnreplayable(recordings: readonly Recording[]): string[] {
  const folderOf = ({ name }: Recording): string => name.replace(/\/.*/, '/');
  const replayed = new Set(recordings.filter(({ recorder }) => recorder).map(folderOf));
  const others = recordings.filter(({ recorder }) => !recorder);
  return [...new Set(others.map((each) => (replayed.has(folderOf(each)) ? each.name : folderOf(each))))];
}

function describeOutcome(outcome: ReplayOutcome, { write }: ReplayOptions): string {
  if (outcome.is === 'unplayed') return `\n    Couldn't replay it, so it stays as it is. ${outcome.why}`;
  if (!('difference' in outcome))
    return write ? ' is new.' : ' has no answer yet. Add --write FOLDER to record it.';
  return `${outcome.is === 'history' ? ' (history)' : ''}\n${formatDifference(outcome.difference, 'real')}`;
}

const LABELS = {
  different: 'different',
  history: 'different but marked history',
  new: 'new',
  unplayed: 'not replayed',
};

function formatTotals(results: readonly CaseResult[], kubernetes: string): string {
  const count = (kind: string): number => results.filter(({ is }) => is === kind).length;
  if (count('new') === results.length) return `${results.length} new on ${kubernetes}`;
  const rest = Object.entries(LABELS).flatMap(([kind, label]) =>
    count(kind) ? `${count(kind)} ${label}` : [],
  );
  return [`equal ${count('equal')} of ${results.length} on ${kubernetes}`, ...rest].join(', ');
}
