/**
 * A container's log on the node's disk: each line with its time and stream. The kubelet reads it.
 * Source: kubernetes/design-proposals, kubelet-cri-logging; containerd 2.1, internal/cri/io/logger.go.
 */

import { firstBytes, isLongerThan } from '../../api/encoding/utf8-length.ts';
import { errnoOf } from '../../linux/errno.ts';
import { file, place, type RegularFile, writeText } from '../../linux/files.ts';
import { logFileAt, loggedContainers } from '../../linux/log-files.ts';
import { diskOf } from '../../linux/machine.ts';
import type { Output } from '../../linux/streams.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { type Micros, rfc3339Micro } from '../../sim/time.ts';
import { type Node, nodeNameOf, type Task } from './task.ts';

/**
 * The maximum size of a log. It protects the browser's memory if a log grows faster than the kubelet rotates
 * it.
 */
const LENGTH_MAX = 32 * 1_048_576;
/** The size at which containerd splits a line (`max_container_log_line_size`). */
const LINE_BYTES_MAX = 16_384;
/**
 * The size of containerd's read buffer. An unfinished line's length is only checked when the buffer is full.
 */
const BUFFER_BYTES = 4_096;
/** The capacity of the two pipes between a container and containerd. When they're full, the writer blocks. */
const UNREAD_LENGTH_MAX = 2 * 65_536;

const LAST_LINE_MAX = 200;

type Stream = 'stdout' | 'stderr';

export const logPathOf = ({ sandbox, config }: Task): string =>
  `${sandbox.config.logDirectory}/${config.logPath}`;

export const logFileOf = (node: Node, task: Task): RegularFile | undefined =>
  logFileAt(diskOf(node.sim, nodeNameOf(node)), logPathOf(task));

export class ContainerLog {
  /** The start of the last finished line. */
  lastLine = '';
  readonly #node: Node;
  readonly #task: Task;
  #file: RegularFile = file('');
  readonly #now: () => Micros;
  /** Each stream's unfinished last line. */
  readonly #rest = { stdout: '', stderr: '' };
  /** What the container has printed while containerd was stopped. */
  readonly #unread = { stdout: '', stderr: '' };
  readonly #blockedWriters: (() => void)[] = [];

  constructor(node: Node, task: Task, now: () => Micros) {
    this.#node = node;
    this.#task = task;
    this.#now = now;
    this.reopen();
    loggedContainers(node.sim).add(task.id);
  }

  /**
   * Opens or creates the log file. After a rotation or deletion, lines go to the old file until this is
   * called.
   */
  reopen(): void {
    const disk = diskOf(this.#node.sim, nodeNameOf(this.#node));
    const path = logPathOf(this.#task);
    errnoOf(() => {
      this.#file = logFileAt(disk, path) ?? place(disk, path, file('', 0o640));
    });
  }

  output(stream: Stream): Output {
    return {
      write: (text, wait) => {
        this.write(stream, text);
        if (this.#unread[stream].length <= UNREAD_LENGTH_MAX) return undefined;
        return wait<void>('containerd to read its output', (wake) => this.#blockedWriters.push(wake));
      },
    };
  }

  write(stream: Stream, text: string): void {
    if (this.#now() > (this.#node.stoppedAt ?? Number.POSITIVE_INFINITY)) {
      this.#unread[stream] += text;
      return;
    }
    const lines = (this.#rest[stream] + text).split('\n');
    const unfinished = lines.pop() ?? '';
    this.lastLine = lines.at(-1)?.slice(0, LAST_LINE_MAX) ?? this.lastLine;
    const entries = lines.flatMap((line) => entriesOf(line.replace(/\r$/, ''), 'F'));
    const { parts, rest } = splitLine(unfinished, LINE_BYTES_MAX + BUFFER_BYTES - 1);
    this.#rest[stream] = rest;
    this.#add(stream, [...entries, ...parts]);
  }

  /** Resumes logging after containerd restarts. The buffered lines are written with the current time. */
  resume(): void {
    this.reopen();
    for (const stream of ['stdout', 'stderr'] as const) {
      this.write(stream, this.#unread[stream]);
      this.#unread[stream] = '';
    }
    for (const wake of this.#blockedWriters.splice(0)) wake();
  }

  /** The unfinished last line of standard output. */
  get line(): string {
    return this.#rest.stdout;
  }

  /** Writes out any unfinished last lines. */
  end(): void {
    for (const stream of ['stdout', 'stderr'] as const) {
      if (this.#rest[stream]) this.#add(stream, entriesOf(this.#rest[stream], 'P'));
      this.#rest[stream] = '';
    }
  }

  #add(stream: string, entries: readonly string[]): void {
    if (entries.length === 0) return;
    const now = this.#now();
    const time = rfc3339Micro(now).replace('Z', '000Z');
    const text = entries.map((entry) => `${time} ${stream} ${entry}\n`).join('');
    if (this.#file.text.length > LENGTH_MAX) {
      this.#file.text = this.#file.text.slice(-LENGTH_MAX / 2).replace(/^[^\n]*\n/, '');
      notesOf(this.#node.sim).add(
        notSimulated('log files of more than 32 MiB', 'Their oldest lines are dropped here.'),
      );
    }
    writeText(this.#file, text, now);
  }
}

/**
 * Splits a line into log entries. An entry's tag is F if a line break follows it, and P (partial) otherwise.
 */
function entriesOf(line: string, lastTag: 'F' | 'P'): string[] {
  const { parts, rest } = splitLine(line, LINE_BYTES_MAX);
  return [...parts, `${lastTag} ${rest}`];
}

/** Splits `P` (partial) entries off the start of a line, until at most `restBytesMax` bytes are left. */
function splitLine(line: string, restBytesMax: number): { parts: string[]; rest: string } {
  const parts: string[] = [];
  let rest = line;
  while (isLongerThan(rest, restBytesMax)) {
    const part = firstBytes(rest, LINE_BYTES_MAX);
    parts.push(`P ${part}`);
    rest = rest.slice(part.length);
  }
  return { parts, rest };
}
