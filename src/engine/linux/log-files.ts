/** Containers' log files, which containerd writes and the kubelet reads. */
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import { type Directory, nodeAt, parentOf, type RegularFile } from './files.ts';

/** The ids of the containers whose log file has been created. A deferred server doesn't have one yet. */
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
  /** Without its line break. */
  readonly text: string;
  /** Whether the container printed no line break after it. */
  readonly isPartial: boolean;
}

export const logLinesIn = (log: string): LogLine[] =>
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

/** What the trace keeps of a log file. */
export interface LogSummary {
  readonly lines: number;
  /** Up to three lines, each cut to 200 characters. */
  readonly lastLines: readonly string[];
}

export const summaryOf = (lines: readonly LogLine[]): LogSummary =>
  Object.freeze({
    lines: lines.length,
    lastLines: Object.freeze(lines.slice(-3).map(({ text }) => text.slice(0, 200))),
  });
