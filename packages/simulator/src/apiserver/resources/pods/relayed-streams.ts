/**
 * Relays log, exec, attach and port-forward streams from a kubelet to the client.
 * Source: the recordings of a real cluster in golden/recordings/streams.
 */

import { apiServerAddress } from '../../../api/client/client.ts';
import type {
  OutputPiece,
  OutputStream,
  PortForwarder,
  ProcessStream,
} from '../../../api/client/pod-streams.ts';
import { Channel } from '../../../sim/channel.ts';
import type { Simulation } from '../../../sim/simulation.ts';
import { micros, seconds } from '../../../sim/time.ts';
import { type LostPart, NodeLink, type StreamRoute } from './node-link.ts';

/** How long `logs -f` survives an unreachable node. Only TCP keepalive detects the loss. */
const LOG_TIMEOUT = seconds(165);
/** How long exec and attach survive an unreachable node: kubectl's WebSocket read deadline. */
const PROCESS_TIMEOUT = seconds(61);
/** How long port-forward survives an unreachable node: about as long as Linux retransmits a ping. */
const PORTS_TIMEOUT = seconds(925);
const PORTS_PING_PERIOD = seconds(10);

const CLOSED = 'websocket: close 1006 (abnormal closure): unexpected EOF';

/** The error for a broken exec or attach. There's none if containerd stops: the kubelet reports success. */
function brokenProcessError(lost: LostPart): string | undefined {
  if (lost === 'containerd') return undefined;
  const why = lost === 'node' ? `read tcp 172.18.0.1:52044->${apiServerAddress}: i/o timeout` : CLOSED;
  return `error reading from error stream: next reader: ${why}`;
}

export function relayLog(route: StreamRoute, source: OutputStream): OutputStream {
  const { sim } = route.context.server;
  const output = new Channel<OutputPiece>(sim, 'lines of a log');
  const stream: OutputStream = { output, close: () => link.end() };
  const link = new NodeLink(route, {
    timeout: LOG_TIMEOUT,
    needsRuntime: false,
    onEnd({ lost }) {
      // Only losing the API server is an error. After other failures, the log just appears to be complete.
      if (lost === 'kube-apiserver') Object.assign(stream, { error: 'unexpected EOF' });
      source.close();
      output.close();
    },
  });
  pump(sim, link, source.output, output, () => link.end());
  return stream;
}

export function relayProcess(route: StreamRoute, source: ProcessStream): ProcessStream {
  const { sim } = route.context.server;
  const stream: ProcessStream = {
    output: new Channel(sim, 'output of a process'),
    reads: new Channel(sim, 'reads of a process'),
    exitCode: undefined,
    write: (text) => link.send(() => source.write(text)),
    endInput: () => link.send(() => source.endInput()),
    close() {
      link.send(() => source.close());
      link.end();
    },
  };
  const link = new NodeLink(route, {
    timeout: PROCESS_TIMEOUT,
    needsRuntime: true,
    onEnd({ exitCode, lost }) {
      Object.assign(stream, { exitCode, error: lost ? brokenProcessError(lost) : source.error });
      if (lost === 'kubelet' || lost === 'kube-apiserver') source.close();
      for (const channel of [stream.output, stream.reads, source.output, source.reads]) channel.close();
    },
  });
  pump(sim, link, source.output, stream.output, () =>
    link.end(source.exitCode === undefined ? {} : { exitCode: source.exitCode }),
  );
  pump(sim, link, source.reads, stream.reads);
  return stream;
}

export function relayPorts<L>(route: StreamRoute, source: PortForwarder<L>): PortForwarder<L> {
  const { sim } = route.context.server;
  const openedAt = sim.now;
  let isOver = false;
  const forwarder: PortForwarder<L> = {
    async connect(port) {
      while (link.isUnreachable && !isOver) await sim.sleep('1s');
      return isOver ? { error: 'lost connection to pod' } : source.connect(port);
    },
    close: () => link.end(),
  };
  const link = new NodeLink(route, {
    timeout: PORTS_TIMEOUT,
    needsRuntime: true,
    onEnd({ lost }) {
      isOver = true;
      const untilPing = PORTS_PING_PERIOD - ((sim.now - openedAt) % PORTS_PING_PERIOD);
      if (lost) sim.after(micros(lost === 'containerd' ? untilPing : 0), () => forwarder.onLost?.());
    },
  });
  return forwarder;
}

function pump<T>(sim: Simulation, link: NodeLink, from: Channel<T>, to: Channel<T>, end?: () => void): void {
  sim.spawn('relay a stream', async () => {
    for (let next = await from.receive(); next; next = await from.receive()) {
      const message = next;
      link.send(() => to.send(message));
    }
    if (end) link.send(end);
  });
}
