/** The thread that watches the cluster and runs the plugins. */
import { host } from '#engine';
import { describeError, type ProgramFile, programFiles } from '../program.ts';
import { RequestError } from '../server/body.ts';
import { answerCalls } from '../service/answer-calls.ts';
import { truncateForLog } from '../service/json.ts';
import { log } from '../service/log.ts';
import type { RouteResponse } from '../service/service.ts';
import { ClusterView } from './cluster-view.ts';
import type { Credentials } from './connection.ts';
import { type ParsedExtenderArgs, parseExtenderArgs, parsePreemptionArgs } from './extender-args.ts';
import { isPlugin, type PluginFlags, type PluginSettings, setUpPlugins } from './plugins.ts';
import { ExtenderVerbs } from './verbs.ts';

export interface PluginOptions extends PluginFlags {
  /** The credentials for the cluster to watch, or undefined to watch none. */
  readonly credentials: Credentials | undefined;
  readonly timeoutMs: number;
}

export interface PluginProgram extends PluginSettings {
  readonly files: readonly ProgramFile[];
}

export interface VerbCall {
  readonly verb: 'filter' | 'prioritize' | 'preempt';
  /** The request's JSON. */
  readonly body: string;
}

/** A call to this thread. `ready` gets the result `ok` if the view of the cluster is up to date. */
export type PluginCall = VerbCall | 'ready';

const kind = { command: 'extender', fits: isPlugin } as const;

await answerCalls<PluginOptions, PluginCall>(kind, async (program, { credentials, timeoutMs, ...flags }) => {
  const view = new ClusterView();
  const { framework, handle, settings } = setUpPlugins(program, flags, view);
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
  const verbs = new ExtenderVerbs(framework, handle, view, settings.weight);
  const enqueue = createSerialQueue(timeoutMs);
  return {
    description: { ...settings, files: programFiles() } satisfies PluginProgram,
    answer: async (call): Promise<RouteResponse> =>
      call === 'ready'
        ? { json: '', result: view.upToDate ? 'ok' : 'failed', details: {} }
        : enqueue(() => answerVerb(verbs, call)),
  };
});

async function answerVerb(verbs: ExtenderVerbs, { verb, body }: VerbCall): Promise<RouteResponse> {
  try {
    if (verb === 'preempt') {
      const args = parsePreemptionArgs(body);
      const accepted = await verbs.preempt(args);
      return respond(
        args,
        { NodeNameToMetaVictims: Object.fromEntries(accepted) },
        { passed: accepted.size },
      );
    }
    const args = parseExtenderArgs(body);
    if (verb === 'prioritize') {
      const { list, tiedByRounding } = await verbs.prioritize(args);
      return respond(args, list, { tiedByRounding });
    }
    const result = await verbs.filter(args);
    return respond(args, result, { passed: (result.NodeNames ?? result.Nodes?.items)?.length });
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

function respond({ pod, nodeNames }: ParsedExtenderArgs, body: object, logFields: object): RouteResponse {
  const [namespace, name] = [pod.metadata.namespace, pod.metadata.name].map(truncateForLog);
  const details = { namespace, pod: name, nodes: nodeNames.length, ...logFields };
  return { json: JSON.stringify(body), result: 'ok', details };
}

/**
 * Creates a queue that runs one task at a time. After `timeoutMs`, a running task stops blocking the queue,
 * and a waiting task is rejected instead of started.
 */
function createSerialQueue(timeoutMs: number): <T>(task: () => Promise<T>) => Promise<T> {
  let previous: Promise<unknown> = Promise.resolve();
  return (task) => {
    const deadline = performance.now() + timeoutMs;
    const result = previous.then(() =>
      performance.now() < deadline ? task() : Promise.reject(new Error('The request timed out.')),
    );
    let timer: NodeJS.Timeout;
    previous = new Promise((next) => {
      timer = setTimeout(next, timeoutMs);
      result.then(next, next);
    }).finally(() => clearTimeout(timer));
    return result;
  };
}
