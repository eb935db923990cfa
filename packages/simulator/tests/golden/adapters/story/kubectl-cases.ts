/** Compares kubectl's output in a replay with the recording. */
import type { Comparison } from '../../adapter.ts';
import { wasInterrupted } from './commands.ts';
import { compareLanes, type LaneItem } from './lanes.ts';
import { normalizeOutput } from './normalize-output.ts';
import type { Playback } from './playback.ts';

/** Compares each command's stdout, stderr and exit code, ignoring kubectl's log lines. */
export function compareCommands({ results }: Playback): Comparison {
  const normalizeResult = (stdout: string, stderr: string, exitCode: number | null) => ({
    stdout: normalizeOutput(stdout),
    stderr: normalizeOutput(stderr.replace(/^[IWE]\d{4} .*\n(?:(?![a-z]|Error|The ).*\n)*/gm, '')),
    exitCode,
  });
  return {
    expected: results.map(({ command: { stdout, stderr, exit } }) => normalizeResult(stdout, stderr, exit)),
    actual: results.map(({ command, result: { stdout, stderr, exitCode } }) =>
      normalizeResult(stdout, stderr, wasInterrupted(command) ? command.exit : exitCode),
    ),
    confirms: results.length > 0 ? ['command.finished'] : [],
  };
}

/**
 * Compares the lines of `kubectl get -w`, in order for each object. Skips a line that repeats the previous
 * one, because `comparePodStates` covers changes that no column shows.
 */
export function compareWatchLines({ recording, watched }: Playback): Comparison {
  const inLanes = (lines: readonly { readonly command: string; readonly line: string }[]): LaneItem[] => {
    const last = new Map<string, string>();
    return lines.flatMap(({ command, line }) => {
      const [what = ''] = normalizeOutput(line);
      const lane = `${command}: ${line.split(' ')[0]}`;
      if (!what || last.get(lane) === what) return [];
      last.set(lane, what);
      return { at: 0, lane, what };
    });
  };
  const printed = [...watched].flatMap(([command, text]) =>
    text.split('\n').map((line) => ({ command, line })),
  );
  return compareLanes(recording, inLanes(recording.kubectlWatch ?? []), inLanes(printed));
}
