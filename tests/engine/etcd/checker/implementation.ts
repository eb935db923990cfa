/** Re-exports the etcd code that checker.ts tests. broken-versions.ts bundles copies with a bug in each. */
export { EtcdClient } from '@one-pod/simulator/internal/etcd/members/client.ts';
export { EtcdCluster } from '@one-pod/simulator/internal/etcd/members/etcd-cluster.ts';
export { createEtcdFaults } from '@one-pod/simulator/internal/etcd/members/faults.ts';
