simulator:
  - kubelet/server/container-logs.ts
  - apiserver/resources/pods/kubelet-connections.ts
upstream:
  - { source: pkg/registry/core/pod/rest/subresources.go }
  - { source: pkg/kubelet/server/server.go }
notes:
  recorded: We ran these commands on a real node. The connections to port 10250 belonged to the API server, and containerd had 0.log open. Then we stopped the kubelet, stopped containerd, and deleted the Pod. In place of a dead machine, we used a firewall rule that drops the packets of port 10250. On some networks, a call to a dead machine fails sooner, with “no route to host”.
  lingering: We deleted five Pods. Two seconds later, one log file was gone. The others were gone a minute after that. The book’s kubelet removes them right away.
claims:
  last-line:
    - { cell: steps/logs-and-exec.ts, holds: HEAD / }
    - { claim: logs-and-exec/read }
  puzzle:
    - { cell: steps/logs-and-exec.ts, whatIf: Cut the power, holds: [Running, i/o timeout] }
    - { recording: streams/node-silent.json, at: [get, logs], holds: [Running, i/o timeout, 'seconds: 30'] }
  get:
    - { recording: streams/node-silent.json, at: get, holds: Running }
    - { claim: node-dies/last-report }
  call:
    - { recording: streams/healthy.json, at: connections, holds: ['10250', kube-apiserver] }
    - { source: pkg/registry/core/pod/strategy.go, function: LogLocation and streamLocation }
  exec:
    - { recording: streams/healthy.json, at: [exec, processes], holds: [200 OK, sleep] }
    - { source: pkg/kubelet/server/server.go, function: Server.getExec }
  write:
    - { recording: streams/healthy.json, at: [file, writer], holds: [stdout F, HEAD /, 'containerd: /var/log/pods'] }
  read:
    - { recording: streams/healthy.json, at: logs, holds: HEAD / }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.GetContainerLogs }
  timeout:
    - { recording: streams/node-silent.json, at: logs, holds: ['10250: i/o timeout', 'seconds: 30'] }
  deleted:
    - { recording: streams/deleted.json, at: [logs, file-after-a-minute], holds: [NotFound, No such file] }
    - { source: pkg/kubelet/kuberuntime/kuberuntime_container.go, function: kubeGenericRuntimeManager.removeContainerLog }
  no-kubelet:
    - { cell: steps/logs-and-exec.ts, whatIf: Stop the kubelet, holds: [Running, connection refused] }
    - { recording: streams/kubelet-stopped.json, at: [get, exec, logs, file], holds: [Running, connection refused, HEAD /] }
  firewall:
    - { recording: streams/node-silent.json, at: [logs, node], holds: [i/o timeout, ' Ready'] }
  program:
    - { cell: steps/logs-and-exec.ts, holds: [Running, 200 OK, stdout F] }
  previous-pod:
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.validateContainerLogStatus }
    - { recording: streams/deleted.json, at: file-after-a-minute, holds: No such file }
  previous:
    - { claim: pleg/previous }
    - { recording: streams/files.json, at: [restarted, previous], holds: [0.log, 1.log, HEAD /] }
  rotation:
    - { source: pkg/kubelet/logs/container_log_manager.go, function: containerLogManager.rotateLog }
    - { source: pkg/kubelet/apis/config/v1beta1/defaults.go, function: SetDefaults_KubeletConfiguration }
    - { source: staging/src/k8s.io/cri-client/pkg/logs/logs.go, function: ReadLogs }
  no-runtime:
    - { recording: streams/containerd-stopped.json, at: logs, holds: [unable to retrieve container logs, 'exitCode: 0'] }
    - { recording: streams/containerd-stopped.json, at: [exec, no-growth, caught-up], holds: ['exitCode: 1', grew by 0, tick] }
    - { source: pkg/kubelet/kubelet_pods.go, function: Kubelet.GetKubeletContainerLogs }
  open-streams:
    - { recording: streams/kubelet-stopped.json, at: open-logs, holds: 'exitCode: 0' }
    - { recording: streams/node-silent.json, at: [open-logs, open-exec], holds: i/o timeout }
    - { recording: streams/containerd-stopped.json, at: open-exec, holds: 'exitCode: 0' }
  forward:
    - { recording: streams/healthy.json, at: [forward, forwarded], holds: [Forwarding from, 200 OK] }
    - { source: pkg/kubelet/server/server.go, function: Server.getPortForward }
    - { source: staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go, function: PortForwardOptions.Complete }
  permissions:
    - { recording: streams/healthy.json, at: [may-read, may-not-exec], holds: [hello, cannot create resource] }
  kubelet-checks:
    - { source: pkg/kubelet/server/auth.go, function: nodeAuthorizerAttributesGetter.GetRequestAttributes }
  recorded:
    - { recording: streams/healthy.json, at: [connections, writer], holds: [kube-apiserver, 'containerd: /var/log/pods'] }
    - { recording: streams/node-silent.json, at: logs, holds: i/o timeout }
  lingering:
    - { recording: streams/deleted.json, at: [file-at-first, four-more-at-first, file-after-a-minute], holds: [No such file, default_web] }
waived:
  guess:
    - When something goes wrong
