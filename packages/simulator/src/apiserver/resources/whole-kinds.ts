/** Loads the full definition of a kind that registry.ts only names. Related kinds load together. */
import '../../api/go-types/other-tables.ts';
import type { Resource } from '../resource.ts';

type KindsLoader = () => Promise<{ readonly kinds: readonly Resource[] }>;

const access: KindsLoader = () => import('./auth/access-kinds.ts');
const policy: KindsLoader = () => import('./policy/policy-kinds.ts');
const registration: KindsLoader = () => import('./extensions/registration-kinds.ts');
const storage: KindsLoader = () => import('./storage/storage-kinds.ts');
const workload: KindsLoader = () => import('./workloads/workload-kinds.ts');

/** The loader for each API group, or for each kind in the core group. The default is policy-kinds.ts. */
const loaders: Readonly<Record<string, KindsLoader>> = {
  'admissionregistration.k8s.io': registration,
  apps: workload,
  PersistentVolume: storage,
  PersistentVolumeClaim: storage,
  'rbac.authorization.k8s.io': access,
  ReplicationController: workload,
  'storage.k8s.io': storage,
};

export async function loadFullResource(group: string, kind: string): Promise<Resource> {
  const { kinds } = await (loaders[group || kind] ?? policy)();
  return kinds.find((resource) => resource.kind === kind) as Resource;
}
