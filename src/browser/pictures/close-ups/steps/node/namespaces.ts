/** The kinds of Linux namespaces that the pictures show, and the names on their trays. */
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
