/** Starts the cluster that the reader's prompt talks to. Like run.ts, this file runs in the sandbox. */
import { replayCommand } from '../../../runtime/replay/rewind.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import { type ExecutedCommand, startMystery } from './run.ts';
import type { MysteryVariant } from './variant.ts';

/** A reader's command, and how the console shows it. */
export interface ReplayedCommand extends TypedCommand {
  readonly shown: string;
}

/** How many of the latest commands to print. A program's output is limited. */
const PRINTED_MAX = 60;
const CHARS_MAX = 8_000;

/** Sets the mystery up, and repeats the reader's commands. Prints the symptom and each command as a line of JSON. */
export async function showMystery(
  variant: MysteryVariant,
  commands: readonly ReplayedCommand[],
): Promise<void> {
  const { cluster, symptom } = await startMystery(variant);
  const repeated: ExecutedCommand[] = [];
  for (const command of commands) {
    const result = await replayCommand(cluster, command);
    if (result)
      repeated.push({
        line: command.shown,
        output: result.stdout + result.stderr,
        exitCode: command.exitCode,
      });
  }
  for (const { line, output, exitCode } of [...symptom, ...repeated.slice(-PRINTED_MAX)])
    console.log(JSON.stringify({ line: truncate(line), output: truncate(output), exitCode }));
}

const truncate = (text: string): string =>
  text.length > CHARS_MAX ? `${text.slice(0, CHARS_MAX)}\n…` : text;
