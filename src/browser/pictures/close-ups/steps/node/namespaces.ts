/** The kinds of Linux namespaces that the pictures show, and the label for each. */
export const namespaceNames = {
  network: 'network',
  uts: 'hostname',
  ipc: 'shared memory',
  pid: 'process IDs',
  mount: 'files',
  cgroup: 'cgroups',
  user: 'users',
} as const;

export type NamespaceType = keyof typeof namespaceNames;
