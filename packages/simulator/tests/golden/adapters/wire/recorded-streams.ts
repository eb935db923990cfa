/** Replays the container's side of a recorded exec, attach or port-forward. */
import { isUtf8 } from 'node:buffer';
import type { ApiResponse } from '../../../../src/api/client/client.ts';
import type { OutputPiece, PortForwarder } from '../../../../src/api/client/pod-streams.ts';
import { logStreamEvent } from '../../../../src/api/client/stream-log.ts';
import type { ApiStatus } from '../../../../src/api/status.ts';
import { localPorts } from '../../../../src/kubectl/terminal/local-ports.ts';
import type { Listener } from '../../../../src/linux/network.ts';
import { Channel } from '../../../../src/sim/channel.ts';
import type { Simulation } from '../../../../src/sim/simulation.ts';
import { micros } from '../../../../src/sim/time.ts';
import type { RecordedExchange } from './exchanges.ts';
import { type StreamMessage, streamMessages } from './stream-messages.ts';

/**
 * Returns everything that the client or server sent on a channel (`lane`), such as 'stdout'. If that isn't
 * valid UTF-8, bytes from 0x80 up become U+DC80 to U+DCFF, as in wire/streams/stream-parts.ts.
 */
export function textOn(messages: readonly StreamMessage[], dir: string, lane: string): string {
  const latin1 = messages
    .flatMap((each) => (each.isData && each.dir === dir && each.lane === lane ? each.text : []))
    .join('');
  const bytes = Buffer.from(latin1, 'latin1');
  return isUtf8(bytes)
    ? bytes.toString()
    : latin1.replace(/[\x80-\xff]/g, (byte) => String.fromCharCode(0xdc00 + byte.charCodeAt(0)));
}

export function recordedProcess(sim: Simulation, { connection, response }: RecordedExchange): ApiResponse {
  const messages = streamMessages(connection).filter(({ dir, isData }) => dir === 'server' && isData);
  const output = new Channel<OutputPiece>(sim, 'recorded output');
  for (const message of messages)
    sim.after(micros(Math.max(1, message.us - response.us)), () => {
      const stream = message.lane;
      if (stream === 'stdout' || stream === 'stderr')
        output.send({ stream, text: textOn([message], 'server', stream) });
      else output.close();
    });
  const status: Partial<ApiStatus> = JSON.parse(textOn(messages, 'server', 'error') || '{}');
  const body = {
    output,
    reads: new Channel(sim, 'recorded reads'),
    close: () => output.close(),
    write: () => {},
    endInput: () => {},
    exitCode: status.reason === 'NonZeroExitCode' ? Number(status.details?.causes?.[0]?.message) : 0,
    error: status.code ? status.message : undefined,
  };
  return { status: 200, headers: {}, body };
}

export class RecordedPorts implements PortForwarder<Listener> {
  readonly #exchange: RecordedExchange;
  readonly #messages: readonly StreamMessage[];
  #connections = 0;

  constructor(exchange: RecordedExchange) {
    this.#exchange = exchange;
    this.#messages = streamMessages(exchange.connection);
  }

  async connect(): Promise<{ listener: Listener } | { error: string }> {
    const id = this.#connections++;
    const error = textOn(this.#messages, 'server', `error ${id}`);
    return error ? { error } : { listener: { text: () => textOn(this.#messages, 'server', `data ${id}`) } };
  }

  /** Replays the user's side: connects to the local port at the recorded times, and finally sends Ctrl-C. */
  async replayClient(sim: Simulation): Promise<void> {
    const { connection, response } = this.#exchange;
    const startedAt = sim.now;
    const until = (us: number) => sim.sleep(micros(Math.max(0, us - response.us - (sim.now - startedAt))));
    const [accept] = localPorts(sim).values();
    for (const { dir, us, lane, text, isData } of this.#messages) {
      if (dir !== 'client' || isData || !lane.startsWith('data') || !text.startsWith('open')) continue;
      await until(us);
      const listener: Listener | undefined = await accept?.();
      listener?.text?.(textOn(this.#messages, 'client', lane));
    }
    await until(connection.closed?.[0]?.us ?? 0);
    logStreamEvent(this, sim, { kind: 'interrupted' });
  }
}
