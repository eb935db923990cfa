# The terms in the glossary, as they're used in Kubernetes 1.36.4.
#
# id:        the anchor on the glossary page
# word:      the heading. The first time a section uses the term, it becomes a link that shows the text as a note
# step:      the step that explains it, or else the one that it belongs to
# forms:     other ways to write it, which the search finds too
# unmarked:  true if the word is very common or also has an everyday meaning, so it doesn't become a link
# text:      what it is and where you come across it, in one or two sentences, with code in `backquotes`

- id: admission
  word: admission
  step: 7
  text: "The checks that run before the API server creates, changes or deletes an object. They can reject your request or change the object: this is where your Pod gets the volume with its API token."
- id: admission-webhook
  word: admission webhook
  step: 7
  forms: [mutating webhook, validating webhook, webhook]
  text: A program that the API server calls before it stores an object. It can reject the object (kubectl then says `admission webhook … denied the request`), and a mutating webhook can also change it.
- id: affinity
  word: affinity
  step: 13
  forms: [node affinity, anti-affinity, nodeSelector]
  unmarked: true
  text: A rule in a Pod’s spec about which nodes it needs or prefers, or which other Pods it should be near. `nodeSelector` is the simplest kind, and anti-affinity keeps Pods apart.
- id: alpn
  word: ALPN
  step: 3
  text: The part of a TLS handshake where the client and the server agree on which protocol to use. kubectl and the API server choose HTTP/2, which shows up in the handshake as `h2`.
- id: annotation
  word: annotation
  step: 4
  forms: [annotations]
  unmarked: true
  text: A note in an object’s `metadata.annotations`, usually for a tool to read. Unlike a label, it can’t be used to select objects.
- id: api-server
  word: API server
  step: 5
  forms: [kube-apiserver]
  unmarked: true
  text: The program that kubectl and the cluster’s components send their requests to. It checks each request, and stores the cluster’s objects in etcd.
- id: audit-log
  word: audit log
  step: 5
  text: A record of who asked the API server for what, and how it answered. The API server only keeps one if an admin or your cloud provider has given it an audit policy.
- id: back-off
  word: back-off
  step: 22
  text: A wait between tries that gets longer each time. You see it as `CrashLoopBackOff` when a container keeps crashing, and as `ImagePullBackOff` when its image can’t be pulled.
- id: bind
  word: Binding
  step: 15
  text: What the scheduler sends to the API server to put a Pod on a node. The API server then sets the Pod’s `spec.nodeName`, which `kubectl get pods -o wide` shows under `NODE`.
- id: bookmark
  word: bookmark
  step: 12
  forms: [bookmarks]
  text: A message that the API server sends from time to time during a watch. It includes a `resourceVersion`. If the connection drops, the client can pick up from there instead of listing everything again.
- id: capability
  word: capabilities
  step: 21
  text: Linux splits root’s privileges into separate permissions, called capabilities. Even if a container runs as root, it gets only some of them, unless it’s privileged. With `securityContext.capabilities`, you can add more or take some away.
- id: certificate
  word: certificate
  step: 3
  forms: [certificate authority]
  unmarked: true
  text: A signed ID for a server or a user, which is only of use with its private key. A certificate authority (CA) signs it. If kubectl doesn’t accept the API server’s certificate, you get an `x509` error.
- id: cgroup
  word: cgroup
  step: 21
  forms: [cgroups]
  text: A group of processes. Linux measures and limits their combined CPU and memory use. That’s how a container’s `resources.limits` are enforced.
- id: cluster
  word: cluster
  step: 2
  unmarked: true
  text: A control plane, and the nodes that it runs Pods on. Your kubeconfig says which cluster kubectl talks to.
- id: cluster-ip
  word: cluster IP
  step: 24
  forms: [ClusterIP, cluster IPs]
  text: The address of a Service inside the cluster. It stays the same while Pods come and go, and rules on each node replace it with the address of a Pod.
- id: cni
  word: CNI
  step: 18
  text: The Container Network Interface, which is how container runtimes call network plugins. The plugins connect your Pod to the network and give it an IP address. They come with an add-on such as Calico or Cilium.
