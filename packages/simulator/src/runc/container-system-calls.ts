/** The system calls that runc made for one container. This file loads when a program asks for them. */
import type { Displayable, View } from '../display/display.ts';
import type { Trace } from '../trace/trace.ts';
import type { OciSpec } from './oci-spec.ts';
import type { SystemCall } from './system-calls.ts';

/** The system calls that runc made to create and start a container. `display` shows them. */
export class SystemCalls implements Displayable {
  /** The Pod and the container: `default/nginx nginx`. */
  readonly name: string;
  /** The calls, in order. */
  readonly calls: readonly SystemCall[];

  constructor(name: string, calls: readonly SystemCall[]) {
    this.name = name;
    this.calls = calls;
  }

  /** Keeps some of the calls, like an array's `filter`: `filter(({ process }) => process === 'runc start')`. */
  filter(keep: (call: SystemCall, index: number) => boolean): SystemCalls {
    return new SystemCalls(this.name, this.calls.filter(keep));
  }

  /** Returns the calls as a table. A row only names its process if it differs from the row above. */
  view(): View {
    return {
      kind: 'table',
      title: `System calls of runc for ${this.name}`,
      columns: [{ title: 'process' }, { title: 'call' }],
      rows: this.calls.map(({ process, call, result }, index) => [
        { text: process === this.calls[index - 1]?.process ? '' : process },
        { text: `${shortenIds(call)}${result === undefined ? '' : ` = ${result}`}` },
      ]),
    };
  }
}

/**
 * The system calls for the newest container with this name, or undefined if there hasn't been one.
 * @param pod the Pod, such as `default/nginx`
 * @param container the container's name, or `pause` for the sandbox. The default is the Pod's first container.
 */
export function systemCallsOf(trace: Trace, pod: string, container?: string): SystemCalls | undefined {
  let newest: { readonly id: string; readonly name: string } | undefined;
  for (const { data } of trace.ofKind('runc.called')) {
    const annotations = (data.spec as OciSpec | undefined)?.annotations ?? {};
    const cri = (field: string): string => annotations[`io.kubernetes.cri.${field}`] ?? '';
    if (pod !== `${cri('sandbox-namespace')}/${cri('sandbox-name')}`) continue;
    const name = cri('container-type') === 'sandbox' ? 'pause' : cri('container-name');
    const wanted = container ?? (newest && newest.name !== 'pause' ? newest.name : name);
    if (name === wanted) newest = { id: data.container, name };
  }
  if (!newest || (container === undefined && newest.name === 'pause')) return undefined;
  const { id, name } = newest;
  const calls = trace.ofKind('runc.syscall').flatMap(({ data }) => (data.container === id ? [data] : []));
  return new SystemCalls(`${pod} ${name}`, calls as readonly SystemCall[]);
}

/** Shortens ids and the paths of containerd's directories. */
const shortenIds = (call: string): string =>
  call
    .replaceAll(/\/run\/containerd\/[^"]*\/([0-9a-f]{64})/g, '…/$1')
    .replaceAll(/\b(pod)?([0-9a-f]{8})[0-9a-f-]{28}\b/g, '$1$2…')
    .replaceAll(/([0-9a-f]{8})[0-9a-f]{56}/g, '$1…');
