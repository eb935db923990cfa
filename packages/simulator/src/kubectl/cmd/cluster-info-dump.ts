/** `kubectl cluster-info dump`, which prints or saves the cluster's main objects and logs for debugging. */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeList } from '../../api/object.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';
import type { Printable } from '../printers/printable.ts';
import { outputPrinter } from '../printers/printers.ts';
import { listAllPages } from '../resource/lists.ts';
import { findType, resourcePath } from '../resource/resources.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';

export const dumpFlags: FlagSpecs = {
  ...outputFlags,
  output: { kind: 'string', short: 'o', initial: 'json' },
  'all-namespaces': { kind: 'bool', short: 'A' },
  namespaces: { kind: 'strings' },
  'output-directory': { kind: 'string' },
  'pod-running-timeout': { kind: 'duration', initial: '20s' },
};

/** The lists that are dumped for each namespace, before its Pods. */
const lists = ['events', 'replication-controllers', 'services', 'daemonsets', 'deployments', 'replicasets'];

export async function dump(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.micros('pod-running-timeout') <= 0)
    throw new CommandError('--pod-running-timeout must be higher than zero');
  const print = outputPrinter(session, {});
  const folder = flags.get('output-directory').replace(/^-$/, '');
  const write = (name: string, text: string): void => {
    if (folder) session.files = { ...session.files, [`${folder}/${name}`]: text };
    else session.stdout += text;
  };
  const extension = /^(json|yaml)$/.exec(flags.get('output'))?.[0] ?? 'txt';
  const dumpList = async (name: string, namespace = ''): Promise<KubeList> => {
    const type = findType(name.replace('-', ''));
    const list = await listAllPages(session, resourcePath({ type }, namespace), {});
    write(`${namespace && `${namespace}/`}${name}.${extension}`, print({ ...list } as unknown as Printable));
    return list;
  };
  await dumpList('nodes');
  for (const namespace of await namespacesOf(session)) {
    for (const name of lists) await dumpList(name, namespace);
    for (const pod of (await dumpList('pods', namespace)).items)
      write(`${namespace}/${pod.metadata.name}/logs.txt`, await fetchLogs(session, pod as Pod));
  }
  if (folder) session.stdout += `Cluster info dumped to ${folder}\n`;
}

async function namespacesOf(session: Session): Promise<readonly string[]> {
  const { flags } = session;
  if (flags.on('all-namespaces'))
    return (await listAllPages(session, '/api/v1/namespaces', {})).items.map(
      ({ metadata }) => metadata.name ?? '',
    );
  return flags.changed('namespaces')
    ? flags.all('namespaces').join().split(',')
    : ['kube-system', session.namespace];
}

async function fetchLogs(session: Session, { metadata: { name, namespace }, spec }: Pod): Promise<string> {
  let text = '';
  for (const { name: container } of [...(spec.initContainers ?? []), ...spec.containers]) {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/log`;
    const options = { query: { container }, accept: accept.any, client: 'stream' } as const;
    const log = await sendGet<string | undefined>(session, path, options).catch((error: unknown) => {
      if (!isFailure(error)) throw error;
      return `Request log error: ${error.message}\n`;
    });
    const whose = `logs for container ${container} of pod ${namespace}/${name}`;
    text += `==== START ${whose} ====\n${log ?? ''}==== END ${whose} ====\n`;
  }
  return text;
}