- id: condition
  word: condition
  step: 23
  unmarked: true
  text: An entry in an object’s `status.conditions`, such as `Ready`, that’s `True`, `False` or `Unknown`. `kubectl describe` lists them.
- id: configmap
  word: ConfigMap
  step: 16
  forms: [ConfigMaps, config map]
  unmarked: true
  text: An object that holds settings. A Pod can get them as environment variables or as files.
- id: consensus
  word: consensus
  step: 10
  text: Agreement among several machines on the same data, even if some of them fail. etcd’s members reach it with Raft.
- id: container
  word: container
  step: 21
  unmarked: true
  text: A running program with its own files, which come from an image, and its own view of the machine. To Linux, it’s an ordinary process. A Pod has one or more containers.
- id: container-runtime
  word: container runtime
  step: 16
  unmarked: true
  text: The program on a node that pulls images and runs containers for the kubelet. Most clusters use containerd or CRI-O.
- id: containerd
  word: containerd
  step: 17
  text: The program that pulls images and runs containers on a node, when the kubelet asks it to. `kubectl get nodes -o wide` shows whether your nodes use containerd or another runtime, such as CRI-O.
- id: control-plane
  word: control plane
  step: 13
  unmarked: true
  text: "The programs that manage a cluster: the API server, etcd, the scheduler and the controllers. On EKS, GKE and AKS, your cloud provider runs them for you."
- id: controller
  word: controller
  step: 26
  forms: [controllers]
  text: A program that compares what you asked for with what’s there, and makes changes until they match. If you delete a Pod that belongs to a Deployment, a controller creates a new one.
- id: coredns
  word: CoreDNS
  step: 24
  text: The DNS server in most clusters. It turns the name of a Service into an address.
- id: cri
  word: CRI
  step: 17
  text: "The Container Runtime Interface: the requests that a kubelet can send to containerd or another container runtime. On a node, you can send them yourself with `crictl`."
- id: custom-resource
  word: custom resource
  step: 26
  forms: [CRD, CustomResourceDefinition]
  unmarked: true
  text: A kind of object that isn’t built into Kubernetes. You add one with a CustomResourceDefinition (CRD), and usually run a controller that acts on it.
- id: daemonset
  word: DaemonSet
  step: 28
  forms: [DaemonSets]
  unmarked: true
  text: An object that asks for one Pod on each suitable node. Log collectors and network add-ons usually run this way.
- id: deployment
  word: Deployment
  step: 26
  unmarked: true
  text: An object that says which Pod you want, and how many copies of it. The Deployment controller creates a ReplicaSet for each version, and by default, replaces old Pods a few at a time.
- id: digest
  word: digest
  step: 19
  forms: [digests]
  text: A SHA-256 hash that identifies the exact content of an image or a layer; `kubectl describe pod` shows it after `Image ID`. A tag such as `latest` can mean a different image tomorrow, but a digest can’t.
- id: discovery
  word: discovery
  step: 4
  text: How kubectl finds out which kinds of objects your API server has; `kubectl api-resources` lists them. kubectl keeps the answer in `~/.kube/cache` for six hours.
- id: docker-run
  word: docker run
  step: 1
  unmarked: true
  searches: [how is this different from docker run, kubectl run vs docker run, Kubernetes vs Docker]
  text: Docker’s command starts a container on one machine, while `kubectl run` stores a Pod and lets the cluster pick a machine. By default, Kubernetes also restarts the container when it exits. Both run the same images, usually with containerd and runc.
- id: dra
  word: DRA
  step: 13
  forms: [Dynamic Resource Allocation]
  text: Dynamic Resource Allocation, a way for Pods to ask for devices such as GPUs. A ResourceClaim describes the device, and the scheduler finds a node that has one.
- id: drain
  word: drain
  step: 28
  forms: [cordon]
  unmarked: true
  text: Emptying a node before maintenance. `kubectl drain` first cordons the node, so that the scheduler avoids it, and then evicts its Pods. It waits if a PodDisruptionBudget doesn’t allow an eviction yet.
- id: endpoint-slice
  word: EndpointSlice
  step: 24
  forms: [EndpointSlices]
  text: An object that lists the addresses of a Service’s Pods, and says which of them are ready. A controller keeps it up to date.
