format: 1
title: The whole journey, hands-on
about: >-
  Start with this one if people already use kubectl.
  They follow nginx from Enter to a running
  container, vote four times, and write a webhook and a scheduler
  plugin. Each pair needs a laptop. The examples and hints supply most
  of the JavaScript.
rows:
  - title: The command
    slide: |
      # One command, one second

      ```console
      $ kubectl run nginx --image nginx
      ```

      Follow one Pod, and you'll know where to look when yours is stuck.
    minutes: 1
    notes: >-
      Ask who has typed this, and who has had a Pod that wouldn't
      start. On our cluster, nginx runs after about a second. Today,
      that second takes 90 minutes, and everyone changes two parts of
      it with their own code.

  - show: join
    minutes: 3

  - ask: You type the `kubectl run` command, and press Enter. What happens next?
    choices:
      - kubectl connects to a node, and starts nginx there.
      - The API server picks a node, and tells it to start nginx.
      - The scheduler picks a node, and tells it to start nginx.
      - A node finds out by itself, and starts nginx.
    minutes: 2
    slideNotes:
      - A guess is fine. The projector never shows who picked what.
      - >-
        D is closest, but keep that to yourself until the Pod has a
        node. If people voted by hand, write down the counts.

  # The API server

  - show: story
    title: From kubectl to the API server
    scenes: [send, check]
    minutes: 3
    slideNotes:
      - Point at the document. It's the one thing to follow today.
      - End with “You sent 14 lines. How many does the Pod have now?”

  - show: mutating-admission
    stops: [sent, token, tolerations, webhook]
    whatIfs: [swap-the-image]
    minutes: 4
    slideNotes:
      - Tell people to watch the Pod grow, from 14 lines to 59.
      - >-
        Ask who has seen a volume called `kube-api-access`. A few of
        the new lines are defaults.
      - People can find these lines with `kubectl get pod -o yaml`.
      - >-
        A webhook is a small server that gets each new Pod, and
        answers with changes. Many service meshes add their proxy this
        way.
      - Ask whether kubectl will warn you.
      - >-
        If a Pod differs from your YAML, look for a webhook. Now
        people write a more useful one.

  - title: An example webhook
    slide: |
      # This webhook fills in a CPU request

      ```js
      for (const container of spec.containers) {
        container.resources ??= {};
        container.resources.requests ??= {};
        container.resources.requests.cpu ??= '100m';
      }
      ```

      - `spec` is the Pod's `spec`. Each dot goes one level deeper into its YAML.
      - `for` repeats the three lines for each container.
      - `??=` sets a field **only if it's missing**.
    minutes: 2
    notes: |
      Read the code aloud, line by line. `{}` is an empty set of
      fields. JavaScript can't put `cpu` into `requests` until
      `requests` exists.

      Ask what happens to a container that already requests 2 CPUs. It
      keeps them. The task has the same shape, with another field.

  - task: workbench/mutate
    minutes: 13
    notes: >-
      First press C, and point at the comment `Your code goes here`.
      Show the first hint at once, because it repeats the example.
      Walk around, and show another every four minutes. Look out for
      forgotten init containers, and for the quotes in `'128Mi'`.
    handout: |
      | In your code | What it is |
      | --- | --- |
      | `spec.containers` | The Pod's containers |
      | `spec.initContainers ?? []` | Its init containers, or an empty list |
      | `for (const container of list) { … }` | Repeats for each container in a list |
      | `container.resources.limits.memory` | The limit, in quotes. Each level can be missing. |
      | `container.resources ??= {};` | Sets a field, but only if it's missing |

  - show: answer/workbench/mutate
    minutes: 1
    notes: >-
      The three dots join both lists, so one loop is enough. At work,
      a LimitRange sets such a default without code. A webhook is for
      rules that Kubernetes doesn't have, and by default, Pods are
      rejected while it's down.

  - ask: created
    minutes: 2
    slideNotes:
      - >-
        Back to nginx. It has passed admission, and kubectl is about
        to answer.

  # The scheduler

  - show: story
    title: From etcd to the scheduler
    scenes: [store, watch, schedule]
    minutes: 3
    slideNotes:
      - >-
        Point out that kubectl is finished, and no node has heard of
        nginx.
      - Slow down, because this is the idea to take home.
      - >-
        Tell people to remember the points. In the contest, they give
        their own.

  - ask: idle-but-full
    minutes: 2
    optional: true
    slideNotes:
      - >-
        Here, the scheduler has ruled out every node. Only read the
        words `3 Insufficient cpu` from its message.

  - show: story
    title: From the scheduler to the node
    scenes: [bind]
    minutes: 1
    notes: >-
      Ask people to find a road from the scheduler to the node.
      There's none.

  - title: Back to the poll
    slide: |
      # So what happens after Enter?

      - A: ~~kubectl connects to a node, and starts nginx there.~~
      - B: ~~The API server picks a node, and tells it to start nginx.~~
      - C: ~~The scheduler picks a node, and tells it to start nginx.~~
      - **D: A node finds out by itself, and starts nginx.**

      The scheduler writes down its choice, and the kubelet is watching.
    minutes: 1
    notes: >-
      If people voted by hand, read out the counts. C was half right.
      Ask what happens if the scheduler is down for a minute. New Pods
      wait in etcd, and it finds them when it's back.

  # The node

  - ask: The Pod has reached its node, but its image doesn't exist. Does it get an IP address?
    choices:
      - No. Only a running container has an address.
      - Yes. The scheduler picked one, along with the node.
      - Yes. The node sets up the network first.
    answer: C
    explanation: >-
      The address belongs to the Pod, and its containers share it. So if a stuck
      Pod has an address, its volumes are mounted and its network is set up.
    minutes: 2
    optional: true

  - show: story
    title: On the node
    scenes: [sandbox, image, process]
    minutes: 3
    slideNotes:
      - >-
        From here until nginx runs, kubectl shows `ContainerCreating`.
        The gray ball is `pause`, a process that keeps the sandbox open.
      - >-
        A typo in the image's name gets this far, and then causes
        `ErrImagePull`.
      - Ask whether `ps` on the node would list nginx. It would.

  - show: runc
    stops: [cgroup, namespaces, files, privileges]
    whatIfs: [mistype-the-name]
    minutes: 4
    optional: true
    slideNotes:
      - >-
        This is the last scene in slow motion. runc changes four
        things about the process.

  - show: story
    title: nginx is running
    scenes: [report]
    minutes: 1
    notes: >-
      This scene completes the second. Afterward, take a question or
      two before the contest.

  # The contest

  - show: score
    stops: [taint, room, winner]
    minutes: 4
    slideNotes:
      - >-
        The contest builds on this. Each plugin gives a node 0 to 100
        points, times its weight.
      - Fit's real name is NodeResourcesFit. It spreads Pods out.
      - >-
        Ask what spreading does to a cloud bill. It keeps more nodes
        in use.

  - title: The contest's rules
    slide: |
      # Can you beat the default scheduler?

      Your plugin places Pods on three clusters. **The lowest bill wins.**

      | You pay for | Cost per day |
      | --- | --- |
      | Each node that has a Pod | That node's price |
      | Each Pod that gets no node | Twice the highest price |
      | Each app whose replicas are all in one zone | Half the highest price |

      The finale renames the nodes, so don't rely on their names.
    minutes: 1
    notes: |
      An empty node is free, because an autoscaler could remove it.
      Ask what that suggests, but don't answer.

      A bill is the average of 30 simulated days. Using the hints is
      fine, but a copy of the book's solution gets no place.

  - title: An example Score plugin
    slide: |
      # This Score plugin prefers fast disks

      ```js
      score(pod, node, state) {
        if (node.labels['disk'] === 'ssd') return 100;
        if (node.pods.length < 3) return 50;
        return 0;
      },
      ```

      - The scheduler calls `score` for each node that the Pod fits on.
      - The first `return` that it reaches gives the points.
      - Points are **whole numbers from 0 to 100**.
    minutes: 2
    notes: |
      `===` compares two values, and `node.pods.length` counts a
      node's Pods. Ask what an empty node without an SSD gets. It gets
      50.

      This plugin ignores the bill, so people need a better rule. The
      handout lists what they can read about a node.

  - task: contest
    minutes: 22
    slideNotes:
      - >-
        Give a hint every four minutes, and run a practice ranking
        halfway. Don't start with prices, because the starter “Prefer
        cheap nodes” has a high bill. People who only paste the hints
        will tie, so have them try other numbers in that code.
    handout: |
      Return a whole number from 0 to 100 for each node. The finale has new days and new node names. Equal bills
      share a place. You may use the hints, but a copy of the book's solution gets no place.

      | In your code | What it is |
      | --- | --- |
      | `node.pods`, `node.pods.length` | The node's Pods, and their number |
      | `Number(node.labels['price'])` | Its price per day |
      | `node.labels['topology.kubernetes.io/zone']` | Its zone |
      | `node.allocatable.milliCpu`, `.memory` | Its size, in thousandths of a CPU and in bytes |
      | `node.requested.milliCpu`, `.memory` | What its Pods have requested |
      | `state.podRequests.milliCpu`, `.memory` | What the new Pod requests |
      | `pod.metadata.labels?.['app']` | A Pod's app |
      | `state.handle.nodes()` | All the nodes |
      | `export const weight = 3;` | How many times your points count |

  - show: finale
    minutes: 4

  - show: answer/contest
    minutes: 2
    slideNotes:
      - >-
        This half only collects facts, such as prices, zones and free
        memory. Don't read every line.
      - >-
        Read the three comments. The exact numbers are only tuning. At
        work, you can pack nodes without a plugin: set the scoring
        strategy of NodeResourcesFit to `MostAllocated`.

  # The recap

  - slide: |
      # If your Pod doesn't start

      | Status | Who is behind it | What to run |
      | --- | --- | --- |
      | No Pod, and `Forbidden` | The **API server** rejected it. | `kubectl auth can-i create pods` |
      | `Pending` | Usually, the **scheduler** has found no node. | `kubectl events --for pod/nginx` |
      | `ContainerCreating` | The **kubelet** waits for a volume, network or image. | `kubectl events --for pod/nginx` |
      | `ErrImagePull`, `ImagePullBackOff` | **containerd** can't pull the image. | `kubectl events --for pod/nginx` |
      | `CreateContainerConfigError` | The **kubelet** may be missing a ConfigMap or Secret. | `kubectl describe pod nginx` |
      | `StartError`, `RunContainerError` | **runc** can't start the program. | `kubectl describe pod nginx` |
    minutes: 2
    handout: true
    notes: |
      The rows are today's journey, in order. A status tells you how
      far the Pod got, so you can skip the rows above it. Both tables
      are on the handout.

      If `can-i` says yes, admission rejected the Pod, and the error
      says why. If a `Pending` Pod has a node, check that node's
      kubelet.

  - slide: |
      # If it starts, and then goes wrong

      | Status | Who is behind it | What to run |
      | --- | --- | --- |
      | `Init:0/1` | The **kubelet** waits for an init container. | `kubectl logs nginx -c NAME` |
      | `Running`, but `0/1` | Usually, the **kubelet's** readiness probe fails. | `kubectl describe pod nginx` |
      | `Error`, `Completed` | **Your program** has exited. | `kubectl logs nginx` |
      | `OOMKilled` | **Linux** killed it, usually at its memory limit. | `kubectl describe pod nginx` |
      | `CrashLoopBackOff` | The **kubelet** waits before the next restart. | `kubectl logs nginx --previous` |
      | `Evicted` | The **kubelet** had to free memory or disk. | `kubectl describe pod nginx` |
      | `Terminating` | The **kubelet** hasn't stopped it, or it has a finalizer. | `kubectl get pod nginx -o yaml` |
    minutes: 2
    handout: true
    notes: |
      Ask for the last status that cost someone an afternoon, and let
      the room name the component.

  - slide: |
      # When a Pod is stuck, ask whose turn it is

      The API server, the scheduler, the kubelet, containerd or runc?

      The Pod's **status** tells you how far it got.
    minutes: 1
    notes: >-
      Close with the big idea. No component is in charge: the scheduler
      and the kubelet watch the stored Pod, and each does its own job.
      For practice at home, point people to the book's mysteries, which
      are broken clusters to repair.

  - show: end
    minutes: 2
