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
      Ask whether the cheat worked. It didn't: you write `spec`, and
      the cluster writes `status`. Chapter 5 shows which part does
      that.

  - show: chapter-2
    minutes: 6
    slideNotes:
      - >-
        The second Pod, redis, is a program that the data team runs.
        Ask where people would put a rule that no one can get around.

  - task: chapter-2
    minutes: 6
    notes: >-
      Watch for `=` in place of `===`. To hand out a working file,
      press “Open the task’s page”, then “Make this change”, and then
      “Hand admission.ts to the room”.

  - show: answer/chapter-2
    minutes: 1
    notes: >-
      A broken `admission.ts` also breaks the next chapter. Its page
      says so, and has a button to go on with the book's file.

  - show: chapter-3
    minutes: 7
    slideNotes:
      - >-
        Ask how people would choose a node, and collect two or three
        ideas.

  - task: chapter-3
    minutes: 6
    notes: >-
      The comment in `score` names both fields. If someone has an
      error before they've typed anything, an earlier file is broken.
      Show them the button “Go on with the book’s …” below their code.

  - show: answer/chapter-3
    minutes: 1
    notes: >-
      node-2 now has the most points for redis. Ask why nginx didn't
      move: its team is web.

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
        Ask how node-1 could find out about nginx. Someone will
        remember the scheduler's watch.

  - task: chapter-4
    minutes: 5
    notes: >-
      The line goes between the braces of `cleanUp`. Have people watch
      blog disappear from its node.

  - show: answer/chapter-4
    minutes: 1
    notes: >-
      Ask what `kubectl delete` did by itself. It only changed the
      database, and the kubelet did the rest.

  - show: chapter-5
    minutes: 6
    slideNotes:
      - >-
        Ask what's still missing before nginx can answer.

  - task: chapter-5
    minutes: 6
    notes: >-
      People only count as done once nginx has crashed and come back,
      so remind them to type `crash nginx`.

  - show: answer/chapter-5
    minutes: 1
    notes: >-
      The new container is in the old sandbox, so nginx keeps its
      address. `kubectl get pods` counts the restart.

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

      Type this in [chapter 5](/5-first-breath/#try-it):

      ```console
      $ curl nginx
      ```

      Raise your hand when you see **Welcome to nginx!**

      Then scroll down, and press **Follow nginx through my code**.
    minutes: 5
    notes: >-
      Wait for every hand. If the connection is refused, nginx has
      crashed and stayed dead, and “Make this change” brings it back.
      If an earlier file is broken, the page offers the book's version
      below the code.

  - show: end
    minutes: 3
