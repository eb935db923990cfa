/**
 * The headers that a real API server adds to its responses. They're only computed for captures, because no
 * simulated client reads them.
 */

import { sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { ApiResponse } from '../../api/client/client.ts';
import { goJsonText } from '../../api/encoding/go-values.ts';
import { createBootstrapObjects } from '../../apiserver/resources/bootstrap-objects.ts';
import { monthName, weekdayOf } from '../../sim/months.ts';
import { RandomStream } from '../../sim/random.ts';
import { EPOCH_SECONDS, type Micros, rfc3339 } from '../../sim/time.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Exchange } from '../capture/connection-log.ts';
import { bytesOf } from '../capture/fields.ts';

export class ResponseHeaders {
  readonly #seed: number;
  readonly #trace: Trace;
  readonly #connection: number;
  readonly #auditIds: RandomStream;

  constructor(seed: number, trace: Trace, connection: number) {
    this.#seed = seed;
    this.#trace = trace;
    this.#connection = connection;
    this.#auditIds = new RandomStream(seed, `audit IDs ${connection}`);
  }

  of(exchange: Exchange, { status, headers, body }: ApiResponse): ApiResponse['headers'] {
    const { flow, auditId } = this.#findInTrace(exchange);
    return {
      'audit-id': auditId ?? this.#auditIds.uuid(),
      'cache-control': 'no-cache, private',
      ...(String(headers['content-type']).includes('as=APIGroupDiscoveryList') && {
        'cache-control': 'public',
        etag: etag(body),
        vary: 'Accept',
      }),
      // API Priority and Fairness adds these headers. It runs after authentication, and skips logs and
      // streams.
      ...(status !== 401 &&
        !/\/pods\/[^/]+\/(log|exec|attach|portforward)$/.test(exchange.request.path) && {
          'x-kubernetes-pf-flowschema-uid': this.#uid('FlowSchema', flow?.flowSchema),
          'x-kubernetes-pf-prioritylevel-uid': this.#uid('PriorityLevelConfiguration', flow?.priorityLevel),
        }),
      ...headers,
    };
  }

  /** Looks up a request's flow classification and audit ID in the trace. */
  #findInTrace(exchange: Exchange) {
    const trace = this.#trace;
    const sent = trace
      .ofKind('request.sent')
      .find(({ at, data }) => data.connection === this.#connection && at >= exchange.at);
    const id = trace.ofKind('request.received').find(({ cause }) => sent && cause === sent.id)?.data.request;
    return {
      flow: trace.ofKind('request.classified').find(({ data }) => data.request === id)?.data,
      auditId: trace.ofKind('request.audited').find(({ data }) => data.request === id && data.event)?.data
        .event?.auditID,
    };
  }

  #uid(kind: string, name = 'exempt'): string {
    return (
      createBootstrapObjects(kind, this.#seed).find(({ metadata }) => metadata.name === name)?.metadata.uid ??
      ''
    );
  }
}

/**
 * Computes a discovery document's ETag. Source: k8s.io/apiserver/pkg/endpoints/discovery/aggregated,
 * `calculateETag`.
 */
function etag(body: unknown): string {
  const { kind: _, apiVersion: __, ...rest } = body as Record<string, unknown>;
  return `"${bytesToHex(sha512(bytesOf(goJsonText(rest)))).toUpperCase()}"`;
}

/** Formats a time for the Date header, such as `Mon, 23 Nov 2026 21:24:28 GMT`. */
export function httpDate(at: Micros): string {
  const [year, month, day, time] = rfc3339(at).split(/[-TZ]/);
  const weekday = weekdayOf(EPOCH_SECONDS + at / 1_000_000).slice(0, 3);
  return `${weekday}, ${day} ${monthName(month)} ${year} ${time} GMT`;
}
