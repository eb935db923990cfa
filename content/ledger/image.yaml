claims:
  event:
    - { recording: story/scenarios/image-not-found.json, at: e0136, holds: [ImagePullBackOff, ErrImagePull] }
    - { source: pkg/kubelet/images/image_manager.go, function: imageManager.pullImage }
    - { source: core/remotes/docker/authorizer.go, function: dockerAuthorizer.AddResponses, project: containerd }
    - { claim: image-pull/reasons }
  named-secret:
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.getPullSecretsForPod }
    - { source: pkg/credentialprovider/keyring.go, function: BasicDockerKeyring.Lookup }
  unauthorized:
    - { source: core/remotes/docker/resolver.go, function: dockerResolver.Resolve, project: containerd }
  sandbox:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
  not-found:
    - { claim: image-pull/reasons }
  denied:
    - { source: core/remotes/docker/resolver.go, function: dockerResolver.Resolve, project: containerd }
waived:
  direction: [It's three o'clock, The registry wants a password, To see which one works, Of the other Secrets, Add this to]
