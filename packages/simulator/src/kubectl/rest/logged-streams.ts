/** Records the data that's sent and received during a `kubectl exec`, `attach` or `port-forward`. */
import type { PortForwarder, ProcessStream } from '../../api/client/pod-streams.ts';
import { isStream, logStreamEvent, type StreamEvent } from '../../api/client/stream-log.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { CommandError } from '../errors/errors.ts';
import type { LocalServer } from '../terminal/local-ports.ts';

type Log = (event: StreamEvent) => void;
type Listener = LocalServer & { readonly text?: (line: string) => string };

/**
 * Makes a stream log its traffic, by wrapping its methods in place. Throws a CommandError if `body` isn't a
 * stream.
 */
export function logStream<T>(body: T, sim: Simulation): T {
  if (!isStream(body))
    throw new CommandError('unable to upgrade connection: the server answered without switching protocols');
  const stream = body as Partial<ProcessStream & PortForwarder<Listener>>;
  const log: Log = (event) => logStreamEvent(body as object, sim, event);
  if (stream.write) logProcess(stream as ProcessStream, log);
  if (stream.connect) logPorts(stream as PortForwarder<Listener>, log);
  return body;
}

function logProcess(stream: ProcessStream, log: Log): void {
  const { output } = stream;
  const write = stream.write.bind(stream);
  const endInput = stream.endInput.bind(stream);
  const receive = output.receive.bind(output);
  stream.write = (text) => {
    log({ kind: 'stdin', text });
    write(text);
  };
  stream.endInput = () => {
    log({ kind: 'stdin-closed' });
    endInput();
  };
  output.receive = async () => {
    const piece = await receive();
    log(piece ? { kind: piece.stream, text: piece.text } : { kind: 'exited' });
    return piece;
  };
}

function logPorts(forwarder: PortForwarder<Listener>, log: Log): void {
  const connect = forwarder.connect.bind(forwarder);
  let connections = 0;
  forwarder.connect = async (port) => {
    const outcome = await connect(port);
    const connection = connections++;
    log({ kind: 'connected', connection, port, ...('error' in outcome && outcome) });
    return 'error' in outcome ? outcome : { listener: loggedListener(outcome.listener, connection, log) };
  };
}

function loggedListener(listener: Listener, connection: number, log: Log): Listener {
  const { http, text } = listener;
  // A listener with neither method is a real socket, which isn't logged.
  if (!http && !text) return listener;
  return {
    ...listener,
    ...(http && {
      async http(request, wait) {
        log({ kind: 'sent', connection, message: request });
        const message = await http(request, wait);
        log({ kind: 'received', connection, message });
        return message;
      },
    }),
    ...(text && {
      text(line) {
        log({ kind: 'sent', connection, message: line });
        const message = text(line);
        log({ kind: 'received', connection, message });
        return message;
      },
    }),
  };
}
