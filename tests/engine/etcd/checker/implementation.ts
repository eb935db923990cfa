/** The code that the checker checks. broken-versions.ts makes copies of it with a mistake in each. */
export { EtcdClient } from '../../../../src/engine/etcd/members/client.ts';
export { EtcdCluster } from '../../../../src/engine/etcd/members/etcd-cluster.ts';
export { faultsOf } from '../../../../src/engine/etcd/members/faults.ts';