- id: environment-variable
  word: environment variable
  step: 20
  unmarked: true
  searches: [give my app environment variables, set environment variables, env vars, envFrom]
  text: A setting that your program gets when it starts, from its container’s `env` list or from `kubectl run --env NAME=value`. With `envFrom`, it gets each key of a ConfigMap or a Secret. A running container doesn’t see later changes.
- id: etcd
  word: etcd
  step: 10
  text: The database in which the API server stores the cluster’s objects. Your Pods and Deployments are in there, but kubectl never talks to etcd itself.
- id: event
  word: Event
  step: 13
  forms: [Events]
  text: A short message about something that happened to an object, such as `Pulled` or `FailedScheduling`. `kubectl describe` lists them at the end, and by default, they’re deleted after an hour.
- id: eviction
  word: eviction
  step: 28
  unmarked: true
  text: Ending a Pod because it has to leave its node. The kubelet evicts Pods when memory or disk space runs low. A `NoExecute` taint and `kubectl drain` also cause evictions.
- id: extension-point
  word: extension point
  step: 13
  forms: [extension points]
  text: A stage where the scheduler calls its plugins. At Filter, for example, they rule out nodes, and at Score, they rate the ones that are left.
- id: feasible
  word: feasible
  step: 13
  text: "A node is feasible if your Pod can run there. For example, the node must have room for the Pod's memory request, and it can't have a taint that keeps the Pod away. If no node is feasible, the Pod stays `Pending`, and `kubectl describe pod` says why."
- id: field-manager
  word: field manager
  step: 11
  text: The name of the program that set a field, such as `kubectl-run`. The API server remembers it for each field. With `kubectl apply --server-side`, you get an error if you try to change a field that another manager set, unless you add `--force-conflicts`.
- id: filter
  word: filter
  step: 13
  forms: [Filter plugin]
  unmarked: true
  text: A check with which the scheduler rules out nodes that can’t run a Pod. One no is enough. If no node is left, the event `FailedScheduling` lists the reasons.
- id: finalizer
  word: finalizer
  step: 25
  forms: [finalizers]
  text: An entry in an object’s `metadata.finalizers` that keeps the object from being deleted until a controller has cleaned up and removed the entry. If `kubectl delete` never finishes, look for one.
- id: grace-period
  word: grace period
  step: 25
  text: How long a deleted Pod’s containers get to stop before they’re killed, including their preStop hooks. It’s 30 seconds, unless you set `terminationGracePeriodSeconds`.
- id: grpc
  word: gRPC
  step: 17
  text: A way for programs to call each other over HTTP/2, usually with protobuf instead of JSON. The kubelet uses it to talk to containerd, and the API server uses it to talk to etcd.
- id: hpack
  word: HPACK
  step: 4
  text: How HTTP/2 compresses headers. When kubectl sends a header for the second time on a connection, it can send just a small number instead.
- id: http2
  word: HTTP/2
  step: 3
  text: The version of HTTP that kubectl normally uses with the API server. It cuts requests into pieces, called frames, so that several requests can share one connection.
- id: image
  word: image
  step: 19
  unmarked: true
  text: The files that a container starts with, and settings such as the command to run. In `kubectl run nginx --image nginx`, it’s the second `nginx`.
- id: impersonation
  word: impersonation
  step: 5
  forms: [impersonate]
  text: Sending a request as another user, with kubectl’s `--as`. If you’re allowed to do that, `kubectl auth can-i --list --as jane` shows you what Jane can do.
- id: informer
  word: informer
  step: 12
  forms: [informers]
  text: The part of a program that keeps a copy of some objects, such as all Pods, and updates it through a watch. Controllers and the scheduler read this copy instead of asking the API server each time.
- id: ingress
  word: Ingress
  step: 24
  forms: [Gateway API]
  text: An object that says which Service gets the HTTP requests from outside the cluster, by host name and path. It does nothing unless an ingress controller is running. The Gateway API is a newer way to do the same.
- id: init-container
  word: init container
  step: 16
  forms: [init containers]
  unmarked: true
  text: A container that has to finish before a Pod’s main containers start, unless it’s a sidecar. While it runs, `kubectl get pods` shows a status such as `Init:0/1`.
