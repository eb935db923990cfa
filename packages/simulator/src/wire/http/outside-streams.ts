/** Logs, exec, attach and port-forward for clients outside the simulation, who can only exchange plain data. */
import type { TextRequest, TextResponse } from '../../api/client/http-text.ts';
import type {
  OutputPiece,
  OutputStream,
  PortForwarder,
  ProcessStream,
} from '../../api/client/pod-streams.ts';
import { Channel } from '../../sim/channel.ts';
import type { Simulation } from '../../sim/simulation.ts';

/**
 * A message for the program on a Pod's port: an HTTP request or a line of text. With neither, the client only
 * connects.
 */
export interface PortCall {
  readonly port: number;
  readonly request?: TextRequest;
  readonly line?: string;
}

export interface PortReply {
  readonly error?: string;
  readonly speaksHttp?: boolean;
  readonly response?: TextResponse;
  readonly text?: string;
}

/** What a client sends on an open stream. */
export type StreamInput =
  | { readonly type: 'stdin'; readonly text: string }
  | { readonly type: 'stdin-closed' }
  | { readonly type: 'port-call'; readonly id: number; readonly call: PortCall };

/** What a client gets on an open stream. */
export type StreamOutput =
  | ({ readonly type: 'output' } & OutputPiece)
  | { readonly type: 'awaits-input' }
  | { readonly type: 'exited'; readonly exitCode: number; readonly error?: string | undefined }
  | { readonly type: 'port-reply'; readonly id: number; readonly reply: PortReply };

export interface OpenStream {
  /** Forwards the stream's output to the client, and resolves when the stream ends. */
  run(): Promise<void>;
  handleInput?(input: StreamInput): void | Promise<void>;
  stop(): void;
}

interface Listener {
  http?(request: TextRequest & { readonly client: string }): TextResponse | Promise<TextResponse>;
  text?(line: string): string;
}

type Send = (output: StreamOutput) => void;

/** The stream in a response's body, or undefined for an ordinary body. */
export function streamIn(body: unknown, sim: Simulation, send: Send): OpenStream | undefined {
  const { output, reads, connect } = (body ?? {}) as Partial<ProcessStream & PortForwarder<Listener>>;
  if (reads instanceof Channel) return processStream(body as ProcessStream, sim, send);
  if (output instanceof Channel) return outputStream(body as OutputStream, send);
  return typeof connect === 'function' ? portStream(body as PortForwarder<Listener>, sim, send) : undefined;
}

const outputStream = (stream: OutputStream, send: Send): OpenStream => ({
  async run() {
    for (let piece = await stream.output.receive(); piece; piece = await stream.output.receive())
      send({ type: 'output', ...piece });
  },
  stop: () => stream.close(),
});

const processStream = (stream: ProcessStream, sim: Simulation, send: Send): OpenStream => ({
  async run() {
    sim.spawn('reads of a process', async () => {
      while (await stream.reads.receive()) send({ type: 'awaits-input' });
    });
    await outputStream(stream, send).run();
    send({ type: 'exited', exitCode: stream.exitCode ?? 0, error: stream.error });
  },
  handleInput(input) {
    if (input.type === 'stdin') stream.write(input.text);
    else if (input.type === 'stdin-closed') stream.endInput();
  },
  stop: () => stream.close(),
});

function portStream(ports: PortForwarder<Listener>, sim: Simulation, send: Send): OpenStream {
  const open = new Channel<never>(sim, 'a forwarded port');
  ports.onLost = () => open.close();
  return {
    run: () => open.receive(),
    async handleInput(input) {
      if (input.type === 'port-call')
        send({ type: 'port-reply', id: input.id, reply: await replyTo(input.call, ports) });
    },
    stop() {
      ports.close?.();
      open.close();
    },
  };
}

async function replyTo(
  { port, request, line }: PortCall,
  ports: PortForwarder<Listener>,
): Promise<PortReply> {
  const connection = await ports.connect(port);
  if ('error' in connection) return connection;
  const { http, text } = connection.listener;
  try {
    if (request && http) return { response: await http({ ...request, client: '127.0.0.1' }) };
  } catch (error) {
    if (!(error instanceof Error) || error.name !== 'ConnectionError') throw error;
    return { error: `error forwarding port ${port}: ${error.message.toLowerCase()}` };
  }
  if (line !== undefined && text) return { text: text(line) };
  return { speaksHttp: http !== undefined };
}
