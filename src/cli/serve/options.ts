/** The command line of `one-pod serve`. */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { plugins } from '@one-pod/simulator/internal/apiserver/admission/plugins/registry.ts';
import { parsePort, parseWholeNumber } from '../arguments.ts';
import { UsageError } from '../user-error.ts';

const COMPONENTS = ['scheduler', 'controllers', 'nodes'];
/** The limit for `--nodes`. All nodes need an address in the same /24 network. */
const NODES_MAX = 250;

export const help = `Usage: one-pod serve [OPTIONS]

Runs the book's cluster as an API server for kubectl and other clients.

Options:
  --port PORT             The default is 6443. Use 0 for any free port.
  --host ADDRESS          The address to listen on. The default is 127.0.0.1.
  --tls-san NAME          Another name or address for the server's certificate.
  --data FOLDER           Save the cluster there, and continue from it next time.
  --kubeconfig FILE       Where to write the kubeconfig. The default is
                          one-pod.kubeconfig, in the data folder if there is one.
  --nodes COUNT           The number of worker nodes in a new cluster, up to ${NODES_MAX}.
                          By default, you get the same nodes as in the book.
  --without LIST          Leave out any of these: ${COMPONENTS.join(', ')}.
  --token-auth-file FILE  Users with static tokens, in kube-apiserver format.
  --disable-admission-plugins LIST
                          Turn off admission plugins, such as ServiceAccount.`;

export interface ServeOptions {
  readonly port: number;
  readonly host: string;
  readonly names: readonly string[];
  readonly data: string | undefined;
  readonly kubeconfig: string;
  readonly nodes: number | undefined;
  readonly without: readonly string[];
  readonly tokenFile: string | undefined;
  readonly disabledAdmissionPlugins: readonly string[];
}

export function parseOptions(args: readonly string[]): ServeOptions {
  const { values } = parseArgs({
    args: [...args],
    options: {
      port: { type: 'string', default: '6443' },
      host: { type: 'string', default: '127.0.0.1' },
      'tls-san': { type: 'string', multiple: true, default: [] },
      data: { type: 'string' },
      kubeconfig: { type: 'string' },
      nodes: { type: 'string' },
      without: { type: 'string', multiple: true, default: [] },
      'token-auth-file': { type: 'string' },
      'disable-admission-plugins': { type: 'string', multiple: true, default: [] },
    },
  });
  for (const [name, value] of Object.entries(values))
    if (value === '') throw new UsageError(`--${name} needs a value.`);
  const { host, data, nodes } = values;
  const choices = (option: 'without' | 'disable-admission-plugins', known: readonly string[]): string[] => {
    const chosen = new Set(values[option].flatMap((list) => list.split(',')));
    for (const name of chosen)
      if (!known.includes(name))
        throw new UsageError(`--${option} can't be "${name}". Choose from ${known.join(', ')}.`);
    return [...chosen];
  };
  return {
    port: parsePort(values.port),
    host,
    names: values['tls-san'],
    data,
    kubeconfig: values.kubeconfig ?? join(data ?? '.', 'one-pod.kubeconfig'),
    nodes: nodes ? parseWholeNumber('--nodes', nodes, 0, NODES_MAX) : undefined,
    without: choices('without', COMPONENTS),
    tokenFile: values['token-auth-file'],
    disabledAdmissionPlugins: choices(
      'disable-admission-plugins',
      plugins.map(({ name }) => name),
    ),
  };
}
