/** kubectl's side of exec, attach and port-forward, over WebSockets. Source: client-go/tools/remotecommand/websocket.go. */
import type { Agent, IncomingMessage } from 'node:http';
import { Duplex } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { OutputPiece, ProcessStream } from '@one-pod/simulator/api/client/pod-streams.ts';
import type { ApiStatus } from '@one-pod/simulator/api/status.ts';
import { Channel } from '@one-pod/simulator/sim/channel.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { WebSocket } from 'ws';
import { channels, messageOn, V4, V5 } from './channels.ts';

/** Resolves with a paused socket, or with the response if the server refuses. */
export function openWebSocket(
  url: URL,
  headers: Readonly<Record<string, string>>,
  agent: Agent,
): Promise<WebSocket | IncomingMessage> {
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, [V5, V4], { headers, agent, perMessageDeflate: false });
    socket.on('error', reject).once('unexpected-response', (_, response) => resolve(response));
    socket.once('open', () => {
      socket.pause();
      resolve(socket);
    });
  });
}

/**
 * Wraps the socket of an exec or attach as a ProcessStream. `reads` never fires, because the protocol doesn't
 * say when the process waits for input.
 */
export function remoteProcess(sim: Simulation, socket: WebSocket): ProcessStream {
  const output = new Channel<OutputPiece>(sim, 'output of a process');
  const decoders = { stdout: new StringDecoder(), stderr: new StringDecoder() };
  const stream = {
    output,
    reads: new Channel<true>(sim, 'reads of a process'),
    exitCode: undefined as number | undefined,
    error: 'lost connection to pod' as string | undefined,
    write: (text: string) => socket.send(messageOn(channels.stdin, text)),
    endInput: () => socket.send(Buffer.of(channels.close, channels.stdin)),
    close() {
      stream.error = undefined;
      socket.terminate();
    },
  };
  socket.on('message', (message: Buffer) => {
    const bytes = message.subarray(1);
    if (bytes.length === 0) return;
    if (message[0] === channels.error)
      return void Object.assign(stream, exitStatusOf(JSON.parse(String(bytes))));
    const name = message[0] === channels.stderr ? 'stderr' : 'stdout';
    output.send({ stream: name, text: decoders[name].write(bytes) });
  });
  socket.once('close', () => {
    output.close();
    stream.reads.close();
  });
  socket.resume();
  return stream;
}

function exitStatusOf({
  status,
  reason,
  message,
  details,
}: ApiStatus): Pick<ProcessStream, 'exitCode' | 'error'> {
  if (status === 'Success') return { exitCode: 0, error: undefined };
  if (String(reason) !== 'NonZeroExitCode') return { exitCode: 1, error: message };
  return { exitCode: Number(details?.causes?.[0]?.message), error: undefined };
}

/**
 * Wraps the socket of a port-forward as a byte stream. Skips each channel's first message, which is just the
 * port.
 */
export function remotePort(socket: WebSocket): Duplex {
  const [DATA, ERROR] = [0, 1];
  const unannounced = new Set([DATA, ERROR]);
  const stream = new Duplex({
    read: () => socket.resume(),
    write: (bytes: Buffer, _encoding, done) => socket.send(messageOn(DATA, bytes), done),
    destroy(error, done) {
      socket.terminate();
      done(error);
    },
  });
  socket.on('message', (message: Buffer) => {
    if (unannounced.delete(message[0] ?? DATA)) return;
    if (message[0] === ERROR) stream.destroy(new Error(String(message.subarray(1))));
    else stream.push(message.subarray(1));
  });
  socket.once('close', () => stream.push(null));
  return stream;
}
