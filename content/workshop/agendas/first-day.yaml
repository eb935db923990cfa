format: 1
title: Your first day
about: >-
  People join a company, and have to start one Pod that has seven faults in a row. Before each puzzle, they see the
  pictures and the commands that it needs. They should know kubectl and YAML, and each pair needs a laptop. No one
  has to write JavaScript.
rows:
  - title: One Pod, seven faults
    slide: |
      # One Pod, seven faults

      It's your first day at a new company. All you have to do is start the Pod `intranet`.

      1. We watch a healthy nginx get a little further.
      2. You find out why intranet doesn't, and repair it.
      3. Your repair stays, and the next fault appears.
    minutes: 1
    notes: >-
      Ask who has had a Pod that wouldn't start. The pictures follow nginx on a test cluster, and the puzzles are
      about intranet on the company's. If a pair finishes early, ask them to help their neighbors.

  - { show: join, minutes: 3 }

  - show: kubeconfig
    stops: [context, cluster]
    minutes: 3
    slideNotes:
      - A kubeconfig is the file that tells kubectl where to go.
      - Follow the line from the context to the address.
      - Ask who has more than one kubeconfig.

  - show: tcp-and-tls
    stops: [certificate, signer]
    minutes: 3
    slideNotes:
      - kubectl has called that address, and something has answered.
      - The CA comes from the cluster's entry in the kubeconfig.

  - title: How a puzzle works
    slide: |
      # Look in the terminal, repair in the files

      ```sh
      kubectl config get-contexts    # every context
      kubectl config view --minify   # the one in use
      kubectl apply -f pod.yaml      # send the Pod
      ```

      Each edit applies your Pod to a fresh copy of the cluster.
    minutes: 2
    handout: true
    notes: >-
      A command that changes the cluster doesn't count as a repair. Tell people that they can't break anything,
      because Reset brings back the files that a puzzle began with.

  - task: first-day-connect
    minutes: 7
    notes: >-
      Read the story below aloud. Press C to show the files, and press H after three minutes. The second hint gives
      the repair. Skipping the certificate check connects, but doesn't count.

  - show: answer/first-day-connect
    minutes: 1
    notes: >-
      Both files had a cluster called `company`, and the first one won, with an old CA. The book deletes the entry
      that's commented out here, and renaming it works too. If people aren't done, the next puzzle has a button that applies the book's earlier
      repairs.

  - show: authentication
    stops: [name]
    whatIfs: []
    minutes: 1
    notes: kubectl has sent a certificate of its own, and the API server has checked the signature.

  - show: authorization
    stops: [ask, answer]
    minutes: 3
    slideNotes:
      - The administrator's group, `system:masters`, may do anything.

  - title: Who may do what, and where?
    slide: |
      # Who may do what, and where?

      ```sh
      kubectl auth whoami
      kubectl auth can-i list pods -n shop
      kubectl get rolebindings -A -o wide
      ```

      A RoleBinding names users or groups, and only counts in its own namespace. `-n` chooses a command's namespace, and `-A` means all of them. In YAML, an object names its own namespace:

      ```yaml
      metadata: { name: cart, namespace: shop }
      ```
    minutes: 2
    handout: true
    notes: A context can name a namespace, too. If nothing does, kubectl uses `default`.

  - task: first-day-forbidden
    minutes: 5
    notes: Show the first hint after two minutes. If people are stuck, ask which groups they're in.

  - show: answer/first-day-forbidden
    minutes: 1
    notes: >-
      The role belongs to the group `otters`, and only counts in `web`. Naming that namespace in the Pod works too,
      but then later commands need `-n web`.

  - show: mutating-admission
    stops: [sent, token, webhook]
    whatIfs: [add-a-container]
    minutes: 4
    slideNotes:
      - Tell people to watch the Pod grow.
      - Ask who has seen a volume called `kube-api-access`.
      - A webhook is a small server that gets each new Pod, and answers with changes.

  - show: defaulting-and-validation
    stops: []
    whatIfs: [set-a-limit-of-2-cpus]
    minutes: 2
    slideNotes:
      - >-
        A limit is the most that a container may use, and a request is what its node reserves for it. This test Pod
        only gets a limit. Ask how much it reserves.

  - show: validating-admission
    stops: [policy]
    whatIfs: [switch-to-restricted]
    minutes: 2
    slideNotes:
      - The last checks can reject a Pod, but can't change it. A policy is a rule that the cluster's owners wrote.
      - PodSecurity is a built-in check with three levels. Ask whether a plain nginx passes the strictest.

  - title: Policies and users
    slide: |
      # A policy says which fields it reads

      ```sh
      kubectl get validatingadmissionpolicy NAME -o yaml
      kubectl describe namespace shop   # its labels
      ```

      Security settings go into the `securityContext` of a container, or of the whole Pod. This database runs as user 999:

      ```yaml
      containers:
      - name: db
        image: example.com/db
        securityContext: { runAsUser: 999 }
      ```
    minutes: 2
    handout: true
    notes: >-
      A policy's `expression` has to be true for a Pod to pass. Without `runAsUser`, the image chooses the user, and
      that's often root, user 0. `runAsNonRoot` doesn't choose one. It only tells the node to refuse root.

  - task: first-day-denied
    minutes: 5
    notes: >-
      Show the first hint after two minutes. The slide's user 999 breaks the policy's second rule.
      `runAsNonRoot: true` alone passes. Let it stand, because those people will meet
      `CreateContainerConfigError` in the last puzzle.

  - show: answer/first-day-denied
    minutes: 1
    notes: >-
      The policy can't look inside an image, so the Pod has to say that it won't run as root. The namespace's
      labels allow the users 100 to 199, and 101 is the nginx image's own.

  - show: etcd-and-raft
    stops: [leader, majority]
    whatIfs: []
    minutes: 2
    optional: true
    slideNotes:
      - The API server stores the Pod in etcd, which has three members here.
      - The leader sends copies to the others, but doesn't wait for all of them.

  - show: filter
    stops: [taint, labels, room]
    minutes: 6
    slideNotes:
      - The scheduler goes through a checklist for each node. At the first no, that node is out.

  - show: score
    stops: [winner]
    whatIfs: []
    minutes: 1
    optional: true
    notes: Several plugins give points to the nodes that are left, and the highest total wins.

  - title: Pods without a node
    slide: |
      # Why does a Pod have no node?

      ```sh
      kubectl describe pod cart -n shop   # its events
      kubectl get nodes --show-labels
      kubectl describe node node-2        # its taints
      ```

      ```yaml
      nodeSelector: { disk: ssd }
      containers:
      - name: cart
        resources:
          requests: { cpu: 250m }   # a quarter of a CPU
      ```
    minutes: 2
    handout: true
    notes: >-
      The event only counts each node's first reason, so one reason can hide another. `describe pod` shows the Pod as
      it was stored, with its defaults.

  - task: first-day-pending
    minutes: 8
    notes: >-
      There are two faults, so tell people to read the event again after each edit. Show the first hint after three
      minutes. Tolerating the data team's taint gets a node, but doesn't count.

  - show: answer/first-day-pending
    minutes: 1
    notes: >-
      The selector tied intranet to the data team's node. It hid the limit of 4 CPUs, which had become a request.
      The lines that the book deletes are shown as comments. Ask who kept the limit, and added a small request.

  - say: Time for a break
    minutes: 8
    notes: Say when you'll go on. People's repairs are saved in their browsers.

  - show: sync-pod
    stops: [pod, volumes]
    minutes: 3
    slideNotes:
      - From here on, everything happens on the node. Its agent is the kubelet.

  - title: Volumes
    slide: |
      # A container mounts its Pod's volumes

      ```yaml
      volumes:
      - { name: html, configMap: { name: pages } }
      - { name: uploads, emptyDir: {} }
      containers:
      - name: shop
        volumeMounts:
        - { name: html, mountPath: /html }
        - { name: uploads, mountPath: /uploads }
      ```

      A ConfigMap holds small files, and `kubectl get configmaps` lists them. An `emptyDir` is an empty folder that any user can write to.
    minutes: 2
    handout: true
    notes: Follow each `name` from one list to the other. The ConfigMap has to be in the Pod's namespace.

  - task: first-day-waiting
    minutes: 7
    notes: >-
      Show the first hint after three minutes. Don't point out the new tab, `webhook.ts`, before that. Removing the
      certificates gets the Pod further, but doesn't count.

  - show: answer/first-day-waiting
    minutes: 1
    notes: >-
      The kubelet was waiting for a volume that the team's webhook had added, from a ConfigMap that had been renamed.
      Adding the missing ConfigMap to `pod.yaml` works too.

  - show: run-pod-sandbox
    stops: [pause]
    whatIfs: []
    minutes: 1
    optional: true
    notes: With its volumes ready, the Pod gets a sandbox, made of Linux namespaces. The network's comes first.

  - show: cni-add
    stops: [address]
    whatIfs: []
    minutes: 1
    optional: true
    notes: The network's plugins connect the sandbox to the node, before there's any container.

  - show: image-pull
    stops: [name, ask]
    whatIfs: [mistype-the-tag]
    minutes: 3
    slideNotes:
      - Only now does the node ask for the image.

  - title: Private registries
    slide: |
      # If a registry wants a login

      The Pod names a Secret from its own namespace:

      ```yaml
      imagePullSecrets: [{ name: shop-login }]
      containers:
      - { name: shop, image: example.com/shop }
      ```

      In `kubectl get secrets`, such a Secret has the type `kubernetes.io/dockerconfigjson`. `kubectl get pod NAME -o yaml` shows which one a Pod names.
    minutes: 1
    handout: true
    notes: A pull can fail for many reasons, so read the Pod's events first.

  - task: first-day-image
    minutes: 4
    notes: Show the first hint after two minutes. Only one Secret works. Docker Hub's nginx doesn't count.

  - show: answer/first-day-image
    minutes: 1
    notes: >-
      The kubelet only uses a Secret that the Pod names, and `phonebook` names the right one. Of the others, one has
      an old password, one is for another registry, and one isn't for a registry at all.

  - show: runc
    stops: [files, privileges]
    whatIfs: []
    minutes: 2
    slideNotes:
      - A container is an ordinary process. A small program called runc starts it, and changes a few things about it.

  - show: pleg
    stops: []
    whatIfs: [make-nginx-crash]
    minutes: 2
    slideNotes:
      - The kubelet checks its containers once a second, and replaces one that has exited.

  - show: status-patch
    stops: [kubectl]
    whatIfs: []
    minutes: 1
    optional: true
    notes: kubectl never asks the node for a Pod's status. It shows the kubelet's last report.

  - title: Last words
    slide: |
      # The status doesn't say why a program exits

      ```sh
      kubectl logs cart -n shop           # what it printed
      kubectl describe pod cart -n shop   # its exit code
      ```

      A program usually stops at its first error, so read the log again after each repair.
    minutes: 1
    handout: true
    notes: This is the last puzzle, and the hardest. People can use anything from today's slides.

  - task: first-day-crash
    minutes: 9
    notes: >-
      Show the first hint after three minutes. The log names one folder at a time, and there are two. Going back to
      root doesn't count. Anyone with `CreateContainerConfigError` needs `runAsUser` first.

  - show: answer/first-day-crash
    minutes: 1
    notes: >-
      This fault came from people's own third repair: without root, nginx couldn't write its files. Each of its two
      folders gets an `emptyDir`.

  - title: Your day in one table
    slide: |
      # The symptom says where to look

      | You see | It's stuck at | Look with |
      | --- | --- | --- |
      | `x509` | kubectl | `config view --minify` |
      | `Forbidden` | authorization | `auth can-i` |
      | `denied request` | a policy | `get`, on the policy |
      | `Pending` | the scheduler | `describe pod` |
      | `ContainerCreating` | the kubelet | `describe pod` |
      | `ImagePullBackOff` | the registry | `describe pod` |
      | `CrashLoopBackOff` | the program | `logs` |
    minutes: 2
    handout: true
    notes: Ask which of these people have met at work. The book's mysteries have more broken clusters to repair.

  - { show: end, minutes: 2 }
