/** Reads from the trace which requests the API server got, who sent them, and how it answered. */

import type { Displayable, TableCell, View } from '../display/display.ts';
import type { Micros } from '../sim/time.ts';
import type { TraceEvent } from '../trace/events.ts';

/** A request that reached the API server. */
export interface LoggedRequest {
  readonly at: Micros;
  /** What sent it: `kubectl`, `program` for your own code, or a component such as `kubelet/node-1`. */
  readonly client: string;
  readonly method: string;
  readonly path: string;
  /** The API verb, such as `create`, which the API server derives from the method and the path. */
  readonly verb: string;
  readonly resource: string;
  /** The object's name, if it's in the path. */
  readonly name?: string;
  /** The effective user, which is `jane` with `--as jane`. Undefined if the credentials were rejected. */
  readonly user?: string;
  readonly groups?: readonly string[];
  /** The response's HTTP status code. Undefined until the API server has answered. */
  readonly status?: number;
}

/**
 * Selects the requests that match every field you set. `since` is a time such as an earlier `cluster.now`.
 */
export interface RequestFilter extends Partial<Omit<LoggedRequest, 'at' | 'groups'>> {
  readonly since?: Micros;
}

/** Requests to the API server, in the order of their arrival. */
export class RequestLog implements Displayable {
  readonly requests: readonly LoggedRequest[];

  constructor(requests: readonly LoggedRequest[]) {
    this.requests = requests;
  }

  view(): View {
    if (this.requests.length === 0) return { kind: 'text', text: 'No such request reached the API server.' };
    const columns = ['user', 'request', 'status'].map((title) => ({ title }));
    return { kind: 'table', columns, rows: this.requests.map(rowOf) };
  }
}

const rowOf = ({ user = 'unknown', method, path, status }: LoggedRequest): TableCell[] => [
  { text: user },
  { text: `${method} ${path}` },
  status === undefined ? { text: '' } : { text: String(status), tone: status < 400 ? 'good' : 'bad' },
];

export function readRequestLog(events: Iterable<TraceEvent>, filter: RequestFilter): RequestLog {
  const senders = new Map<number | undefined, string>();
  const requests = new Map<number, LoggedRequest>();
  const add = (request: number, facts: Partial<LoggedRequest>): void => {
    const known = requests.get(request);
    if (known) requests.set(request, { ...known, ...facts });
  };
  for (const { id, cause, at, actor, kind, data } of events) {
    if (kind === 'request.sent') senders.set(id, actor);
    else if (kind === 'request.received') {
      const { request, method, path, verb, resource, name } = data;
      const client = senders.get(cause) ?? '';
      requests.set(request, { at, client, method, path, verb, resource, ...(name && { name }) });
    } else if (kind === 'request.authenticated') add(data.request, { user: data.user, groups: data.groups });
    else if (kind === 'request.authorized' && data.impersonated)
      add(data.request, { user: data.impersonated.name, groups: data.impersonated.groups });
    else if (kind === 'response.sent') add(data.request, { status: data.status });
  }
  const { since = 0, ...wanted } = filter;
  const matches = (request: LoggedRequest): boolean =>
    request.at >= since &&
    Object.entries(wanted).every(
      ([key, value]) => value === undefined || request[key as keyof typeof wanted] === value,
    );
  return new RequestLog([...requests.values()].filter(matches));
}
