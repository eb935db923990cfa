/** Re-exports the etcd code that checker.ts tests. broken-versions.ts bundles copies with a bug in each. */
export { EtcdClient } from '../../../../src/engine/etcd/members/client.ts';
export { EtcdCluster } from '../../../../src/engine/etcd/members/etcd-cluster.ts';
export { createEtcdFaults } from '../../../../src/engine/etcd/members/faults.ts';
