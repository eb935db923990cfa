# The pages of the official docs that each chapter and step links to, by the name of its MDX file.
#
# pages:  one or two titles, spelled as on the page, with their addresses
# note:   a sentence about where those pages disagree with the book

1-client:
  pages:
    Objects In Kubernetes: https://kubernetes.io/docs/concepts/overview/working-with-objects/
    Pods: https://kubernetes.io/docs/concepts/workloads/pods/
2-gate:
  pages:
    Admission Control in Kubernetes: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
3-handoff:
  pages:
    Kubernetes Scheduler: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  note: It says that chance breaks a tie between nodes, but the scheduler that we recorded kept choosing the same one.
4-node:
  pages:
    Cluster Architecture: https://kubernetes.io/docs/concepts/architecture/#node-components
    Containers: https://kubernetes.io/docs/concepts/containers/
5-first-breath:
  pages:
    Kubelet Sync Loop: https://kubernetes.io/docs/reference/node/kubelet-sync-loop/
    Controllers: https://kubernetes.io/docs/concepts/architecture/controller/

command-line:
  pages:
    kubectl run: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_run/
kubeconfig:
  pages:
    Organizing Cluster Access Using kubeconfig Files: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
tcp-and-tls:
  pages:
    Troubleshooting kubectl: https://kubernetes.io/docs/tasks/debug/debug-cluster/troubleshoot-kubectl/#tls-problems
post:
  pages:
    Declarative Management of Kubernetes Objects Using Configuration Files: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
authentication:
  pages:
    Authenticating: https://kubernetes.io/docs/reference/access-authn-authz/authentication/
  note: It says that Pods’ tokens are stored in Secrets, which is outdated.
authorization:
  pages:
    Using RBAC Authorization: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
mutating-admission:
  pages:
    Dynamic Admission Control: https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
defaulting-and-validation:
  pages:
    Resource Management for Pods and Containers: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
    Controlling Access to the Kubernetes API: https://kubernetes.io/docs/concepts/security/controlling-access/#admission-control
  note: The second page puts validation last, but validating admission follows it.
validating-admission:
  pages:
    Validating Admission Policy: https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
    Pod Security Admission: https://kubernetes.io/docs/concepts/security/pod-security-admission/
etcd-and-raft:
  pages:
    Failure modes: https://etcd.io/docs/v3.6/op-guide/failures/
created:
  pages:
    kubectl wait: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_wait/
watch-fan-out:
  pages:
    Kubernetes API Concepts: https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
filter:
  pages:
    Assigning Pods to Nodes: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
    Taints and Tolerations: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
score:
  pages:
    Scheduler Configuration: https://kubernetes.io/docs/reference/scheduling/config/#scheduling-plugins
    Kubernetes Scheduler: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  note: The second page says that chance breaks ties, but usually the same node wins.
bind:
  pages:
    Scheduling Framework: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
sync-pod:
  pages:
    Volumes: https://kubernetes.io/docs/concepts/storage/volumes/
run-pod-sandbox:
  pages:
    Architecture of The CRI Plugin: https://github.com/containerd/containerd/blob/main/docs/cri/architecture.md
cni-add:
  pages:
    Container Network Interface (CNI) Specification: https://www.cni.dev/docs/spec/
image-pull:
  pages:
    Images: https://kubernetes.io/docs/concepts/containers/images/
create-container:
  pages:
    Define a Command and Arguments for a Container: https://kubernetes.io/docs/tasks/inject-data-application/define-command-argument-container/
runc:
  pages:
    Configure a Security Context for a Pod or Container: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
pleg:
  pages:
    Liveness, Readiness, and Startup Probes: https://kubernetes.io/docs/concepts/workloads/pods/probes/
status-patch:
  pages:
    Pod Conditions: https://kubernetes.io/docs/concepts/workloads/pods/pod-condition/
  note: It credits PodScheduled to the kubelet, but the binding sets it.
first-request:
  pages:
    Virtual IPs and Service Proxies: https://kubernetes.io/docs/reference/networking/virtual-ips/
deleting:
  pages:
    Pod Lifecycle: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
coming-back:
  pages:
    ReplicaSet: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
rollout:
  pages:
    Deployments: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#rolling-update-deployment
node-dies:
  pages:
    Nodes: https://kubernetes.io/docs/concepts/architecture/nodes/#node-heartbeats
  note: It mentions “API-initiated eviction,” but the controller just deletes the Pods.
logs-and-exec:
  pages:
    Logging Architecture: https://kubernetes.io/docs/concepts/cluster-administration/logging/
