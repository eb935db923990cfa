simulator:
  - apiserver/storage/storage.ts
  - etcd/etcd.ts
  - etcd/members/raft-node.ts
  - raft/leadership.ts
  - raft/raft.ts
  - etcd/key-value-store.ts
upstream:
  - { source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go }
  - { source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/compact.go }
  - { source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/lease_manager.go }
notes:
  event-lease: Events are stored in etcd too, but with a lease, so etcd deletes them after about an hour.
  raft: In Raft, each member keeps a log of all writes. An entry is committed when the leader knows that a majority has it, and only then do the members apply it to their databases.
claims:
  event-lease:
    - { ledger: m08 }
  the-key:
    - { recording: story/nginx.json, at: e0004, holds: /registry/pods/default/nginx }
  overlap:
    - { source: raft/log.go, function: raftLog.isUpToDate, project: etcd }
  one-down:
    - { cell: steps/etcd-and-raft.ts, whatIf: Stop one member, holds: pod/nginx created }
  two-stopped:
    - { cell: steps/etcd-and-raft.ts, whatIf: Stop two members, holds: ['etcdserver: request timed out', Not stored] }
    - { source: server/config/config.go, function: ServerConfig.ReqTimeout, project: etcd }
  steps-down:
    - { cell: steps/etcd-and-raft.ts, whatIf: Stop two members, holds: pre-candidate }
    - { source: raft/raft.go, function: stepLeader, project: etcd }
  majority:
    - { source: server/etcdserver/v3_server.go, function: EtcdServer.processInternalRaftRequestOnce, project: etcd }
    - { ledger: c12 }
  no-majority:
    - { source: server/etcdserver/v3_server.go, function: EtcdServer.processInternalRaftRequestOnce, project: etcd }
    - { ledger: c12 }
  new-leader:
    - { cell: gate/new-leader.ts, holds: [pod/nginx created, pre-candidate] }
    - { source: raft/raft.go, function: stepLeader, project: etcd }
  raft:
    - { source: raft/raft.go, function: raft.maybeCommit and raft.tickElection, project: etcd }
    - { source: server/etcdserver/v3_server.go, function: EtcdServer.processInternalRaftRequestOnce, project: etcd }
    - { ledger: c12 }
  the-bytes:
    - { recording: story/nginx.json, at: e0004, holds: ['bytes: 1096', /registry/pods/default/nginx] }
    - { ledger: m07 }
  revisions:
    - { recording: story/nginx.json, at: [e0004, e0005], holds: ['revision: 426', 'version: 1', 'resourceVersion: 426'] }
    - { source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/compact.go, function: compactor.runCompactLoop }
  not-written:
    - { recording: api/etcd.json, at: w-noop-put, holds: '200' }
    - { cell: evidence/what-writes.ts, holds: '200' }
  plain-text:
    - { source: staging/src/k8s.io/apiserver/pkg/server/options/etcd.go, function: EtcdOptions.maybeApplyResourceTransformers }
  timed-out:
    - { cell: evidence/stored-anyway.ts, holds: ['etcdserver: request timed out', Running] }
  at-work:
    - { claim: etcd-and-raft/two-stopped }
    - { cell: evidence/stored-anyway.ts, holds: ['etcdserver: request timed out', 'nginx: master process'] }
waived:
  direction:
    - Before that machine is back
  said again:
    - intranet is stored
    - A disk can fail, too
  guess:
    - If a lone member could keep writing
