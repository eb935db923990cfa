/**
 * A container's log on the node's disk: each line with its time and stream. The kubelet reads it.
 * Source: kubernetes/design-proposals, kubelet-cri-logging; containerd 2.1, internal/cri/io/logger.go.
 */
import { errnoOf } from '../../linux/errno.ts';
import { file, place, type RegularFile, writeText } from '../../linux/files.ts';
import { logFileAt, loggedContainers } from '../../linux/log-files.ts';
import { diskOf } from '../../linux/machine.ts';
import type { Output } from '../../linux/streams.ts';
import { type Micros, rfc3339Micro } from '../../sim/time.ts';
import { type Node, nodeNameOf, type Task } from './task.ts';

/** The kubelet rotates a log that's longer (`containerLogMaxSize`). */
const LENGTH_MAX = 10 * 1_048_576;
/** What fits into the two pipes between a container and containerd. */
const UNREAD_LENGTH_MAX = 2 * 65_536;

type Stream = 'stdout' | 'stderr';

export const logPathOf = ({ sandbox, config }: Task): string =>
  `${sandbox.config.logDirectory}/${config.logPath}`;

export const logFileOf = (node: Node, task: Task): RegularFile | undefined =>
  logFileAt(diskOf(node.sim, nodeNameOf(node)), logPathOf(task));

export class ContainerLog {
  readonly #node: Node;
  readonly #task: Task;
  #file: RegularFile = file('');
  readonly #now: () => Micros;
  /** Text of each stream that has no end of line yet. */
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

  /** Creates the file if it's missing. Until then, lines go to the file that was removed or renamed. */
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
    this.#rest[stream] = lines.pop() ?? '';
    this.#add(stream, lines);
  }

  /** containerd is back. The lines that have waited for it get the current time. */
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
      if (this.#rest[stream]) this.#add(stream, [this.#rest[stream]]);
      this.#rest[stream] = '';
    }
  }

  #add(stream: string, lines: readonly string[]): void {
    if (lines.length === 0) return;
    const now = this.#now();
    const time = rfc3339Micro(now).replace('Z', '000Z');
    const text = lines.map((line) => `${time} ${stream} F ${line}\n`).join('');
    if (this.#file.text.length > LENGTH_MAX)
      this.#file.text = this.#file.text.slice(-LENGTH_MAX / 2).replace(/^.*\n/, '');
    writeText(this.#file, text, now);
  }
}
