/** Containers' log files, which containerd writes and the kubelet reads. */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import { type Directory, nodeAt, parentOf, type RegularFile } from './files.ts';

/**
 * The ids of the containers that have a log file. A server that the simulator starts lazily has none until it
 * starts.
 */
export const loggedContainers: PerSimulation<Set<string>> = perSimulation(() => new Set());

export function logFileAt(disk: Directory, path: string): RegularFile | undefined {
  const node = nodeAt(disk, path);
  return node?.kind === 'file' ? node : undefined;
}

export function missingLogError(disk: Directory, path: string): string {
  let missing = path;
  while (!nodeAt(disk, parentOf(missing))) missing = parentOf(missing);
  return `failed to try resolving symlinks in path "${path}": lstat ${missing}: no such file or directory`;
}

export interface LogLine {
  readonly time: string;
  readonly stream: string;
  /** The line's text, without the line break. */
  readonly text: string;
  /** Whether the container printed the text without a final line break. */
  readonly isPartial: boolean;
}

export const parseLogLines = (log: string): LogLine[] =>
  Array.from(
    log.matchAll(/^(\S+) (stdout|stderr) ([FP]) ([^\n]*)/gm),
    ([, time = '', stream = '', tag, text = '']) => ({ time, stream, text, isPartial: tag === 'P' }),
  );

/** Returns a function that formats a log's lines, in order. Only the first part of a split line gets a timestamp. */
export function logFormatter(hasTimestamps: boolean): (line: LogLine) => string {
  let isNewLine = true;
  return ({ time, text, isPartial }) => {
    const prefix = hasTimestamps && isNewLine ? `${time} ` : '';
    isNewLine = !isPartial;
    return `${prefix}${text}${isPartial ? '' : '\n'}`;
  };
}

/** The summary of a log file that is recorded in the trace. */
export interface LogSummary {
  readonly lines: number;
  /** The last three lines, each cut to 200 characters. */
  readonly lastLines: readonly string[];
}

export const summaryOf = (lines: readonly LogLine[]): LogSummary =>
  Object.freeze({
    lines: lines.length,
    lastLines: Object.freeze(lines.slice(-3).map(({ text }) => text.slice(0, 200))),
  });
