/** `kubectl port-forward`. Source: k8s.io/kubectl/pkg/cmd/portforward; k8s.io/client-go/tools/portforward. */

import type { OutputPiece, PortForwarder } from '../../api/client/pod-streams.ts';
import { logStreamEvent } from '../../api/client/stream-log.ts';
import type { Pod, Service } from '../../api/generated/core-v1.ts';
import { Channel } from '../../sim/channel.ts';
import { type FlagSpecs, type Flags, quote } from '../command-line/flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { formatKlogLine } from '../errors/klog.ts';
import { withErrorPrefix } from '../errors/printed-error.ts';
import { fetchTargetObject, findPodsFor } from '../resource/pod-targets.ts';
import { accept } from '../rest/media-types.ts';
import { upgrade } from '../rest/upgrade.ts';
import type { Session } from '../session.ts';
import { backgroundErrors, type LocalServer, listen, PORT_MAX } from '../terminal/local-ports.ts';
import { showStream } from '../terminal/streaming.ts';

const LOST = 'lost connection to pod';

export const portForwardFlags: FlagSpecs = {
  address: { kind: 'strings', initial: 'localhost' },
  'pod-running-timeout': { kind: 'duration', initial: '1m0s' },
};

/**
 * Forwards local ports to a Pod. The simulated shell has only one terminal, so the command returns
 * immediately, and the ports stay open until a connection to the Pod fails. With `interruptAfter`, the
 * command instead keeps running for that long, and prints each connection.
 */
export async function portForward(session: Session): Promise<void> {
  const { flags, command } = session;
  const { sim, isProcess, interruptAfter } = session.environment;
  const [word, ...specs] = flags.args;
  if (specs.length === 0)
    throw usageError(command, 'TYPE/NAME and list of ports are required for port-forward');
  const object = await fetchTargetObject(session, word);
  const [pod] = await findPodsFor(session, object);
  const service = object.kind === 'Service' ? (object as Service) : undefined;
  const named = specs.map((spec) => resolvePorts(spec, pod, service));
  const path = `/api/v1/namespaces/${pod.metadata.namespace}/pods/${pod.metadata.name}`;
  const { status } = await session.request<Pod>({ method: 'GET', path, accept: accept.protobuf });
  if (status.phase !== 'Running')
    throw new CommandError(
      `unable to forward port because pod is not running. Current status=${status.phase}`,
    );
  const hosts = hostsOf(flags);
  const pairs = named.map(parsePorts);
  const protocols = ['SPDY/3.1+portforward.k8s.io', 'portforward.k8s.io'] as const;
  const upgrading = upgrade<PortForwarder<LocalServer>>(session, { path: `${path}/portforward` }, protocols);
  const forwarder = await withErrorPrefix('error upgrading connection: ', upgrading);
  let isLost = false;
  const output = new Channel<OutputPiece>(sim, 'a connection to forward');
  const isForeground = !isProcess && interruptAfter !== undefined;
  const handleLostConnection = (logged = ''): void => {
    if (isLost) return;
    isLost = true;
    if (isForeground) session.stderr += logged;
    else backgroundErrors(sim).push(`${logged}error: ${LOST}\n`);
    output.close();
  };
  for (const { local, remote } of pairs) {
    const port: number = listen(sim, local, async (onHangUp) => {
      if (isForeground && !output.closed)
        output.send({ stream: 'stdout', text: `Handling connection for ${port}\n` });
      const connection = isLost ? undefined : await forwarder.connect(remote);
      if (connection && 'listener' in connection) return connection.listener;
      if (connection) {
        const err = quote(`an error occurred forwarding ${port} -> ${remote}: ${connection.error}`);
        handleLostConnection(
          connection.error === LOST
            ? ''
            : formatKlogLine(session, 'E', 'portforward.go:522', `"Unhandled Error" err=${err}`),
        );
        forwarder.close?.();
        onHangUp?.();
      }
      return undefined;
    });
    for (const host of hosts) session.stdout += `Forwarding from ${host}:${port} -> ${remote}\n`;
  }
  const close = (): void => {
    logStreamEvent(forwarder, sim, { kind: 'interrupted' });
    forwarder.close?.();
    isLost = true;
    output.close();
  };
  forwarder.onLost = () => handleLostConnection();
  if (isForeground)
    await showStream(session, { output, close }, (text) => {
      session.stdout += text;
    });
  else if (!isProcess) session.stderr += "The port stays open, so you don't need a second terminal.\n";
  if (isLost && !session.interrupted) throw new CommandError(LOST);
}

function hostsOf(flags: Flags): string[] {
  return (flags.all('address').join() || 'localhost').split(',').flatMap((address) => {
    if (address === 'localhost') return ['127.0.0.1', '[::1]'];
    if (/^\d+(\.\d+){3}$/.test(address)) return address;
    if (/^[\da-f]*:[\da-f:]+$/i.test(address)) return `[${address}]`;
    throw new CommandError(`${address} is not a valid IP`);
  });
}

interface Ports<T> {
  readonly local: T;
  readonly remote: T;
}

/**
 * Resolves a port argument to a local and a container port: `8080:80`, `80`, `:80` (any local port) or
 * `8080:http`.
 */
function resolvePorts(spec: string, pod: Pod, service: Service | undefined): Ports<string> {
  const [first = '', named = first] = spec.split(/:(.*)/s);
  if (!named && first) throw new CommandError('remote port cannot be empty');
  const matchedServicePort = service && servicePort(service, named);
  const target =
    matchedServicePort &&
    (service.spec?.clusterIP === 'None'
      ? matchedServicePort.port
      : (matchedServicePort.targetPort ?? matchedServicePort.port));
  const remote = containerPort(pod, String(target ?? named));
  return { local: first === named ? String(matchedServicePort?.port ?? remote) : first || '0', remote };
}

function parsePorts({ local, remote }: Ports<string>): Ports<number> {
  const ports = { local: portNumber('local', local), remote: portNumber('remote', remote) };
  if (ports.remote === 0) throw new CommandError('remote port must be > 0');
  return ports;
}

function servicePort({ metadata, spec }: Service, word: string) {
  const ports = spec?.ports?.filter(({ name, port }) => name === word || String(port) === word) ?? [];
  const found = ports.find(({ protocol }) => protocol !== 'UDP');
  if (found) return found;
  if (ports.length > 0) throw new CommandError(`UDP protocol is not supported for ${word}`);
  throw new CommandError(
    /^\d+$/.test(word)
      ? `Service ${metadata.name} does not have a service port ${word}`
      : `Service '${metadata.name}' does not have a named port '${word}'`,
  );
}

function containerPort({ metadata, spec }: Pod, word: string): string {
  const ports = spec.containers
    .flatMap((container) => container.ports ?? [])
    .filter((port) => port.name === word || String(port.containerPort) === word);
  if (ports.length > 0 && ports.every(({ protocol }) => protocol === 'UDP'))
    throw new CommandError(`UDP protocol is not supported for ${word}`);
  if (/^\d+$/.test(word)) return word;
  const found =
    ports[0] ?? spec.initContainers?.flatMap((each) => each.ports ?? []).find(({ name }) => name === word);
  if (found) return String(found.containerPort);
  throw new CommandError(`Pod '${metadata.name}' does not have a named port '${word}'`);
}

function portNumber(side: string, text: string): number {
  const isNumber = /^\d+$/.test(text);
  if (isNumber && Number(text) <= PORT_MAX) return Number(text);
  throw new CommandError(
    `error parsing ${side} port '${text}': strconv.ParseUint: parsing ${quote(text)}: ${isNumber ? 'value out of range' : 'invalid syntax'}`,
  );
}
