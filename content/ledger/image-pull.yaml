simulator:
  - containerd/pull-image.ts
  - kubelet/images/image-manager.ts
upstream:
  - { source: pkg/kubelet/images/image_manager.go }
  - { source: pkg/kubelet/images/puller.go }
  - { source: internal/cri/server/images/image_pull.go, project: containerd }
  - { source: core/unpack/unpacker.go, project: containerd }
claims:
  logs-in:
    - { claim: image-pull/pull-secret }
    - { cell: steps/image-pull.ts, whatIf: Log in to a private registry, holds: [private.example.com/library/nginx, Running] }
  names:
    - { recording: story/nginx.json, at: e0146, holds: ['"image":"nginx:latest"'] }
    - { recording: story/nginx.json, at: e0148, holds: [docker.io/library/nginx:latest] }
    - { source: pkg/kubelet/images/image_manager.go, function: applyDefaultImageTag }
  head:
    - { claim: defaulting-and-validation/depends }
    - { ledger: m21 }
    - { recording: story/nginx-cached.json, at: e0095, holds: [PullImage, '"ms":21.493'] }
    - { recording: story/nginx-cached.json, at: e0100, holds: [HEAD] }
  size:
    - { recording: story/nginx.json, at: e0232, holds: [315ms, '6443870'] }
    - { cell: evidence/pull.ts, holds: 'layer' }
    - { ledger: c30 }
    - { source: core/unpack/unpacker.go, function: Unpacker.unpack, project: containerd }
  digest:
    - { recording: story/nginx.json, at: e0156, holds: ['"header.docker-content-digest":"sha256:'] }
    - { recording: story/nginx.json, at: e0156, holds: [header.docker-content-digest] }
    - { source: core/remotes/docker/resolver.go, function: dockerResolver.Resolve, project: containerd }
  reasons:
    - { cell: steps/image-pull.ts, whatIf: Mistype the tag, holds: ErrImagePull }
    - { source: pkg/kubelet/images/image_manager.go, function: imageManager.pullImage }
    - { recording: story/scenarios/image-not-found.json, at: e0136, holds: [ImagePullBackOff, ErrImagePull] }
  waits:
    - { ledger: m31 }
    - { source: pkg/kubelet/kubelet.go, function: NewMainKubelet }
    - { recording: story/scenarios/image-not-found.json, at: e0346, holds: ['"phase":"Pending"'] }
    - { source: pkg/kubelet/images/image_manager.go, function: imageManager.pullImage }
  three-policies:
    - { ledger: c31 }
    - { recording: story/nginx-cached.json, at: e0100, holds: [HEAD] }
    - { ledger: c31 }
    - { source: pkg/kubelet/images/image_manager.go, function: imageManager.imagePullPrecheck }
    - { recording: story/scenarios/image-never.json, at: e0105, holds: [ErrImageNeverPull] }
    - { source: pkg/kubelet/images/image_manager.go, function: imageManager.imagePullPrecheck }
  full-name:
    - { cell: steps/image-pull.ts, holds: docker.io/library/nginx }
  made-up:
    - { cell: steps/created.ts, whatIf: Mistype the image, holds: ErrImagePull }
  default-policy:
    - { source: pkg/apis/core/v1/defaults.go, function: SetDefaults_Container }
    - { cell: evidence/image-names.ts, holds: 'IfNotPresent  nginx:1.30' }
  serial:
    - { source: pkg/kubelet/apis/config/v1beta1/defaults.go, function: SetDefaults_KubeletConfiguration }
    - { source: pkg/kubelet/images/puller.go, function: serialImagePuller.processImagePullRequests }
  asks-at-once:
    - { ledger: m20 }
  checked:
    - { source: plugins/content/local/writer.go, function: writer.Commit, project: containerd }
  own-layer:
    - { cell: node/layers.ts, holds: /hello }
    - { source: plugins/snapshots/overlay/overlay.go, function: snapshotter.mounts, project: containerd }
  same-tag:
    - { source: core/remotes/docker/resolver.go, function: dockerResolver.Resolve, project: containerd }
  contents:
    - { cell: node/layers.ts, holds: [3  /docker-entrypoint.sh, 7  /docker-entrypoint.d/] }
  shared-base:
    - { cell: steps/image-pull.ts, whatIf: Pull a second tag, holds: [stable, latest] }
    - { source: core/unpack/unpacker.go, function: Unpacker.unpack, project: containerd }
    - { claim: image-pull/asks-at-once }
  network-first:
    - { ledger: c29 }
  find-secret:
    - { cell: evidence/private-image.ts, holds: [kubernetes.io/dockerconfigjson, imagePullSecrets] }
  pull-secret:
    - { source: pkg/credentialprovider/keyring.go, function: BasicDockerKeyring.Lookup }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.getPullSecretsForPod }
    - { cell: evidence/private-image.ts, holds: [Running, ErrImagePull] }
waived:
  comparison:
    - The real nginx image is about ten times
  said again:
    - kubectl describe pod shows the reason
    - The first part of a name
    - But all you typed
    - A tag can point
  direction:
    - Suppose that node-1
