/**
 * Implements `cluster.proxy()`: a man-in-the-middle between the clients and the API server, which runs the
 * reader's callbacks.
 */
import type { ApiRequest, ApiResponse, Transport } from '../../api/client/client.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import { deepCopy, deepEqual, type KubeObject } from '../../api/object.ts';
import { host } from '../../sim/host.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Network } from '../dial-tcp-tls.ts';

type Forwarded<T> = T | 'drop' | void | Promise<T | 'drop' | void>;

/** What a proxy in the middle does. To delay a request or a response, `await cluster.sleep('2s')` before you return. */
export interface ProxyOptions {
  /**
   * The certificate that the proxy shows. With `apiserver.crt`, the default, it has copies of both sides' private keys,
   * so neither notices it. `expired.crt` is the same, but expired. `impostor.crt` comes from another authority, and
   * that proxy can't pass on a client's certificate.
   */
  readonly certificate?: 'apiserver.crt' | 'expired.crt' | 'impostor.crt';
  /** Gets a copy of each request. Return another request, `'drop'` to hang up, or nothing to pass the copy on. */
  onRequest?(request: ApiRequest): Forwarded<ApiRequest>;
  /** Gets each response, except for watches. Return another response, `'drop'` to hang up, or nothing to pass it on. */
  onResponse?(response: ApiResponse, request: ApiRequest): Forwarded<ApiResponse>;
}

const certificates = ['apiserver.crt', 'expired.crt', 'impostor.crt'];

/**
 * Installs a proxy, or removes it if `options` is undefined. Connections that are already open aren't
 * affected.
 */
export function useProxy(network: Network, sim: Simulation, options: ProxyOptions | undefined): void {
  if (options === undefined) {
    network.proxy = undefined;
    return;
  }
  check(options);
  const { certificate = 'apiserver.crt' } = options;
  network.proxy = (log, connect) => {
    log.serverCertificate = certificate;
    return interceptTransport(
      connect(certificate === 'impostor.crt' ? undefined : log.certificate),
      options,
      sim,
    );
  };
}

function check(options: ProxyOptions): void {
  if (typeof options !== 'object' || options === null)
    throw new TypeError('A proxy is an object: cluster.proxy({ onRequest(request) { … } }).');
  const { certificate, onRequest: _, onResponse: __, ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown)
    throw new TypeError(`A proxy has no option ${unknown}. Use certificate, onRequest or onResponse.`);
  if (certificate !== undefined && !certificates.includes(certificate))
    throw new Error(`A proxy can't show ${certificate}. Use one of these: ${certificates.join(', ')}.`);
}

function interceptTransport(upstream: Transport, options: ProxyOptions, sim: Simulation): Transport {
  /**
   * Runs one of the reader's callbacks, and validates its result. If it fails or returns `'drop'`, the proxy
   * hangs up.
   */
  async function runCallback<T extends object>(
    name: string,
    unchanged: T,
    required: readonly (keyof T)[],
    call: () => Forwarded<T>,
  ): Promise<T> {
    try {
      const verdict = ((await sim.runReaderCode(name, call)) ?? unchanged) as T | 'drop';
      if (verdict !== 'drop') {
        if (required.every((key) => verdict[key] && typeof verdict[key] === typeof unchanged[key]))
          return verdict;
        throw new TypeError(`Return nothing, 'drop', or an object with ${required.join(' and ')}.`);
      }
    } catch (error) {
      host.readerError(name, error);
    }
    throw new TransportError('EOF');
  }
  const applyOnRequest = async ({ bodyBytes, ...original }: ApiRequest): Promise<ApiRequest> => {
    const copy = {
      ...(deepCopy(original) as ApiRequest),
      ...(bodyBytes && { bodyBytes: bodyBytes.slice() }),
    };
    const request = await runCallback<ApiRequest>('onRequest', copy, ['method', 'path'], () =>
      options.onRequest?.(copy),
    );
    if (!bodyBytes || deepEqual(request.body, original.body)) return request;
    // The callback changed the body, so drop the stale protobuf bytes and send JSON.
    const { bodyBytes: _, ...changed } = request;
    return { ...changed, headers: { ...changed.headers, 'content-type': 'application/json' } };
  };
  return {
    async roundTrip(original) {
      const request = await applyOnRequest(original);
      const response = await upstream.roundTrip(request);
      return runCallback<ApiResponse>('onResponse', response, ['status', 'headers'], () =>
        options.onResponse?.(response, request),
      );
    },
    watch: async <T extends KubeObject>(request: ApiRequest) =>
      upstream.watch<T>(await applyOnRequest(request)),
  };
}
