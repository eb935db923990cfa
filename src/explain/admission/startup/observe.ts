/** Reads the facts about a run that its trace lacks, such as the files on a node. It needs the live cluster. */

import type { CriRequest } from '@one-pod/simulator/api/types/cri-v1.ts';
import type { HookRule } from '@one-pod/simulator/internal/apiserver/admission/hooks.ts';
import { type FileNode, nodeAt } from '@one-pod/simulator/internal/linux/files.ts';
import { diskOf } from '@one-pod/simulator/internal/linux/machine.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { type Cluster, type ClusterOptions, host } from '#engine';

/** What the wrapper around a replayed program has noticed. */
export interface ProgramUsage {
  /** The options of the program's last cluster. */
  readonly options?: ClusterOptions;
  readonly usesRandom: boolean;
}

export interface InstalledRule {
  readonly kind: 'webhook' | 'policy' | 'filter' | 'score';
  readonly name: string;
  /** The requests that a webhook or a policy asks for. */
  readonly matches?: readonly HookRule[] | undefined;
}

export interface ListedFile {
  readonly name: string;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
}

interface MountContents {
  readonly lines?: readonly string[];
  readonly listing?: readonly ListedFile[];
}

export interface Observations extends Omit<ProgramUsage, 'options'> {
  /** The lines of each hosts file, and a listing of each projected volume, by their path on the node. */
  readonly files: Readonly<Record<string, MountContents>>;
  /** The program's hooks and scheduler plugins. The trace only has those that a Pod reached. */
  readonly rules: readonly InstalledRule[];
}

/** Observes the cluster that ran last. With `pod`, such as `default/nginx`, it only reads that Pod's files. */
export const observe = (cluster: Cluster, usage: ProgramUsage, pod?: string): Observations => ({
  files: readMountedFiles(cluster, pod),
  rules: listRules(usage.options ?? {}),
  usesRandom: usage.usesRandom,
});

function readMountedFiles({ trace }: Cluster, pod: string | undefined): Observations['files'] {
  const files: Record<string, MountContents> = {};
  for (const { kind, actor, data } of trace.events) {
    if (kind !== 'cri.called' || data.method !== 'CreateContainer') continue;
    const { config, sandboxConfig } = data.request as CriRequest<'CreateContainer'>;
    if (pod && pod !== `${sandboxConfig.metadata.namespace}/${sandboxConfig.metadata.name}`) continue;
    const disk = diskOf(host.simulation as Simulation, actor.replace('kubelet/', ''));
    for (const { hostPath } of config.mounts) {
      const isHosts = hostPath.endsWith('/etc-hosts');
      const node = nodeAt(disk, isHosts ? hostPath : `${hostPath}/..data`);
      if (node)
        files[hostPath] =
          isHosts && node.kind === 'file' ? { lines: node.text.split('\n') } : { listing: listFolder(node) };
    }
  }
  return files;
}

/** Lists a folder's files without their contents, which may be secret, and differ in each token. */
const listFolder = (folder: FileNode): ListedFile[] =>
  [...(folder.kind === 'directory' ? folder.entries : [])].map(([name, { mode, uid, gid }]) => ({
    name,
    mode,
    uid,
    gid,
  }));

function listRules({ admission, scheduler }: ClusterOptions): InstalledRule[] {
  const hooks = [...(admission?.mutating ?? []), ...(admission?.validating ?? [])];
  const plugins = [...(scheduler?.plugins ?? []), ...(scheduler?.score ?? [])];
  return [
    ...hooks.map(({ name, rules }): InstalledRule => ({ kind: 'webhook', name, matches: rules })),
    ...(['filter', 'score'] as const).flatMap((kind) =>
      plugins.filter(({ plugin }) => kind in plugin).map(({ plugin: { name } }) => ({ kind, name })),
    ),
  ];
}