- id: iptables
  word: iptables
  step: 24
  text: A tool that gives Linux rules for network packets, such as “reject these” or “send those to another address”.
- id: job
  word: Job
  step: 26
  forms: [CronJob]
  unmarked: true
  text: An object that runs Pods until enough of them have finished successfully. A CronJob creates Jobs on a schedule.
- id: json-patch
  word: JSON Patch
  step: 7
  text: A list of changes to an object, such as `add` or `remove`, each with the path of a field. You can send one with `kubectl patch --type json`, and mutating webhooks answer with one.
- id: kube-proxy
  word: kube-proxy
  step: 24
  text: A program on each node that turns Services into rules for the node’s Linux kernel. Requests don’t pass through it.
- id: kubeconfig
  word: kubeconfig
  step: 2
  text: The file that tells kubectl where your clusters are and how to log in. It’s `~/.kube/config`, unless you choose another one with `KUBECONFIG` or `--kubeconfig`.
- id: kubectl
  word: kubectl
  step: 1
  unmarked: true
  text: The command that you use to talk to a cluster. It turns what you type into HTTP requests to the API server, and prints the answers.
- id: kubelet
  word: kubelet
  step: 16
  text: The program on each node that manages the node’s Pods. It tells containerd to start their containers, and it reports the status that `kubectl get pods` shows you.
- id: label
  word: label
  step: 24
  unmarked: true
  text: "A key and a value on an object, such as `app: web`. Services and Deployments find their Pods with a selector, which says what labels to look for. So does `kubectl get pods -l app=web`."
- id: layer
  word: layer
  step: 19
  unmarked: true
  text: One of the archives of files that make up an image. If two images have a layer in common, a node only needs to download it once.
- id: lease
  word: Lease
  step: 28
  forms: [Leases]
  text: A small object that its owner keeps renewing to show that it’s still running. Each node has one, and `kubectl get leases -n kube-node-lease` lists them.
- id: limit
  word: limit
  step: 21
  forms: [resource limit, memory limit, CPU limit]
  unmarked: true
  text: The most CPU or memory that a container may use, set in `resources.limits`. At its CPU limit, a container is slowed down. If it needs more memory than its limit, it’s killed, and you see `OOMKilled`.
- id: list-watch
  word: watch
  step: 12
  unmarked: true
  text: A request that stays open so that the API server can send each change as it happens. You start one with `kubectl get pods --watch`.
- id: liveness-probe
  word: liveness probe
  step: 22
  forms: [livenessProbe]
  unmarked: true
  text: A check that the kubelet repeats to see if a container still works. If it fails three times in a row (the default), the kubelet restarts the container.
- id: load-balancer
  word: LoadBalancer
  step: 24
  forms: [load balancer, NodePort]
  unmarked: true
  text: A type of Service that gets an address outside the cluster, usually from your cloud provider. A Service of the type `NodePort` opens a port on each node instead.
- id: managed-fields
  word: managedFields
  step: 11
  text: The part of an object that says who set which field. kubectl leaves it out unless you add `--show-managed-fields`.
- id: manifest
  word: manifest
  step: 4
  forms: [manifests]
  text: A file that describes an object, such as the YAML you give to `kubectl apply`. Images have manifests too, which list their layers.
- id: mutating-admission
  word: mutating admission
  step: 7
  unmarked: true
  text: The first phase of admission, in which plugins and webhooks can change an object. If your Pod has a container or a volume that you didn’t write, it probably came from here.
- id: mvcc
  word: MVCC
  step: 10
  text: Multi-version concurrency control, which means that etcd keeps an object’s old versions for a while instead of overwriting them. That’s how it can still send changes that a client has missed.
- id: namespace-linux
  word: network namespace
  step: 17
  forms: [PID namespace, mount namespace, IPC namespace, UTS namespace, Linux namespace]
  text: A Linux namespace gives a group of processes its own view of one part of the machine, such as the network, the process IDs or the mounts. The containers of a Pod share a network namespace, so they have the same IP address.
- id: namespace
  word: namespace
  step: 2
  unmarked: true
  text: A group of objects in a cluster. You choose a namespace with `kubectl -n`. An object’s name only has to be unique for its kind in its namespace. Namespaces don’t separate the network, so by default, a Pod can connect to Pods in any namespace. A Linux namespace is something else.
