/** The kinds of Linux namespaces that the pictures show, and the names on their trays. */
export const namespaceNames = {
  network: 'network',
  uts: 'hostname',
  ipc: 'IPC',
  pid: 'PIDs',
  mount: 'mounts',
  cgroup: 'cgroups',
  user: 'users',
} as const;

export type NamespaceType = keyof typeof namespaceNames;
