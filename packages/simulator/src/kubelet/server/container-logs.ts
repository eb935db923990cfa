/** Reads a container's log file, as `kubectl logs` asks. Source: k8s.io/cri-client/pkg/logs/logs.go, 1.36.4. */

import type { OutputPiece, OutputStream } from '../../api/client/pod-streams.ts';
import { firstBytes, utf8Length } from '../../api/encoding/utf8-length.ts';
import {
  type LogLine,
  logFileAt,
  logFormatter,
  loggedContainers,
  missingLogError,
  parseLogLines,
  summaryOf,
} from '../../linux/log-files.ts';
import { Channel } from '../../sim/channel.ts';
import { type Notes, notesOf, notSimulated } from '../../sim/notes.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { EPOCH_SECONDS, parseRfc3339 } from '../../sim/time.ts';
import type { KubeletCore } from '../kubelet-core.ts';

type Query = Readonly<Record<string, string>>;

interface Source {
  readonly pod: string;
  readonly container: string;
  readonly id: string;
  readonly path: string;
}

/** Returns a container's log as text, or with `follow=true`, as a stream that ends with the container. */
export function readLog(
  kubelet: KubeletCore,
  source: Source,
  query: Query,
  isRunning: () => Promise<boolean>,
): string | OutputStream {
  const { sim, disk, emit } = kubelet;
  const file = logFileAt(disk, source.path);
  if (!file && loggedContainers(sim).has(source.id)) {
    emit('log.read', { ...source, sent: 0 });
    return missingLogError(disk, source.path);
  }
  const writer = new LogWriter(query, notesOf(sim));
  const all = parseLogLines(file?.text ?? '');
  const pieces = selectLines(all, sim, query)
    .map((line) => writer.format(line))
    .filter(Boolean);
  emit('log.read', { ...source, log: summaryOf(all), sent: pieces.length });
  return query.follow === 'true' ? follow(kubelet, source.path, pieces, writer, isRunning) : pieces.join('');
}

/** Formats the lines of one response, up to its `limitBytes`. */
class LogWriter {
  readonly #format: (line: LogLine) => string;
  readonly #notes: Notes;
  #bytesLeft: number;

  constructor({ timestamps, limitBytes }: Query, notes: Notes) {
    this.#notes = notes;
    this.#format = logFormatter(timestamps === 'true');
    this.#bytesLeft = Number(limitBytes ?? Number.POSITIVE_INFINITY);
  }

  get isFull(): boolean {
    return this.#bytesLeft <= 0;
  }

  format(line: LogLine): string {
    const text = this.#format(line);
    const allowed = firstBytes(text, this.#bytesLeft);
    if (allowed !== text && utf8Length(allowed) < this.#bytesLeft)
      this.#notes.add(
        notSimulated('a byte limit that splits a character', 'The whole character is left out here.'),
      );
    this.#bytesLeft -= utf8Length(text);
    return allowed;
  }
}

function selectLines(
  lines: LogLine[],
  sim: Simulation,
  { tailLines, sinceSeconds, sinceTime }: Query,
): LogLine[] {
  const now = EPOCH_SECONDS + sim.now / 1_000_000;
  const since = sinceTime ? parseRfc3339(sinceTime) : sinceSeconds ? now - Number(sinceSeconds) : undefined;
  const recent = since === undefined ? lines : lines.filter(({ time }) => secondsOf(time) >= since);
  if (tailLines === undefined) return recent;
  return Number(tailLines) === 0 ? [] : recent.slice(-Number(tailLines));
}

const secondsOf = (time: string): number => (parseRfc3339(time) ?? 0) + Number(/\.\d+/.exec(time)?.[0] ?? 0);

/** How often to check whether the container has ended, while following its log. */
const STATE_CHECK_INTERVAL = '1s';

function follow(
  { sim, disk }: KubeletCore,
  path: string,
  initialLines: readonly string[],
  writer: LogWriter,
  isRunning: () => Promise<boolean>,
): OutputStream {
  const output = new Channel<OutputPiece>(sim, 'lines of a log');
  const send = (text: string): void => output.send({ stream: 'stdout', text });
  for (const text of initialLines) send(text);
  if (writer.isFull) output.close();
  let log = logFileAt(disk, path);
  let offset = log?.text.length ?? 0;
  const sendNewLines = (): void => {
    if (!log) return;
    if (log.text.length < offset) offset = 0;
    const text = log.text.slice(offset);
    offset = log.text.length;
    for (const line of parseLogLines(text)) {
      send(writer.format(line));
      if (writer.isFull) close();
    }
  };
  const close = (): void => {
    log?.readers?.delete(sendNewLines);
    output.close();
  };
  log?.readers?.add(sendNewLines);
  sim.spawn('follow a log', async () => {
    while (!output.closed && (await isRunning())) {
      await sim.sleep(STATE_CHECK_INTERVAL);
      const reopened = logFileAt(disk, path);
      if (!reopened || reopened === log) continue;
      log?.readers?.delete(sendNewLines);
      [log, offset] = [reopened, 0];
      log.readers?.add(sendNewLines);
      sendNewLines();
    }
    close();
  });
  return { output, close };
}