- id: node
  word: node
  step: 13
  forms: [worker node]
  unmarked: true
  text: A machine in the cluster, real or virtual, that can run Pods. Each node runs a kubelet, and `kubectl get nodes` lists them.
- id: node-authorizer
  word: Node authorizer
  step: 6
  text: The part of the API server that decides what each kubelet is allowed to do. For example, a kubelet can only read the Secrets that Pods on its own node use.
- id: oci
  word: OCI
  step: 20
  text: The Open Container Initiative, which publishes the standards for images, registries and runtimes. That’s why an image that you’ve built with Docker also runs in containerd.
- id: pause
  word: pause container
  step: 17
  text: A tiny program that containerd starts first in each Pod. It keeps the Pod’s Linux namespaces open while your containers restart, and `kubectl get pods` doesn’t count it. CRI-O, another runtime, usually does without it.
- id: persistent-volume-claim
  word: PersistentVolumeClaim
  step: 15
  forms: [PVC, PersistentVolume, persistent volume]
  unmarked: true
  text: A request for storage that can outlive a Pod. Kubernetes matches it with a PersistentVolume, which stands for a real disk or file share.
- id: pid-1
  word: PID 1
  step: 25
  unmarked: true
  text: The process with the ID 1, which is normally a container’s first process. It gets the stop signal, and when it exits, the container ends.
- id: pleg
  word: PLEG
  step: 22
  text: The pod lifecycle event generator, which is the part of the kubelet that notices when containers start or exit. If it hangs, `kubectl describe node` says `PLEG is not healthy`.
- id: pod
  word: Pod
  step: 1
  unmarked: true
  text: One or more containers that run on the same node and share an IP address. `kubectl run` creates one.
- id: pod-disruption-budget
  word: PodDisruptionBudget
  step: 28
  forms: [PodDisruptionBudgets, disruption budget, PDB]
  text: An object that says how many of an app’s Pods have to stay ready when Pods are evicted, as in `kubectl drain`. It doesn’t stop `kubectl delete`, and it can’t help when a node dies.
- id: pod-worker
  word: pod worker
  step: 16
  forms: [pod workers]
  text: The part of the kubelet that manages a single Pod. Each Pod has its own worker, so a Pod that’s slow to start usually doesn’t hold up the others.
- id: pre-stop
  word: preStop hook
  step: 25
  text: A command, a request or a sleep that the kubelet runs before a container gets its stop signal. You set it in the container’s `lifecycle`.
- id: priority-and-fairness
  word: priority and fairness
  step: 5
  forms: [Priority and fairness]
  text: How the API server decides which requests go first when it’s busy. Requests wait in separate queues, so one busy client usually can’t hold up everyone else.
- id: private-key
  word: private key
  step: 3
  text: A secret number that goes with a certificate. You need the key to sign data, and anyone who has the certificate can check that signature.
- id: protobuf
  word: protobuf
  step: 10
  text: A data format that takes less space than JSON. Pods and other built-in objects are stored in etcd this way, and some kubectl commands, such as `describe`, ask for it. `kubectl get` asks for JSON.
- id: qos-class
  word: QoS class
  step: 16
  text: "`Guaranteed`, `Burstable` or `BestEffort`, depending on the requests and limits you set; `kubectl describe pod` shows it. When a node runs out of memory, Linux usually kills `BestEffort` containers first."
- id: quorum
  word: quorum
  step: 10
  text: More than half of etcd’s members, such as two out of three. Without a quorum, etcd can’t store anything.
- id: raft
  word: Raft
  step: 10
  text: How the servers of an etcd cluster agree on what’s stored. A write only counts when more than half of the servers have it on disk, so a cluster of three still works if one fails.
- id: rbac
  word: RBAC
  step: 6
  text: Role-based access control. A Role lists what’s allowed, and a RoleBinding says who can do it; `kubectl auth can-i --list` shows what you can do.
- id: readiness-probe
  word: readiness probe
  step: 23
  forms: [readinessProbe]
  unmarked: true
  text: A check that the kubelet repeats to see if a container can take requests. While it fails, the Pod isn’t ready, and Services don’t send it new connections. The container isn’t restarted.
