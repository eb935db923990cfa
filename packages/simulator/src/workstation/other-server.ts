/** Runs kubectl against an API server that's outside the simulation, and is reached through a function. */
import { type ApiRequest, statusError, type Transport } from '../api/client/client.ts';
import { requestBody, requestTarget } from '../api/client/request-text.ts';
import type { KubeObject, WatchEvent } from '../api/object.ts';
import { kubeconfig } from '../kubectl/clientcmd/kubeconfig.ts';
import { type CommandResult, kubectl } from '../kubectl/kubectl.ts';
import type { KubectlEnvironment } from '../kubectl/session.ts';
import { Channel } from '../sim/channel.ts';
import { Simulation } from '../sim/simulation.ts';
import { Trace } from '../trace/trace.ts';
import { runInShell } from './shell.ts';

/** A request from `kubectlAt`. Its body is JSON. */
export interface TextRequest {
  readonly url: string;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | null;
}

/** The answer to a `TextRequest`. Its text is JSON. For a watch, it has one line for each event. */
export interface TextResponse {
  readonly status: number;
  readonly text: string;
}

/** Sends a request to an API server, and returns its response. */
export type Exchange = (request: TextRequest) => Promise<TextResponse>;

export async function runAgainst(
  server: string,
  exchange: Exchange,
  line: string,
  files: Readonly<Record<string, string>>,
): Promise<CommandResult> {
  const sim = new Simulation();
  const environment: KubectlEnvironment = {
    files,
    interruptAfter: '1m',
    notesHiddenErrors: true,
    sim,
    trace: new Trace(sim),
    kubeconfig: { ...kubeconfig, server },
    connect: async () => transportTo(server, exchange, sim),
    shell: (script) => runInShell(script, environment),
  };
  return sim.call('kubectl', () => kubectl(line, environment));
}

function transportTo(server: string, exchange: Exchange, sim: Simulation): Transport {
  // `sim.load` is used here because it pauses the simulation while a real promise is pending.
  const send = (request: ApiRequest): Promise<TextResponse> =>
    sim.load(() =>
      exchange({
        url: server + requestTarget(request),
        method: request.method,
        headers: { 'content-type': 'application/json', ...request.headers },
        body: requestBody(request) ?? null,
      }),
    );
  return {
    async roundTrip(request) {
      const { status, text } = await send(request);
      return { status, headers: { 'content-type': 'application/json' }, body: JSON.parse(text) };
    },
    async watch<T extends KubeObject>(request: ApiRequest) {
      const { status, text } = await send(request);
      if (status !== 200) throw statusError(JSON.parse(text));
      const events = new Channel<WatchEvent<T>>(sim, `watch ${request.path}`);
      for (const line of text.split('\n').filter(Boolean)) events.send(JSON.parse(line));
      return { events, stop: () => events.close() };
    },
  };
}
