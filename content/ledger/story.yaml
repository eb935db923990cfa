claims:
  objects:
    - { claim: command-line/document }
  https:
    - { claim: tcp-and-tls/signed-by-the-ca }
    - { claim: post/address }
  who:
    - { claim: authentication/no-users }
    - { claim: authorization/a-short-sentence }
  adds:
    - { ledger: c02 }
    - { claim: mutating-admission/webhook-contract }
    - { claim: validating-admission/comes-after }
    - { source: staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go, function: Store.Create }
  majority:
    - { claim: etcd-and-raft/majority }
    - { ledger: c12 }
  created:
    - { claim: created/two-words }
  watches:
    - { claim: watch-fan-out/selections }
    - { ledger: c17 }
  no-orders:
    - { claim: created/no-orders }
  controller:
    - { claim: coming-back/counts }
  deployment:
    - { claim: coming-back/owners }
    - { source: pkg/controller/deployment/sync.go, function: DeploymentController.getNewReplicaSet }
  no-shortcut:
    - { claim: validating-admission/failed-create }
  cronjob:
    - { source: pkg/controller/cronjob/cronjob_controllerv2.go, function: ControllerV2.syncCronJob }
  replicaset:
    - { claim: coming-back/counts }
  comes-back:
    - { claim: coming-back/two-again }
    - { claim: coming-back/for-good }
  replication:
    - { source: pkg/controller/replication/replication_controller.go, function: NewReplicationManager }
  statefulset:
    - { source: pkg/controller/statefulset/stateful_set_control.go, function: defaultStatefulSetControl.processReplica }
  claims:
    - { source: pkg/controller/statefulset/stateful_pod_control.go, function: StatefulPodControl.CreateStatefulPod }
  daemonset:
    - { source: pkg/controller/daemon/daemon_controller.go, function: DaemonSetsController.podsShouldBeOnNode }
  pinned:
    - { source: pkg/controller/daemon/util/daemonset_util.go, function: ReplaceDaemonSetPodNodeNameNodeAffinity }
  job:
    - { source: pkg/controller/job/job_controller.go, function: Controller.manageJob }
  completed:
    - { source: pkg/controller/job/job_controller.go, function: Controller.syncJob }
  filter-and-score:
    - { claim: filter/one-falls }
    - { claim: score/points }
  binding:
    - { claim: bind/never-calls }
    - { claim: bind/a-write-like-any-other }
  own-node:
    - { claim: watch-fan-out/own-node }
    - { source: pkg/kubelet/kubelet.go, function: Kubelet.SyncPod }
    - { ledger: c17 }
  sync:
    - { claim: sync-pod/cri }
  network:
    - { claim: cni-add/ptp }
    - { claim: run-pod-sandbox/pause-c }
    - { claim: run-pod-sandbox/mounted }
    - { claim: run-pod-sandbox/survives }
  pull:
    - { ledger: c29 }
    - { claim: image-pull/names }
  layers:
    - { claim: image-pull/size }
    - { ledger: c30 }
  ordinary:
    - { claim: runc/ordinary-process }
  walls:
    - { claim: runc/cgroup-first }
    - { claim: runc/namespaces }
    - { claim: runc/fifo }
  reports:
    - { claim: pleg/on-demand }
    - { ledger: m27 }
  only-stored:
    - { source: pkg/printers/internalversion/printers.go, function: printPod }
  service:
    - { claim: first-request/slice }
    - { source: staging/src/k8s.io/endpointslice/util/controller_utils.go, function: ShouldPodBeInEndpoints }
  rules:
    - { claim: first-request/writes-rules }
    - { claim: first-request/random }