- id: reconcile
  word: reconcile
  step: 26
  forms: [reconciles, reconciling]
  text: What a controller does with an object whose name is in its queue. It compares what the object asks for with what exists, and fixes the difference.
- id: registry
  word: registry
  step: 19
  unmarked: true
  text: A server that stores images. If the image’s name doesn’t include one, as in `--image nginx`, containerd uses Docker Hub.
- id: replicaset
  word: ReplicaSet
  step: 26
  forms: [ReplicaSets]
  text: An object that asks for a number of identical Pods. A Deployment creates one for each version of its Pod, and `kubectl get replicasets` lists them.
- id: request
  word: request
  step: 13
  forms: [resource request]
  unmarked: true
  text: The CPU or memory that’s set aside for a container, in `resources.requests`. The scheduler only picks a node that has that much left. The container can use more, up to its limit.
- id: resource-version
  word: resourceVersion
  step: 12
  text: A number that changes whenever an object does; `kubectl get -o yaml` shows it. If you save an object that has changed since you read it, you get the error `the object has been modified`.
- id: revision
  word: revision
  step: 10
  forms: [revisions]
  text: A number that etcd increases with every write, no matter which object is written. An object’s `resourceVersion` is the revision of its last change.
- id: rolling-update
  word: rolling update
  step: 27
  text: A Deployment’s default way to replace its Pods. It creates a few new ones, and deletes old ones as the new ones become ready.
- id: runc
  word: runc
  step: 21
  text: The program that containerd uses by default to create and start containers. When there’s a typo in a container’s `command`, the error in `kubectl describe pod` comes from runc.
- id: sandbox
  word: pod sandbox
  step: 17
  forms: [sandbox]
  text: What a node sets up for a Pod before it starts your containers, such as the Pod’s network and the pause container. If that fails, `kubectl describe pod` shows `FailedCreatePodSandBox`.
- id: scheduler
  word: scheduler
  step: 13
  forms: [kube-scheduler]
  unmarked: true
  text: The component that chooses a node for each new Pod that doesn’t name one. If it can’t find one, the Pod stays `Pending`, and `kubectl describe pod` shows `FailedScheduling`.
- id: score
  word: score
  step: 14
  forms: [Score plugin]
  unmarked: true
  text: The points that a scheduler plugin gives each node that has passed the filters, from 0 to 100. Each plugin’s points are multiplied by its weight, and the node with the highest total gets the Pod.
- id: seccomp
  word: seccomp
  step: 21
  text: A Linux feature that restricts which system calls (requests to the kernel) a process can make. Containers usually run without it, unless you set `seccompProfile` in the Pod’s `securityContext`.
- id: secret
  word: Secret
  step: 6
  unmarked: true
  text: An object that holds a password, a key or a token for Pods to use. Its values are written in base64, which isn’t encryption.
- id: security-context
  word: securityContext
  step: 9
  forms: [security context]
  unmarked: true
  text: The settings of a Pod or a container that say which user it runs as, and what it may do. Examples are `runAsUser`, `capabilities` and `seccompProfile`.
- id: selector
  word: selector
  step: 24
  forms: [label selector, field selector]
  unmarked: true
  text: A condition that picks some objects. A label selector, such as `app=web`, is how a Service finds its Pods. A field selector, such as `spec.nodeName=node-1`, is how a kubelet asks for its own.
- id: server-side-apply
  word: server-side apply
  step: 11
  text: A way to change an object. You send only the fields you care about, and the API server merges them in and remembers that they’re yours.
- id: service
  word: Service
  step: 24
  unmarked: true
  text: A name and an address that lead to a group of Pods, chosen by their labels. The name and the address stay the same while the Pods come and go.
- id: service-account
  word: service account
  step: 7
  forms: [ServiceAccount, service accounts]
  text: The identity that programs in a Pod use when they talk to the API server. If you don’t choose one, it’s `default`, and its token is normally a file in the container.
- id: shim
  word: shim
  step: 20
  text: A small process on the node that supervises a Pod’s containers, so they keep running when containerd restarts. `ps` shows it as `containerd-shim-runc-v2`.
