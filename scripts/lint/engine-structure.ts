/**
 * A lint rule for imports between the engine's folders. Components may depend on each other only where the
 * real ones do.
 */
import { importsOf } from './imports.ts';
import type { Rule } from './tidy.ts';

const ENGINE = 'packages/simulator/src/';

/** The shared folders that every component may import. */
const base = ['sim', 'api', 'trace', 'display'];

/**
 * The allowed imports of each folder and top-level file. Each entry must come after everything that it
 * imports, which rules out cycles.
 */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  sim: [],
  api: ['sim'],
  trace: ['sim', 'api'],
  display: ['sim', 'api', 'trace'],
  cel: ['sim', 'api'],
  'plugin-api': base,
  'plugin-surface.ts': ['api', 'plugin-api'],
  // A pure state machine.
  raft: [],
  etcd: [...base, 'raft'],
  // The one component that talks to etcd.
  apiserver: [...base, 'cel', 'plugin-api', 'plugin-surface.ts', 'etcd'],
  // Connections to the API server. Clients receive a connection, so they never import the server.
  wire: [...base, 'apiserver'],
  scheduler: [...base, 'plugin-api', 'plugin-surface.ts'],
  // The DaemonSet controller uses the scheduler's rules, and the policy status controller checks CEL.
  controllers: [...base, 'cel', 'plugin-api'],
  kubectl: base,
  // The simulated operating system: files, processes and signals.
  linux: base,
  'kube-proxy': base,
  coredns: base,
  // The programs in container images.
  userland: [...base, 'linux'],
  // The user's computer, with a shell and kubectl.
  workstation: [...base, 'linux', 'userland', 'kubectl'],
  // Talks to the container runtime through CRI, which is part of api.
  kubelet: [...base, 'plugin-api', 'linux'],
  cni: [...base, 'linux'],
  runc: [...base, 'linux'],
  containerd: [...base, 'linux', 'userland', 'cni', 'runc'],
  history: base,
  // Reads what a reader pasted, such as the output of `kubectl get -o yaml` on a real cluster.
  'workbench/export': ['sim', 'api', 'plugin-api', 'kubectl'],
  // Runs the scheduler without the other components. Its Pods get the API server's defaults.
  'workbench/comparison': [...base, 'plugin-api', 'workbench/export', 'scheduler', 'apiserver'],
  // Sends a reader's objects through admission.
  'workbench/trial': [
    ...base,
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
  // Asks a Pod's nginx for its page, from the Pod's node.
  'workbench/requests': ['sim', 'linux', 'containerd'],
  // Puts the components together.
  cluster: [
    ...base,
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
    ...base,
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

export const engineImportsAreAllowed: Rule = (files) =>
  files.flatMap((file) => {
    const { path } = file;
    if (!path.startsWith(ENGINE) || !path.endsWith('.ts')) return [];
    const from = folderOf(path);
    return importsOf(file).flatMap(({ imported, line }) => {
      const to = folderOf(imported);
      if (to === from || mayImport[from]?.includes(to)) return [];
      const allowed = mayImport[from]?.join(', ') || 'nothing else';
      return `${path}:${line}: ${from} imports ${to}, but may import ${allowed} (scripts/lint/engine-structure.ts)`;
    });
  });

/** Returns `a -> b` for each folder `a` that may import a folder `b` that isn't earlier in the table. */
export function findOutOfOrderImports(
  table: Readonly<Record<string, readonly string[]>> = mayImport,
): string[] {
  const folders = Object.keys(table);
  return Object.entries(table).flatMap(([folder, imported]) =>
    imported
      .filter((other) => !folders.slice(0, folders.indexOf(folder)).includes(other))
      .map((other) => `${folder} -> ${other}`),
  );
}

/** Returns a path's key in `mayImport`. Each subfolder of `workbench` is a separate component. */
const folderOf = (path: string): string =>
  path.startsWith(ENGINE)
    ? (/^(?:workbench\/)?[^/]*/.exec(path.slice(ENGINE.length))?.[0] ?? '')
    : `../${path}`;
