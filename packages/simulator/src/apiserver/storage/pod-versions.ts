/** Reconstructs from the trace each version of a Pod in etcd, and who wrote it. */

import type { ContainerState, Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import type { Displayable, TableCell, View } from '../../display/display.ts';
import type { Micros } from '../../sim/time.ts';
import type { Trace } from '../../trace/trace.ts';

/** A Pod after one write to etcd. */
export interface PodVersion {
  /** How many times the Pod has been written, including this time. */
  readonly version: number;
  /** The revision of the write, which is also the Pod's `resourceVersion`. */
  readonly revision: number;
  readonly at: Micros;
  /** The user who sent the request. */
  readonly user: string;
  /** The request's verb and resource, such as `create pods` or `patch pods/status`. */
  readonly request: string;
  readonly pod: DeepReadonly<Pod>;
}

/** All versions of a Pod in etcd, and who wrote each one. `display` shows what each version changed. */
export class PodVersions implements Displayable {
  readonly name: string;
  readonly versions: readonly PodVersion[];

  constructor(name: string, versions: readonly PodVersion[]) {
    this.name = name;
    this.versions = versions;
  }

  /** Builds a table of what each version changed, with one row per changed field. */
  view(): View {
    const { name, versions } = this;
    let before = new Map<string, string>();
    const rows = versions.flatMap((each): TableCell[][] => {
      const fields = fieldsOf(each.pod);
      const changed = [...new Set([...before.keys(), ...fields.keys()])].filter(
        (field) => fields.get(field) !== before.get(field),
      );
      before = fields;
      const lines = changed.map((field) => `${field}: ${fields.get(field) ?? 'gone'}`);
      return (lines.length > 0 ? lines : ['nothing that is shown here']).map((text, index) => [
        { text: index === 0 ? String(each.version) : '' },
        { text: index === 0 ? each.user : '' },
        { text },
      ]);
    });
    return {
      kind: 'table',
      title: `Versions of Pod ${name}`,
      columns: [{ title: 'version' }, { title: 'written by' }, { title: 'what is new' }],
      rows,
    };
  }
}

/** Extracts a Pod's versions from the trace. `key` is its namespace and name, such as `default/nginx`. */
export function readPodVersions(trace: Trace, key: string): PodVersions {
  const users = new Map<number, string>();
  const requests = new Map<number, string>();
  /** The request that an event belongs to, by the event's id. */
  const requestOf = new Map<number, number>();
  const versions: PodVersion[] = [];
  for (const event of trace.events) {
    const { kind, data, id, at, cause = 0 } = event;
    if ('request' in data && typeof data.request === 'number') requestOf.set(id, data.request);
    if (kind === 'request.authenticated') users.set(data.request, data.user);
    if (kind === 'request.received') requests.set(data.request, `${data.verb} ${data.resource}`);
    if (kind !== 'etcd.put' || data.key !== `/registry/pods/${key}`) continue;
    const request = requestOf.get(cause) ?? 0;
    versions.push({
      version: data.version,
      revision: data.revision,
      at,
      user: users.get(request) ?? '',
      request: requests.get(request) ?? '',
      pod: data.value as DeepReadonly<Pod>,
    });
  }
  return new PodVersions(key, versions);
}

/** The fields that the table shows. */
function fieldsOf({ spec, status }: DeepReadonly<Pod>): Map<string, string> {
  const { phase, podIP, conditions = [], containerStatuses = [], initContainerStatuses = [] } = status;
  const fields: [string, string | undefined][] = [
    ['nodeName', spec.nodeName],
    ['phase', phase],
    ['podIP', podIP],
    ...conditions.map(({ type, status }): [string, string] => [type, status]),
    ...[...initContainerStatuses, ...containerStatuses].map(({ name, state }): [string, string] => [
      `container ${name}`,
      formatState(state),
    ]),
  ];
  return new Map(fields.flatMap(([field, value]) => (value ? [[field, value]] : [])));
}

const formatState = ({ running, terminated, waiting }: DeepReadonly<ContainerState> = {}): string =>
  running ? 'running' : (terminated?.reason ?? waiting?.reason ?? '');