- id: sidecar
  word: sidecar
  step: 7
  unmarked: true
  text: "A container that helps a Pod’s main container, such as a proxy. If you list it under `initContainers` with `restartPolicy: Always`, it starts before the main containers, and stops after them."
- id: sigterm
  word: SIGTERM
  step: 25
  text: The signal that asks a Linux process to stop. If a container is still running at the end of its grace period, it gets SIGKILL, which it can’t handle or ignore.
- id: snapshotter
  word: snapshotter
  step: 19
  text: The part of containerd that stacks an image’s layers and adds an empty one for the files your container writes. A restart creates a new container with a new, empty layer, so those files are lost.
- id: spec
  word: spec
  step: 1
  unmarked: true
  text: The part of an object that says what you want, such as a Pod’s containers and their images.
- id: startup-probe
  word: startup probe
  step: 22
  forms: [startupProbe]
  unmarked: true
  text: A check for containers that start slowly. The kubelet doesn’t run the liveness and readiness probes until this one has passed.
- id: statefulset
  word: StatefulSet
  step: 28
  forms: [StatefulSets]
  unmarked: true
  text: An object that asks for numbered Pods, such as `db-0` and `db-1`. A replacement gets the same name and the same PersistentVolumeClaims as the Pod before it.
- id: static-pod
  word: static Pod
  step: 16
  forms: [static Pods]
  text: A Pod that the kubelet starts from a file on its node. On clusters made with kubeadm, the API server runs in one, and `kubectl delete` doesn’t stop it.
- id: object-status
  word: status
  step: 23
  unmarked: true
  text: The part of an object in which the cluster reports what it has. The kubelet writes most of a Pod’s status, and `kubectl get pods` sums up the last report.
- id: status
  word: Status
  step: 11
  unmarked: true
  text: The object that the API server sends when a request fails, with a code, a reason and a message. kubectl prints it as `Error from server (NotFound)`, for example.
- id: strategic-merge-patch
  word: strategic merge patch
  step: 23
  text: "What `kubectl patch` sends by default: only the fields that should change. In lists such as `containers`, entries with the same name are merged, and the rest are left alone. It doesn’t work on custom resources, the kinds of objects that add-ons define."
- id: subresource
  word: subresource
  step: 6
  forms: [subresources]
  text: A part of an object that has its own address and permissions. For example, `kubectl logs` reads `pods/log`, so you may be allowed to see a Pod but not its logs.
- id: taint
  word: taint
  step: 13
  forms: [taints, tainted]
  text: A mark on a node that keeps Pods away unless they tolerate it. A `NoExecute` taint also evicts Pods that are already there, and a `PreferNoSchedule` taint only makes the node less likely to be chosen. Control plane nodes usually have a taint, and `kubectl describe node` shows it.
- id: tls
  word: TLS
  step: 3
  text: The protocol that encrypts a connection, and puts the S into HTTPS. It begins with a handshake, in which kubectl checks the API server’s certificate.
- id: toleration
  word: toleration
  step: 13
  forms: [tolerations, tolerates]
  text: A setting in a Pod’s spec that lets the Pod run on nodes with a certain taint. The scheduler can still choose a node without that taint.
- id: topology-spread
  word: topology spread
  step: 14
  forms: [topologySpreadConstraints]
  text: A rule in a Pod’s spec (`topologySpreadConstraints`) that spreads similar Pods over your nodes or zones. That way, one failed node doesn’t take down all of those Pods.
- id: validating-admission
  word: validating admission
  step: 9
  unmarked: true
  text: The last phase of admission, in which plugins, policies and webhooks can reject an object, but can’t change it.
- id: veth
  word: veth
  step: 18
  forms: [veth pair]
  text: Two network interfaces that Linux connects like the ends of a cable. One is usually `eth0` in your Pod, and the other is on the node.
- id: volume
  word: volume
  step: 16
  unmarked: true
  text: Files that a Pod’s containers can mount, such as a ConfigMap, an empty folder or a disk. Unlike a container’s own files, they’re still there after it restarts.
- id: watch-cache
  word: watch cache
  step: 12
  text: The API server’s own copy of the objects in etcd. The API server answers watches and most list requests from this copy, so etcd has less to do.
