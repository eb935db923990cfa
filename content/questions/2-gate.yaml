mystery: forbidden
questions:
  - id: forbidden
    title: You try the command as Jane, and it fails. What does she need?
    commands:
      - { run: kubectl run nginx --image nginx --as jane, shows: User "jane" cannot create resource "pods" }
    choices:
      - says: An entry in the cluster's list of users.
        because: There's no such list. The error calls her by name, so the API server already knows who's asking.
        reread: 5
      - says: A Pod that follows the cluster's policies.
        because: Policies come later. This error names a user, a verb and a resource, and says nothing about what's in the Pod.
        reread: 9
      - says: A role that lets her create Pods, and a binding to it.
        because: No authorizer allowed the request. The error names the verb and the resource that her role needs.
    proof:
      - { run: kubectl create role starter --verb create --resource pods, shows: created }
      - { run: kubectl create rolebinding jane --role starter --user jane, shows: created }
      - { run: kubectl run nginx --image nginx --as jane, shows: pod/nginx created }

  - id: extra-volume
    title: You didn't ask for a volume. Why does your Pod have one?
    commands:
      - { run: kubectl run nginx --image nginx, shows: created }
      - { run: "kubectl get pod nginx -o jsonpath='{.spec.volumes[*].name}'", shows: kube-api-access- }
    choices:
      - says: An admission plugin added it before the Pod was stored.
        because: The ServiceAccount plugin adds a volume for the Pod's token. You even get one in a dry run on the server, which stores nothing.
      - says: It's part of kubectl's template.
        because: The template has a name, a label, a container and two policies. The Pod that kubectl sent had no volumes.
        reread: 1
      - says: The node added it when it started nginx.
        because: The node puts the files into the volume. But the volume was in the Pod before any node had seen it.
        reread: 7
    proof:
      - run: "kubectl run test --image nginx --dry-run=server -o jsonpath='{.spec.volumes[*].name}'"
        shows: kube-api-access-

  - id: created
    title: All the worker nodes are switched off. Why does kubectl still say “created”?
    setup:
      - faults: [{ component: node-1 }, { component: node-2 }, { component: node-3 }]
      - sleep 1m
    commands:
      - { run: kubectl get nodes, shows: node-3 NotReady }
      - { run: kubectl run nginx --image nginx, shows: pod/nginx created }
    choices:
      - says: kubectl prints that as soon as it has sent the request.
        because: kubectl waits for the API server, and the API server waits for etcd. If the write had failed, you'd see an error.
        reread: 10
      - says: The Pod is stored, and that's all that the word means.
        because: Checking a Pod and saving it in etcd doesn't take a worker node. The record is safe, but nothing is running.
      - says: nginx has started on the control plane instead.
        because: The API server answers without waiting for a node to be chosen. Its answer can't tell you that nginx has started anywhere.
        reread: 11
    proof:
      - sleep 30s
      - { run: kubectl get pods, shows: nginx 0/1 Pending }
