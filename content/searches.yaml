# What people search for when they need a step: the step comes first for these words, even if its text doesn't have them.
# Only an error message's own entry comes before it. Word order, plurals and words such as "what" or "vs" don't matter.
command-line:
  - Where did the rest of the Pod come from?
kubeconfig:
  - which cluster am I using
  - switch context
  - The connection to the server localhost:8080 was refused
tcp-and-tls:
  - "x509: certificate has expired or is not yet valid"
  - HTTP/2
  - "man in the middle, Wireshark, packet capture"
  - "x509: certificate signed by unknown authority"
  - "Unable to connect to the server: connection refused"
post:
  - Why can't you run nginx twice?
  - kubectl apply
  - apply vs create
  - AlreadyExists
  - kubectl apply vs create
created:
  - What was created?
  - kubectl wait
watch-fan-out:
  - Who told the scheduler?
bind:
  - How does the node get your Pod?
score:
  - Why node-1?
  - how does the scheduler pick a node
authentication:
  - "error: You must be logged in to the server (Unauthorized)"
  - "401 Unauthorized"
authorization:
  - RBAC
  - kubectl auth can-i
  - "Error from server (Forbidden)"
  - cannot list resource
  - "403 Forbidden"
mutating-admission:
  - admission hook
  - mutating hook
  - why is there a token in my pod
defaulting-and-validation:
  - limit without a request
validating-admission:
  - validating hook
  - admission webhook denied the request
etcd-and-raft:
  - "etcdserver: request timed out"
  - kubectl hangs
  - etcd leader election
  - split brain
filter:
  - requests vs limits
  - resource requests and limits
  - taints and tolerations
  - pod stays Pending
  - 0/4 nodes are available
  - FailedScheduling
  - Unschedulable
sync-pod:
  - What does the kubelet do with a new Pod?
  - FailedMount
  - Kubelet stopped posting node status
run-pod-sandbox:
  - FailedCreatePodSandBox
  - what is the pause container
  - Pod sandbox changed
cni-add:
  - how does a pod get its IP address
  - how do pods talk to each other
  - how do pods communicate
  - pod networking
  - pod has no IP address
  - network plugin is not ready
image-pull:
  - imagePullPolicy
  - ErrImagePull
  - ImagePullBackOff
create-container:
  - command vs args
  - ENTRYPOINT vs CMD
runc:
  - executable file not found in $PATH
  - RunContainerError
  - OOMKilled
  - exit code 137
pleg:
  - liveness vs readiness
  - liveness probe vs readiness probe
  - liveness vs readiness probe
  - probes
  - health check
  - pod keeps restarting
  - PLEG is not healthy
  - container runtime is down
  - Liveness probe failed
  - CrashLoopBackOff
  - why does my container restart
status-patch:
  - Readiness probe failed
first-request:
  - how does a Service work
  - how do pods talk to each other
  - how do pods find each other
  - expose a pod
  - DNS
  - service has no endpoints
  - Could not resolve host
  - what does kube-proxy do
  - cannot ping ClusterIP
deleting:
  - pod stuck in Terminating
  - why does deleting a pod take 30 seconds
  - graceful shutdown
  - terminationGracePeriodSeconds
  - FailedPreStopHook
node-dies:
  - node NotReady
  - Kubelet stopped posting node status
  - TaintManagerEviction
  - pods not rescheduled after node failure
logs-and-exec:
  - kubectl logs i/o timeout
  - error dialing backend
  - port 10250
  - kubectl logs is empty
  - logs of a deleted pod
  - how does kubectl exec work
coming-back:
  - Deployment
  - Deployment controller
  - Deployment vs ReplicaSet
  - deleted pod keeps coming back
  - FailedCreate
  - how to write a controller or operator
  - reconcile loop
rollout:
  - rolling update
  - rollback
  - exceeded its progress deadline
  - ProgressDeadlineExceeded
  - zero downtime deployment
  - 502 errors during a rolling update
