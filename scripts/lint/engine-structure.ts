/** Which folder of the engine may import which. The components depend on each other only where the real ones do. */
import { importsOf } from './imports.ts';
import type { Rule } from './tidy.ts';

const ENGINE = 'src/engine/';

/** What every component is built on. */
const ground = ['sim', 'api', 'trace', 'display'];

/**
 * For each folder, and each file at the top, what it may import. A folder comes after everything that it imports, so two
 * of them can't import each other.
 */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  sim: [],
  api: ['sim'],
  trace: ['sim', 'api'],
  display: ['sim', 'api', 'trace'],
  cel: ['sim', 'api'],
  'plugin-api': ground,
  'plugin-surface.ts': ['api', 'plugin-api'],
  // A pure state machine.
  raft: [],
  etcd: [...ground, 'raft'],
  // The one component that talks to etcd.
  apiserver: [...ground, 'cel', 'plugin-api', 'plugin-surface.ts', 'etcd'],
  // A connection ends at the API server. Every client of the API server is given one and doesn't know where it leads.
  wire: [...ground, 'apiserver'],
  scheduler: [...ground, 'plugin-api', 'plugin-surface.ts'],
  // The DaemonSet controller fits Pods to nodes by the scheduler's rules. Another one checks the expressions of policies.
  controllers: [...ground, 'cel', 'plugin-api'],
  kubectl: ground,
  // The machines below the components: files, processes and signals.
  linux: ground,
  'kube-proxy': ground,
  coredns: ground,
  // The programs in images.
  userland: [...ground, 'linux'],
  // The machine in front of the cluster, with a shell and kubectl.
  workstation: [...ground, 'linux', 'userland', 'kubectl'],
  // Talks to the container runtime through CRI, which is part of api.
  kubelet: [...ground, 'plugin-api', 'linux'],
  cni: [...ground, 'linux'],
  runc: [...ground, 'linux'],
  containerd: [...ground, 'linux', 'userland', 'cni', 'runc'],
  history: ground,
  // Reads what a reader pasted, such as the output of `kubectl get -o yaml` on a real cluster.
  'workbench/export': ['sim', 'api', 'plugin-api', 'kubectl'],
  // Runs the scheduler without the other components. Its Pods get the API server's defaults.
  'workbench/comparison': [...ground, 'plugin-api', 'workbench/export', 'scheduler', 'apiserver'],
  // Sends a reader's objects through admission.
  'workbench/trial': [
    ...ground,
    ...[
      'plugin-api',
      'apiserver',
      'cel',
      'wire',
      'controllers',
      'kubectl',
      'workstation',
      'workbench/export',
    ],
  ],
  // Puts the components together.
  cluster: [
    ...ground,
    ...[
      'plugin-api',
      'etcd',
      'apiserver',
      'wire',
      'scheduler',
      'controllers',
      'kubectl',
      'workstation',
      'kubelet',
      'linux',
      'kube-proxy',
      'coredns',
      'containerd',
      'cni',
      'runc',
    ],
    'history',
    'workbench/export',
    'workbench/comparison',
    'workbench/trial',
  ],
  'index.ts': [
    ...ground,
    ...[
      'plugin-surface.ts',
      'etcd',
      'apiserver',
      'wire',
      'scheduler',
      'kubectl',
      'containerd',
      'runc',
      'workstation',
      'workbench/comparison',
      'workbench/trial',
      'cluster',
    ],
  ],
};

export const foldersImportWhatTheyMay: Rule = (files) =>
  files.flatMap(({ path, text }) => {
    if (!path.startsWith(ENGINE) || !path.endsWith('.ts')) return [];
    const from = folderOf(path);
    return importsOf({ path, text }).flatMap(({ imported, line }) => {
      const to = folderOf(imported);
      if (to === from || mayImport[from]?.includes(to)) return [];
      const allowed = mayImport[from]?.join(', ') || 'nothing else';
      return `${path}:${line}: ${from} imports ${to}, but may import ${allowed} (scripts/lint/engine-structure.ts)`;
    });
  });

/** A folder may import only what stands before it in the table. Findings name those that don't. */
export function outOfOrder(table: Readonly<Record<string, readonly string[]>> = mayImport): string[] {
  const folders = Object.keys(table);
  return Object.entries(table).flatMap(([folder, imported]) =>
    imported
      .filter((other) => !folders.slice(0, folders.indexOf(folder)).includes(other))
      .map((other) => `${folder} -> ${other}`),
  );
}

/** The workbench's tools aren't one component, so each of their folders counts by itself. */
const folderOf = (path: string): string =>
  path.startsWith(ENGINE)
    ? (/^(?:workbench\/)?[^/]*/.exec(path.slice(ENGINE.length))?.[0] ?? '')
    : `../${path}`;
