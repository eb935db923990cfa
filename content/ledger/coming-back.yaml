simulator:
  - controllers/workloads/replicaset-controller.ts
upstream:
  - { source: pkg/controller/replicaset/replica_set.go }
  - { source: pkg/controller/controller_ref_manager.go }
claims:
  missed:
    - { cell: steps/coming-back.ts, whatIf: Delete both while it’s stopped, holds: Running }
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.addRS }
  program:
    - { cell: steps/coming-back.ts, holds: [web-7887448d46-n87hz, web-7887448d46-rpshk] }
  two-again:
    - { cell: steps/coming-back.ts, holds: [web-7887448d46-n87hz, web-7887448d46-rpshk] }
  new-name:
    - { recording: life/coming-back.json, at: [a17, a22], holds: [web-7887448d46-n2fks, web-7887448d46-qgxmw] }
    - { cell: steps/coming-back.ts, holds: web-7887448d46-n87hz }
    - { source: pkg/controller/controller_utils.go, function: GetPodFromTemplate }
  owners:
    - { source: pkg/controller/deployment/sync.go, function: DeploymentController.getNewReplicaSet }
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.manageReplicas }
  queue:
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.deletePod }
    - { source: staging/src/k8s.io/client-go/util/workqueue/queue.go, function: Typed.Add }
  counts:
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.syncReplicaSet }
    - { source: pkg/controller/controller_utils.go, function: IsPodActive }
    - { source: pkg/controller/controller_ref_manager.go, function: PodControllerRefManager.ClaimPods }
  no-wait:
    - { recording: life/coming-back.json, at: [a18, a21, a29], holds: ['gracePeriod: 30', Pending] }
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.updatePod }
  again:
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.addPod }
  deployment-controller:
    - { source: pkg/controller/deployment/deployment_controller.go, function: DeploymentController.syncDeployment }
    - { source: pkg/controller/deployment/sync.go, function: DeploymentController.getNewReplicaSet }
    - { source: pkg/controller/deployment/sync.go, function: DeploymentController.cleanupDeployment }
    - { source: pkg/apis/apps/v1/defaults.go, function: SetDefaults_Deployment }
  for-good:
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.manageReplicas }
  crashed-pod-replaced:
    - { source: pkg/controller/controller_utils.go, function: IsPodActive }
  greeter:
    - { cell: life/greeter.ts, holds: "Hello, world!" }
  back-off:
    - {
        source: staging/src/k8s.io/client-go/util/workqueue/default_rate_limiters.go,
        function: DefaultTypedControllerRateLimiter,
      }
    - { cell: life/back-off.ts, holds: "5, 10, 20, 40" }
  no-op:
    - { source: staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go, function: store.GuaranteedUpdate }
    - { cell: life/hot-loop.ts, holds: 2 reconciles }
  expectations:
    - { source: pkg/controller/controller_utils.go, function: ControllerExpectations.SatisfiedExpectations }
    - { source: pkg/controller/replicaset/replica_set.go, function: ReplicaSetController.syncReplicaSet }
  scale-here:
    - { claim: coming-back/deployment-controller }
    - { claim: coming-back/program }
waived:
  direction:
    - In this book, you can write a controller
    - The reference lists
  said again:
    - It won't be brought back by the kubelet
    - That function only knows what it counts
