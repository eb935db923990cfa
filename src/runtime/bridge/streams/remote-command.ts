/** The protocol of exec and attach, over a WebSocket or SPDY. Source: apimachinery/pkg/util/remotecommand/constants.go. */
import type { Duplex } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';
import type { WebSocket } from 'ws';
import { channels, messageOn } from './channels.ts';
import { createLineEditor } from './line-editor.ts';
import type { StreamSession } from './session.ts';
import { acceptSpdy } from './spdy.ts';

interface Client {
  send(stream: 'stdout' | 'stderr' | 'error', text: string): void;
  close(): void;
}

export function commandOverWebSocket(socket: WebSocket, session: StreamSession, isAttach: boolean): void {
  const send: Client['send'] = (stream, text) => socket.send(messageOn(channels[stream], text));
  // An empty message tells the client that the streams are ready.
  send((['stdout', 'stderr'] as const).find((stream) => session.has(stream)) ?? 'error', '');
  const stdin = connect(session, { send, close: () => socket.close(1000) }, isAttach);
  socket.on('message', (message: Buffer) => {
    if (message[0] === channels.stdin) stdin(message.subarray(1));
    else if (message[0] === channels.close && message[1] === channels.stdin)
      session.write({ type: 'stdin-closed' });
  });
}

/**
 * Serves exec or attach over SPDY. Starts once the client has opened all its streams, such as stdin and
 * stdout.
 */
export function commandOverSpdy(socket: Duplex, session: StreamSession, isAttach: boolean): void {
  const asked = ['stdin', 'stdout', ...(session.has('tty') ? [] : ['stderr'])].filter((name) =>
    session.has(name),
  );
  const missing = new Set(['error', ...asked, ...(session.has('tty') ? ['resize'] : [])]);
  const streams = new Map<string, Duplex>();
  acceptSpdy(socket, (stream, headers) => {
    const type = headers.get('streamtype') ?? '';
    if (type !== 'stdin') stream.resume();
    if (!missing.delete(type)) return;
    streams.set(type, stream);
    if (missing.size > 0) return;
    const client: Client = {
      send: (name, text) => streams.get(name)?.write(text),
      close() {
        for (const each of streams.values()) each.end();
      },
    };
    const stdin = connect(session, client, isAttach);
    streams
      .get('stdin')
      ?.on('data', stdin)
      .on('end', () => session.write({ type: 'stdin-closed' }));
  });
}

/** Sends the process's output and its exit code to the client. Returns the function that takes its input. */
function connect(session: StreamSession, client: Client, isAttach: boolean): (bytes: Buffer) => void {
  const tty = session.has('tty');
  let awaitsInput = false;
  const show = (text: string): void => client.send('stdout', text.replace(/\r?\n/g, '\r\n'));
  const enter = (text: string): void => {
    awaitsInput = false;
    session.write({ type: 'stdin', text });
  };
  const exit = (exitCode: number, error?: string): void => {
    client.send('error', JSON.stringify(statusOf(isAttach ? 0 : exitCode, error)));
    client.close();
  };
  session.listen((output) => {
    if (output.type === 'awaits-input') awaitsInput = true;
    else if (output.type === 'exited') exit(output.exitCode, output.error);
    else if (output.type === 'output' && tty) show(output.text);
    else if (output.type === 'output' && session.has(output.stream)) client.send(output.stream, output.text);
  });
  // The engine's shells have no job control, so interrupting a command ends the session.
  const interrupt = (): void => (awaitsInput ? enter('\n') : exit(130));
  const handleInput = tty ? createLineEditor({ show, enter, interrupt }) : enter;
  const decoder = new StringDecoder();
  return (bytes) => handleInput(decoder.write(bytes));
}

function statusOf(exitCode: number, error: string | undefined): object {
  if (error) return { metadata: {}, status: 'Failure', message: error, reason: 'InternalError', code: 500 };
  if (exitCode === 0) return { metadata: {}, status: 'Success' };
  return {
    metadata: {},
    status: 'Failure',
    message: `command terminated with non-zero exit code: ${exitCode}`,
    reason: 'NonZeroExitCode',
    details: { causes: [{ reason: 'ExitCode', message: String(exitCode) }] },
  };
}
