/** Runs the command of a recording in the engine, and returns its connections. */
import type { ApiRequest, Wire } from '#engine';
import { parseCertificate } from '../../../../src/engine/kubectl/clientcmd/certificate-text.ts';
import { kubeconfig } from '../../../../src/engine/kubectl/kubeconfig.ts';
import { kubectl } from '../../../../src/engine/kubectl/kubectl.ts';
import type { Machine } from '../../../../src/engine/kubectl/machine.ts';
import { apiServerCertificate } from '../../../../src/engine/kubectl/rest/local-machine.ts';
import { Simulation } from '../../../../src/engine/sim/simulation.ts';
import { micros, seconds } from '../../../../src/engine/sim/time.ts';
import { Trace } from '../../../../src/engine/trace/trace.ts';
import { capture } from '../../../../src/engine/wire/capture.ts';
import { Network } from '../../../../src/engine/wire/connection.ts';
import { exchangesOf, RecordedServer } from './recorded-server.ts';
import {
  extensionOf,
  framesOf,
  messageOf,
  type RecordedConnection,
  type WireRecording,
} from './recording.ts';

export async function play(recording: WireRecording): Promise<Wire[]> {
  const { server, connections, discoveryCacheWarm } = recording;
  const [first = { tlsRecords: [] }] = connections;
  const sim = new Simulation();
  const trace = new Trace(sim);
  const apiServer = new RecordedServer(sim, connections);
  const network = new Network(sim, trace, apiServer);
  const env = Object.fromEntries((recording.env ?? []).map((pair) => pair.split(/=(.*)/s)));
  const { certificate, serverName, token } = kubeconfigOf(first);

  const { host } = new URL(server);
  const machine: Machine = {
    servers: { [host]: apiServerCertificate },
    roots: [apiServerCertificate.issuer],
    cache: { discovered: new Set([host]), responses: await apiServer.cachedResponses() },
  };

  const runKubectl = () => {
    const flags = [
      discoveryCacheWarm ? '' : '--cache-dir=/tmp/empty',
      serverName && `--tls-server-name=${serverName}`,
      token && `--token=${token}`,
    ].filter(Boolean);
    const words = [...flags, ...recording.argv.slice(1)].map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
    return kubectl(words.join(' '), {
      sim,
      trace,
      env,
      machine,
      kubeconfig: { ...kubeconfig, server },
      connect: (used) => network.dial('kubectl', certificate, { ...used, env }),
      shell: () => Promise.reject(new Error('Every word is quoted, so no line needs a shell.')),
      interruptAfter: micros((connections.at(-1)?.closed?.[0]?.us ?? seconds(60)) + seconds(1)),
    });
  };
  // The recording is all we know about another program, so its requests are sent as they are.
  const runProgram = async () => {
    for (const connection of connections) {
      const transport = await network.dial('program', certificate, { server, env, tls: { serverName } });
      for (const request of requestsOf(connection)) await transport.roundTrip(request);
    }
  };

  // The GOAWAY shows when the API server got its SIGTERM.
  const signaledAt = connections
    .flatMap(framesOf)
    .find(({ dir, frame }) => dir === 'server' && frame === 'GOAWAY')?.us;
  await sim.call('client', async () => {
    if (signaledAt)
      sim.after(micros(signaledAt), () =>
        trace.emitter('operator')('fault.began', 3, { component: 'kube-apiserver' }),
      );
    await (recording.program === 'kubectl' ? runKubectl() : runProgram());
  });
  apiServer.useRecordedBodies();
  return Promise.all(network.logs.map(({ id }) => capture(network, trace, { sim }, id)));
}

/** A recording doesn't include its kubeconfig, but the connection shows what was in it. */
function kubeconfigOf(connection: RecordedConnection) {
  const message = messageOf(connection, 'client', 'Certificate');
  const shown = message?.certificates?.[0];
  return {
    certificate: message
      ? shown && parseCertificate(`subject=${shown.subject}\nissuer=${shown.issuer}`)
      : kubeconfig.certificate,
    serverName: String(extensionOf(messageOf(connection, 'client', 'ClientHello'), 0) ?? ''),
    token: /^Bearer (.*)/.exec(exchangesOf(connection)[0]?.request.headers['authorization'] ?? '')?.[1] ?? '',
  };
}

const requestsOf = (connection: RecordedConnection): ApiRequest[] =>
  exchangesOf(connection).map(({ request: { headers, body } }) => {
    const [path = '', query] = (headers[':path'] ?? '').split('?');
    const own = Object.entries(headers).filter(
      ([name]) => !/^(:|host$|content-length$|accept-encoding$)/.test(name),
    );
    return {
      method: headers[':method'] as ApiRequest['method'],
      path,
      query: Object.fromEntries(new URLSearchParams(query)),
      headers: Object.fromEntries(own),
      ...(body && { bodyText: body }),
    };
  });
