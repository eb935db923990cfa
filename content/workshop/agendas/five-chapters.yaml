format: 1
title: Build a cluster in five chapters
about: >-
  Start with this one if people have never used kubectl. They build a
  tiny Kubernetes from five short files, with a vote and a task for
  each, until their own nginx answers. Each person or pair needs a
  laptop. A task takes one or two lines of JavaScript.
rows:
  - slide: |
      # Build a tiny Kubernetes

      ```console
      $ kubectl run nginx --image nginx
      ```

      - **Kubernetes** runs programs on a group of machines, a **cluster**.
      - **kubectl** is the command that tells it what you want.
      - A **Pod** is what you ask for: a program to run on one machine.
      - **nginx** is a web server. In 90 minutes, yours will answer.
    minutes: 2
    notes: >-
      Ask how people would start a web server on one machine, and then
      on a hundred. Read the command aloud: run something, call it
      nginx, and use the program nginx. Everyone gets their own cluster
      in their browser, so a mistake can't hurt anyone else.

  - show: join
    minutes: 3
    notes: >-
      Have people join on the laptop that they'll type on. Their files
      stay in that browser from one chapter to the next.

  - show: chapter-1
    minutes: 7
    slideNotes:
      - >-
        Point at the laptop, the API server and the three nodes. This
        picture stays all day, and each chapter adds one file to it.
      - >-
        A container is a program that runs apart from the others on its
        machine, with its own files. A Pod is one or more containers
        that run together on one node. Today, each Pod has one.
      - >-
        The path names a namespace, which is like a folder for Pods. We
        only use the one called `default`.
      - ""
      - ""
      - ""
      - ""
      - >-
        `run` builds an object, sends it, and returns a line to print.
        Ask which line starts nginx. None does.

  - slide: |
      # Type your first commands

      Open [chapter 1](/1-client/#try-it), and type at the `$` below the picture:

      ```console
      $ kubectl run blog --image nginx
      $ kubectl get pods
      $ kubectl get nodes
      ```

      How many Pods do you have? Is any of them running?
    minutes: 3
    notes: >-
      People who have joined can press Open at the top of their page.
      They have two Pods, nginx and blog, and both are `Pending`.

  - task: chapter-1
    minutes: 4
    notes: >-
      Tell people to click in the code and type. It runs by itself.
      The Pod stays `Pending`, and that's the right result. “Make this
      change” types the answer, so ask people to try without it first.

  - show: answer/chapter-1
    minutes: 1
    notes: >-
      The new line claims that the Pod runs, but the API server drops a
      new Pod's `status`. You write `spec`, and the cluster writes
      `status`. Chapter 5 shows which part does that.

  - show: chapter-2
    minutes: 6
    slideNotes:
      - >-
        The second Pod, redis, is a program that the data team runs. Ask
        where people would put a rule that no one can get around.
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - >-
        `mutate` changes the Pod, and `validate` throws to reject it.
        Read the `if` aloud, because the task needs another one like it.

  - task: chapter-2
    minutes: 6
    notes: >-
      Watch for `=` in place of `===`. To hand out a working file, press
      “Open the task’s page”, then “Make this change”, and then “Hand
      admission.ts to the room”. A handout doesn't run by itself, so
      tell people to press Open, and then “Start the cluster” below
      their code.

  - show: answer/chapter-2
    minutes: 1
    notes: >-
      helper has a harmless name, but its image is `miner`. The new `if`
      checks the image, and throws, so the Pod is never stored. If
      someone's file is still broken, the next chapter offers them the
      book's.

  - show: chapter-3
    minutes: 7
    slideNotes:
      - >-
        Ask how people would choose a node, and collect two or three
        ideas.
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - >-
        Start with `placePods`: it skips each Pod that has a node, and
        binds the others. `pickNode` calls `filter` and `score`. The
        task only changes `score`.

  - task: chapter-3
    minutes: 6
    notes: >-
      The comment in `score` names both fields. If someone has an
      error before they've typed anything, an earlier file is broken.
      Show them the button “Go on with the book’s …” below their code.

  - show: answer/chapter-3
    minutes: 1
    notes: >-
      The 50 points need both a Pod of the data team and a node with an
      SSD, so node-2 now wins for redis. Ask why nginx didn't move: its
      team is web.

  - slide: |
      # Stop your scheduler

      Type these in [chapter 3](/3-handoff/#try-it), one at a time:

      ```console
      $ stop scheduler
      $ kubectl run shop --image nginx
      $ kubectl get pods
      $ start scheduler
      ```

      When does shop get its node?
    minutes: 3
    optional: true
    notes: >-
      shop gets its node as soon as the scheduler is back. `stop` and
      `start` are the book's shortcuts, which a real cluster doesn't
      have.

  - show: chapter-4
    minutes: 9
    slideNotes:
      - >-
        Ask how node-1 could find out about nginx. Someone will remember
        the scheduler's watch. The slides run the book's files, without
        the tasks' answers. So redis is on node-1 here, and on node-2
        for everyone who solved chapter 3.
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - >-
        The watch in `start` calls `sync` for a new Pod, and `cleanUp`
        for a deleted one. Ask why blog stayed: `cleanUp` is empty.

  - task: chapter-4
    minutes: 5
    notes: >-
      The line goes between the braces of `cleanUp`. Have people watch
      blog disappear from its node.

  - show: answer/chapter-4
    minutes: 1
    notes: >-
      `kubectl delete` only changed the database. The kubelet's watch
      reports that, and `cleanUp` now has the runtime remove blog's
      container and sandbox.

  - show: chapter-5
    minutes: 6
    slideNotes:
      - >-
        Ask what's still missing before nginx can answer.
      - ""
      - ""
      - ""
      - ""
      - ""
      - ""
      - >-
        Show the crash before the task: type `crash nginx`, and then
        `curl nginx`. The connection is refused. nginx stays dead,
        because `keepRunning` does nothing for a container that has
        exited.

  - task: chapter-5
    minutes: 6
    notes: >-
      People only count as done once nginx has crashed and come back,
      so remind them to type `crash nginx`.

  - show: answer/chapter-5
    minutes: 1
    notes: >-
      A container only runs once, so the new line creates another, and
      the line above starts it on the next round. It's in the old
      sandbox, so nginx keeps its address. `kubectl get pods` counts the
      restart.

  - slide: |
      # Five files, one Pod

      | file | part | what it does |
      | --- | --- | --- |
      | `run.ts` | kubectl | sends the Pod |
      | `admission.ts` | API server | checks it before it's stored |
      | `scheduler.ts` | scheduler | picks its node |
      | `sync.ts` | kubelet | prepares its container |
      | `report.ts` | kubelet | starts it, and reports back |
    minutes: 4
    handout: true
    notes: >-
      Have people tell a neighbor what happens after Enter. Then ask
      which part tells the node to start nginx. None does: the kubelet
      finds out by watching. Take questions now.

  - slide: |
      # Ask your own nginx

      Type these in [chapter 5](/5-first-breath/#try-it), one at a time:

      ```console
      $ kubectl delete pod nginx
      $ kubectl run nginx --image nginx
      $ kubectl get pods
      $ curl nginx
      ```

      Raise your hand when you see **Welcome to nginx!**
    minutes: 5
    notes: >-
      The new nginx goes through all five of their files. Wait for every
      hand. If an earlier file is broken, the page offers the book's
      version below the code. Quick people can scroll down, and press
      “Replay the whole trip”.

  - show: end
    minutes: 3
    notes: >-
      Wait until everyone has saved their work. Then say what to learn
      next: Deployments replace lost Pods, Services give them one stable
      address, and you describe both in YAML files.
