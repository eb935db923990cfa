/** The thread that watches the cluster and runs the plugins. */
import { host } from '#engine';
import { describeError, type ProgramFile, programFiles } from '../program.ts';
import { RequestError } from '../server/body.ts';
import { answerCalls } from '../service/answer-calls.ts';
import { forLog } from '../service/json.ts';
import { log } from '../service/log.ts';
import type { RouteResponse } from '../service/service.ts';
import { ClusterView } from './cluster-view.ts';
import type { Credentials } from './connection.ts';
import { readArgs } from './extender-args.ts';
import { type PluginFlags, type PluginSettings, pluginsIn } from './plugins.ts';
import { Verbs } from './verbs.ts';

export interface PluginOptions extends PluginFlags {
  /** Without them, no cluster is watched. */
  readonly credentials: Credentials | undefined;
  readonly timeoutMs: number;
}

export interface PluginProgram extends PluginSettings {
  readonly files: readonly ProgramFile[];
}

export interface VerbCall {
  readonly verb: 'filter' | 'prioritize';
  /** ExtenderArgs as JSON. */
  readonly body: string;
}

/** `ready` asks whether the view of the cluster is up to date. The answer's result is then `ok`. */
export type PluginCall = VerbCall | 'ready';

await answerCalls<PluginOptions, PluginCall>(async (program, { credentials, timeoutMs, ...flags }) => {
  const view = new ClusterView();
  const { framework, handle, settings } = pluginsIn(program, flags, view);
  if (credentials) {
    const connection = (await import('./connection.ts')).connect(credentials);
    await view.watch(connection);
    log('info', 'watching the cluster', {
      server: connection.server,
      nodes: view.cache.nodeCount,
      pods: view.store('pods')?.size,
    });
  }
  host.readerError = (plugin, error) =>
    log('error', 'plugin failed', { plugin, error: describeError(error) });
  const verbs = new Verbs(framework, handle, view, settings.weight);
  const inTurn = takingTurns(timeoutMs);
  return {
    description: { ...settings, files: programFiles() } satisfies PluginProgram,
    answer: async (call): Promise<RouteResponse> =>
      call === 'ready'
        ? { json: '', result: view.upToDate ? 'ok' : 'failed', details: {} }
        : inTurn(() => answerVerb(verbs, call)),
  };
});

async function answerVerb(verbs: Verbs, { verb, body }: VerbCall): Promise<RouteResponse> {
  try {
    const args = readArgs(body);
    const { namespace, name } = args.pod.metadata;
    const about = { namespace: forLog(namespace), pod: forLog(name), nodes: args.nodeNames.length };
    if (verb === 'prioritize') {
      const { list, tiedByRounding } = await verbs.prioritize(args);
      return { json: JSON.stringify(list), result: 'ok', details: { ...about, tiedByRounding } };
    }
    const result = await verbs.filter(args);
    const passed = (result.NodeNames ?? result.Nodes?.items)?.length;
    return { json: JSON.stringify(result), result: 'ok', details: { ...about, passed } };
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    const { status, message } = error;
    return {
      status,
      json: JSON.stringify({ Error: message }),
      result: 'invalid',
      details: { error: message },
    };
  }
}

/** Runs one task at a time. A task that's out of time gives up its turn, or doesn't start. */
function takingTurns(timeoutMs: number): <T>(task: () => Promise<T>) => Promise<T> {
  let previous: Promise<unknown> = Promise.resolve();
  return (task) => {
    const deadline = performance.now() + timeoutMs;
    const result = previous.then(() =>
      performance.now() < deadline ? task() : Promise.reject(new Error('The request timed out.')),
    );
    let late: NodeJS.Timeout;
    previous = new Promise((next) => {
      late = setTimeout(next, timeoutMs);
      result.then(next, next);
    }).finally(() => clearTimeout(late));
    return result;
  };
}
