/** Runs the command of a recording in the engine, and returns its connections. */
import type { ApiRequest, Wire } from '#engine';
import { parseCertificate } from '../../../../src/kubectl/clientcmd/certificate-text.ts';
import { kubeconfig } from '../../../../src/kubectl/clientcmd/kubeconfig.ts';
import { kubectl } from '../../../../src/kubectl/kubectl.ts';
import { apiServerCertificate } from '../../../../src/kubectl/rest/local-machine.ts';
import { addressOf, parseServer } from '../../../../src/kubectl/rest/server-url.ts';
import type { Machine } from '../../../../src/kubectl/terminal/machine.ts';
import { Simulation } from '../../../../src/sim/simulation.ts';
import { micros, millis, seconds } from '../../../../src/sim/time.ts';
import { Trace } from '../../../../src/trace/trace.ts';
import { capture } from '../../../../src/wire/capture/capture.ts';
import { Network } from '../../../../src/wire/dial-tcp-tls.ts';
import { exchangesOf, type RecordedExchange } from './exchanges.ts';
import { framesOf } from './frames.ts';
import { certificateOf, reconstructKubectlInputs, serverNameOf } from './kubectl-inputs.ts';
import { RecordedServer } from './recorded-server.ts';
import type { WireRecording } from './recording.ts';

/** Extra time before kubectl is interrupted. It covers startup, plus a margin so that kubectl can finish. */
const START_MICROS = millis(300);

export async function play(recording: WireRecording): Promise<Wire[]> {
  const { server, connections, discoveryCacheWarm } = recording;
  const sim = new Simulation();
  const trace = new Trace(sim);
  const exchanges = connections.flatMap(exchangesOf).sort((a, b) => a.request.us - b.request.us);
  const apiServer = new RecordedServer(sim, exchanges, recording.argv);
  const network = new Network(sim, trace, apiServer);
  const env = Object.fromEntries((recording.env ?? []).map((pair) => pair.split(/=(.*)/s)));
  const environment = await reconstructKubectlInputs(recording, env, exchanges, apiServer.standIns);

  const { host } = new URL(server);
  const machine: Machine = {
    servers: { [addressOf(parseServer(server))]: apiServerCertificate },
    cache: {
      discovered: new Set(discoveryCacheWarm ? [host] : []),
      hasOpenApi: !exchanges.some(({ path }) => /^\/openapi\/(v2|v3\/)/.test(path)),
      responses: await apiServer.cachedResponses(),
    },
  };
  const closedAt = Math.max(...connections.map(({ closed }) => closed?.[0]?.us ?? seconds(60)));

  const runKubectl = async () => {
    const words = recording.argv.slice(1).map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
    await kubectl(words.join(' '), {
      ...{ sim, trace, env, machine, ...environment },
      kubeconfig: { ...kubeconfig, server },
      connect: (used) => network.dial('kubectl', used.certificate, { ...used, env }),
      shell: () => Promise.reject(new Error('Every word is quoted, so no line needs a shell.')),
      // Don't interrupt port-forward here. It returns with its ports open, and `replayClient` sends Ctrl-C.
      ...(!exchanges.some(({ path }) => path.endsWith('/portforward')) && {
        interruptAfter: micros(Math.max(0, closedAt - (exchanges[0]?.request.us ?? 0)) + START_MICROS),
      }),
    });
    await apiServer.ports?.replayClient(sim);
  };
  // We only simulate kubectl, so for any other client, resend its recorded requests unchanged.
  const runProgram = async () => {
    for (const connection of connections) {
      const certificate = certificateOf(connection) ? parseCertificate(certificateOf(connection)) : undefined;
      const tls = { serverName: serverNameOf(connection) };
      const transport = await network.dial('program', certificate, { server, env, tls });
      for (const exchange of exchangesOf(connection)) await transport.roundTrip(requestOf(exchange));
    }
  };

  // A GOAWAY that comes after the responses have begun shows when the API server got its SIGTERM.
  const signaledAt = connections.flatMap((connection) => {
    const frames = framesOf(connection).filter(({ dir }) => dir === 'server');
    const begun = frames.findIndex(({ frame }) => frame === 'HEADERS');
    return frames.filter(({ frame }, index) => frame === 'GOAWAY' && index > begun);
  })[0]?.us;
  await sim.call('client', async () => {
    if (signaledAt)
      sim.after(micros(signaledAt), () =>
        trace.emitter('operator')('fault.began', 3, { component: 'kube-apiserver' }),
      );
    await (recording.program === 'kubectl' ? runKubectl() : runProgram());
  });
  apiServer.useRecordedBodies(network.logs);
  return Promise.all(network.logs.map(({ id }) => capture(network, trace, { sim }, id)));
}

function requestOf({ method, path, query, request: { headers, body } }: RecordedExchange): ApiRequest {
  const programHeaders = Object.entries(headers).filter(
    ([name]) => !/^(:|host$|content-length$|accept-encoding$)/.test(name),
  );
  return {
    method: method as ApiRequest['method'],
    path,
    query: Object.fromEntries(query),
    headers: Object.fromEntries(programHeaders),
    ...(body && { bodyText: body }),
  };
}
