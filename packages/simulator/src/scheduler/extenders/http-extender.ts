/**
 * The HTTP client for one extender: a server that the scheduler consults after its own plugins.
 * Source: pkg/scheduler/extender.go, 1.36.4.
 */
import { callLocalServer, describeCallFailure, readBody } from '../../api/client/local-server.ts';
import { DecodeError } from '../../api/go-json/decode-error.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../../api/object.ts';
import type { NodeInfo } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { STEP, type Step } from '../../sim/step.ts';
import { micros, millis, seconds } from '../../sim/time.ts';
import type { Emit } from '../../trace/trace.ts';
import { durationNanos } from '../configuration/duration.ts';
import type { Extender } from '../configuration/scheduler-configuration.ts';
import { type Answers, decodeAnswer, type Verb } from './decode-answer.ts';

const TIMEOUT_SECONDS_DEFAULT = 5;
/** The assumed time for a request to a server on the same machine. */
const ROUND_TRIP_MICROS = millis(1);

export interface ExtenderCaller {
  readonly sim: Simulation;
  readonly emit: Emit;
}

/** An extender didn't answer, or its answer is invalid. */
export class ExtenderError extends Error {
  override readonly name = 'ExtenderError';
}

/** Removes `kind` and `apiVersion`, which the real scheduler's copies of objects don't have. */
export const withoutTypeMeta = ({ kind: _, apiVersion: __, ...others }: DeepReadonly<KubeObject>): object =>
  others;

export class HttpExtender {
  readonly config: Extender;
  readonly #managed: ReadonlySet<string>;

  constructor(config: Extender) {
    this.config = config;
    this.#managed = new Set(config.managedResources?.map(({ name }) => name));
  }

  /**
   * Whether to call the extender for a Pod. If it has `managedResources`, the Pod must request one of them.
   */
  isInterested({ spec }: ReadonlyPod): boolean {
    if (this.#managed.size === 0) return true;
    return [...spec.containers, ...(spec.initContainers ?? [])].some(({ resources }) =>
      [...Object.keys(resources?.requests ?? {}), ...Object.keys(resources?.limits ?? {})].some((name) =>
        this.#managed.has(name),
      ),
    );
  }

  /** Asks the extender to filter or score these nodes. */
  ask<V extends 'filterVerb' | 'prioritizeVerb'>(
    verb: V,
    pod: ReadonlyPod,
    nodes: readonly NodeInfo[],
    caller: ExtenderCaller,
  ): Promise<Answers[V]> {
    const { nodeCacheCapable } = this.config;
    const args = {
      Pod: withoutTypeMeta(pod),
      Nodes: nodeCacheCapable
        ? null
        : { metadata: {}, items: nodes.map(({ node }) => withoutTypeMeta(node)) },
      NodeNames: nodeCacheCapable ? nodes.map(({ name }) => name) : null,
    };
    return this.send(verb, verb === 'filterVerb' ? STEP.filter : STEP.score, pod, args, caller);
  }

  /** Sends one request. Throws an ExtenderError with the real scheduler's message if it fails. */
  async send<V extends Verb>(
    verb: V,
    step: Step,
    pod: ReadonlyPod,
    args: object,
    caller: ExtenderCaller,
  ): Promise<Answers[V]> {
    const { sim, emit } = caller;
    const { urlPrefix, [verb]: path, httpTimeout, enableHTTPS, tlsConfig = {} } = this.config;
    const url = `${urlPrefix.replace(/\/+$/, '')}/${path}`;
    const nanos = durationNanos(httpTimeout ?? '0');
    const timeoutSeconds = nanos === 0 ? TIMEOUT_SECONDS_DEFAULT : nanos / 1_000_000_000;
    // With enableHTTPS and no CA, kube-scheduler accepts any certificate.
    const tls =
      enableHTTPS && !tlsConfig.caData && !tlsConfig.caFile ? { ...tlsConfig, insecure: true } : tlsConfig;
    const about = { pod: objectKey(pod), url };
    emit('extender.called', step, { ...about, args });
    await sim.sleep(ROUND_TRIP_MICROS);
    const givesUpAt = sim.now + seconds(timeoutSeconds);
    const answer = await callLocalServer(sim, { name: urlPrefix, url, body: args, timeoutSeconds, tls });
    // The timeout passed in real time, so advance the simulated clock to match.
    if ('failure' in answer && answer.failure === 'timeout') await sim.sleep(micros(givesUpAt - sim.now));
    const body = 'body' in answer ? readBody(answer.body) : undefined;
    emit('extender.answered', step, { ...about, ...answer, ...(body !== undefined && { body }) });
    if ('failure' in answer) {
      const late = 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
      throw new ExtenderError(`Post "${url}": ${describeCallFailure(url, answer) ?? late}`);
    }
    const { status } = answer;
    if (status !== 200) throw new ExtenderError(`failed ${path} with extender at URL ${url}, code ${status}`);
    try {
      return decodeAnswer(verb, answer.body);
    } catch (error) {
      throw error instanceof DecodeError ? new ExtenderError(error.message, { cause: error }) : error;
    }
  }
}
