claims:
  event:
    - { claim: image-pull/reasons }
  named-secret:
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.getPullSecretsForPod }
  sandbox:
    - { source: pkg/kubelet/kuberuntime/kuberuntime_manager.go, function: kubeGenericRuntimeManager.SyncPod }
  not-found:
    - { claim: image-pull/reasons }
  denied:
    - { claim: image-pull/reasons }
waived:
  direction: [It's three o'clock, The registry wants a password, Add this to]
