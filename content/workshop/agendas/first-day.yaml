format: 1
title: Your first day
about: >-
  People join a company, and have to start one Pod that has seven faults in a row. Before each puzzle, they see the
  pictures and the commands that it needs. Afterward, they discuss the fault in its picture. They should know
  kubectl and YAML, and each pair needs a laptop. No one has to write JavaScript.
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

  - show: command-line
    stops: [send]
    whatIfs: []
    minutes: 1
    notes: We follow `kubectl run nginx --image nginx`. kubectl has turned that command into this Pod.

  - show: kubeconfig
    stops: [context, cluster]
    whatIfs: []
    minutes: 2
    slideNotes:
      - A kubeconfig is the file that tells kubectl where to go.
      - Follow the line from the context to the address. Ask who has more than one kubeconfig.

  - title: What if you have two files?
    ask: >-
      `KUBECONFIG` lists your test cluster’s file, and then production’s. Both call their cluster `kubernetes`. You
      choose production’s context. Where does nginx go?
    choices:
      - To production
      - To the test cluster
      - Nowhere, because kubectl reports the conflict
    answer: B
    explanation: >-
      When two entries have the same name, kubectl keeps the first file’s, without a warning. It finds the right
      context, and follows it to the wrong address.
    minutes: 2

  - show: tcp-and-tls
    stops: [certificate, signer]
    whatIfs: [send-in-an-impostor]
    minutes: 3
    slideNotes:
      - kubectl has called its cluster's address, and something has answered.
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
      the repair. Skipping the certificate check connects, but doesn't count. The room's panel lists who has been
      stuck longest, so visit them first.

  - show: picture/first-day-connect
    title: Why wouldn’t kubectl connect?
    minutes: 2
    slideNotes:
      - >-
        Ask a pair which command showed them the fault. Then ask which file the cluster's entry came from, and whose
        CA it has.
      - >-
        With only one cluster called `company`, the context leads to the CA that signed the server's certificate.
        Ask why skipping the check would have been worse.

  - show: answer/first-day-connect
    minutes: 1
    notes: >-
      The book deletes the old entry, which is shown as a comment. Renaming it works too. If people aren't done, the
      next puzzle has a button that applies the book's earlier repairs.

  - show: post
    stops: [request]
    whatIfs: []
    minutes: 1
    optional: true
    notes: We're back with nginx, whose connection is open.

  - show: authentication
    stops: [name]
    whatIfs: []
    minutes: 1
    notes: kubectl has sent a certificate of its own, and the API server has checked the signature.

  - show: authorization
    stops: [ask, answer]
    whatIfs: []
    minutes: 2
    slideNotes:
      - The administrator's group, `system:masters`, may do anything. “Yours” is a place for a reader's own rule.

  - title: What if no rule covers the request?
    ask: >-
      Jane’s role doesn’t mention Secrets, and nothing forbids her to read them. Can she?
    choices:
      - Yes, because no rule is against it
      - Yes, but only in her own namespace
      - No, because no rule allows it
    answer: C
    explanation: >-
      Roles can only allow things. If no authorizer has an opinion, the answer is `403 Forbidden`, and the error
      names the verb and the resource that are missing.
    minutes: 2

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
    minutes: 6
    notes: Show the first hint after two minutes. If people are stuck, ask which groups they're in.

  - show: picture/first-day-forbidden
    title: Why was intranet Forbidden?
    minutes: 2
    slideNotes:
      - >-
        Ask who found their group, and how. The request names the namespace `default`, where no binding gives that
        group a role.
      - >-
        It's the same user, with the same verb. Only the namespace has changed. Ask where people wrote it.

  - show: answer/first-day-forbidden
    minutes: 1
    notes: >-
      The role belongs to the group `otters`, and only counts in `web`. Naming that namespace in the Pod works too,
      but then later commands need `-n web`.

  - say: Time for a break
    break: true
    minutes: 7
    notes: >-
      People's repairs are saved in their browsers. The room's panel lists who didn't finish, so help them now.

  - show: mutating-admission
    stops: [sent, token, webhook]
    whatIfs: []
    minutes: 2
    slideNotes:
      - Tell people to watch the Pod grow.
      - Ask who has seen a volume called `kube-api-access`.
      - A webhook is a small server that gets each new Pod, and answers with changes.

  - title: What if every Pod needs a helper?
    ask: >-
      A webhook adds a helper container to each Pod. You send a Pod with one container. What does kubectl say?
    choices:
      - That the Pod was created
      - That the Pod was created, with a warning about the change
      - That the Pod was rejected, because it differs from your file
    answer: A
    explanation: >-
      The node will run two containers, and kubectl doesn’t mention it. If your Pod has something that isn’t in your
      YAML, look for a webhook.
    minutes: 2

  - title: What if you only set a limit?
    ask: >-
      An idle Pod has a limit of 2 CPUs, and no request. How much CPU does it reserve on its node?
    choices:
      - None
      - As much as it uses
      - 2 CPUs
    answer: C
    explanation: >-
      A missing request gets the value of the limit. No other Pod can request those CPUs, even while this one is
      idle.
    minutes: 2
    slideNotes:
      - A limit is the most that a container may use, and a request is what its node reserves for it.

  - show: defaulting-and-validation
    stops: [defaults]
    whatIfs: []
    minutes: 1
    optional: true
    notes: The API server fills in the fields that you leave out, as it did with that request.

  - show: validating-admission
    stops: [policy]
    whatIfs: []
    minutes: 1
    notes: The last checks can reject a Pod, but can't change it. A policy is a rule that the cluster's owners wrote.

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
    minutes: 8
    notes: >-
      Show the first hint after three minutes. Anyone who copies the user 999 from the previous slide breaks the policy's
      second rule. `runAsNonRoot: true` alone passes. Let it stand, because those people will meet
      `CreateContainerConfigError` in the last puzzle.

  - show: picture/first-day-denied
    title: Why was intranet denied?
    minutes: 2
    slideNotes:
      - >-
        Rule 1 says that no container may run as root. A Pod meets it with a `runAsUser` other than 0, or with
        `runAsNonRoot: true`. The wiki's Pod has neither. Ask a pair how they found the rule.
      - >-
        Rule 2 says that a user has to be within the namespace's labels `min-user` and `max-user`, which are 100 and
        199. The Pod now names such a user. Ask who met this rule, and where they found the range.

  - show: answer/first-day-denied
    minutes: 1
    notes: >-
      The policy can't look inside an image, so the Pod has to say that it won't run as root. The namespace's
      labels allow the users 100 to 199, and 101 is the nginx image's own.

  - show: etcd-and-raft
    stops: [majority]
    whatIfs: []
    minutes: 1
    optional: true
    notes: The API server stores the Pod in etcd. Its leader sends copies to the other members, but doesn't wait for all.

  - { ask: created, minutes: 2, optional: true }

  - show: watch-fan-out
    stops: [stored]
    whatIfs: []
    minutes: 1
    optional: true
    notes: A watch is a request that stays open, and gets a message for each change. The scheduler has one.

  - show: filter
    stops: [taint, labels, room]
    whatIfs: []
    minutes: 3
    slideNotes:
      - The scheduler goes through a checklist for each node. At the first no, that node is out.
      - Ask who has used a `nodeSelector`.
      - >-
        Remind people of their vote about limits. If no node is left, the Pod stays `Pending`. “Yours” is a place for
        a reader's own filter, which we don't use today.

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

  - show: picture/first-day-pending
    title: Why was intranet Pending?
    minutes: 3
    slideNotes:
      - >-
        Ask what the first event said. The selector only allows the data team's node, whose taint keeps intranet
        out.
      - >-
        Without the selector, the next check gets its turn. Ask where the request for 4 CPUs came from.
      - >-
        With a smaller request, the shared nodes have room.

  - show: answer/first-day-pending
    minutes: 1
    notes: >-
      The lines that the book deletes are shown as comments. Ask who kept the limit, and added a small request.

  - say: Time for another break
    break: true
    minutes: 7
    notes: >-
      Four of the seven faults are repaired. The other three are on the node.

  - show: score
    title: Which node wins?
    stops: [winner]
    whatIfs: []
    minutes: 1
    optional: true
    notes: Several plugins give points to the nodes that pass the filters, and the highest total wins. “Yours” gives none today.

  - show: sync-pod
    title: What does the node do first?
    stops: [pod]
    whatIfs: []
    minutes: 1
    notes: From here on, everything happens on the node. Its agent is the kubelet.

  - title: What if a ConfigMap is missing?
    ask: >-
      Your Pod mounts a ConfigMap that doesn’t exist. What happens?
    choices:
      - The API server rejects the Pod.
      - The container starts with an empty folder.
      - The Pod waits on its node.
    answer: C
    explanation: >-
      The Pod stays in `ContainerCreating`. The kubelet keeps trying to mount the volume, and everything else has to
      wait, even the image’s download.
    minutes: 2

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

  - show: picture/first-day-waiting
    title: What was intranet waiting for?
    minutes: 2
    slideNotes:
      - >-
        Ask who blamed the image, as Priya did. The kubelet hasn't asked for it yet, because one volume can't be
        mounted.
      - >-
        With the ConfigMap's new name, the volume is ready. Ask how people found out who had added it. It's in
        `describe pod`, but not in `pod.yaml`, so it came from the team's webhook.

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
    notes: With its volumes ready, the Pod gets a sandbox, made of three Linux namespaces. The network's comes first.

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
    minutes: 5
    notes: Show the first hint after two minutes. Only one Secret works. Docker Hub's nginx doesn't count.

  - show: picture/first-day-image
    title: Why couldn’t intranet get its image?
    minutes: 2
    slideNotes:
      - >-
        Ask what the event said. The node asks the right registry, but sends no login.
      - >-
        Now the Pod names a Secret, and the download begins. Ask how people chose among the Secrets.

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
    stops: [check]
    whatIfs: []
    minutes: 1
    notes: The kubelet checks its containers once a second, and replaces one that has exited.

  - title: What if nginx crashes?
    ask: >-
      Your container fails five seconds after each start. How long does the kubelet keep replacing it?
    choices:
      - Until it has failed three times
      - For five minutes
      - Forever
    answer: C
    explanation: >-
      The Pod’s `restartPolicy` is `Always`. The kubelet only waits longer between tries, by default up to five
      minutes. That wait is what `CrashLoopBackOff` means.
    minutes: 2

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

  - show: picture/first-day-crash
    title: Why didn’t intranet answer?
    minutes: 2
    slideNotes:
      - >-
        Ask what the log said. nginx starts, can't write to `/var/cache/nginx`, and exits.
      - >-
        With one folder repaired, the status is the same. Ask who noticed that the log had changed.
      - >-
        With both folders, nginx keeps running. Ask which earlier repair had caused this fault.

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
