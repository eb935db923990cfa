format: 1
title: From the API server to a real nginx, in 90 minutes
about: >-
  People write three parts of a small control plane, run them together, and add what's missing. Each pair needs a
  browser, and one person who can write a little JavaScript. A pair that doesn't finish an exercise can go on, because
  their cluster then uses the book's part. If you're running late, solve the first exercise together.
rows:
  - { show: join, minutes: 2 }
  - show: story
    minutes: 8
    notes: Ask who tells the kubelet to start nginx.
  - task: small/update
    minutes: 13
    notes: First, explain how one writer can undo another's change.
  - task: small/schedule
    minutes: 12
    notes: Afterward, project one answer, and follow a Pod down the log. Each part reacts to the row above its own.
  - task: small/reconcile
    minutes: 13
    notes: If a pair's controller never rests, ask them what wakes it.
  - task: small/cluster
    minutes: 12
    notes: Each pair's cluster starts with their own answers.
  - task: challenges/cordon
    minutes: 8
    notes: Show the code, type this challenge's commands, and ask which part is at fault.
  - { task: challenges/lost-node, minutes: 10 }
  - task: challenges/new-image
    minutes: 4
    optional: true
    notes: This one is for pairs that finish early.
  - say: Press “Offer my answer”, and let's compare designs.
    title: Compare designs
    minutes: 6
    notes: >-
      From the tab Results, project two clusters that solve one challenge in different ways. Then have people download
      their cluster.
  - { show: end, minutes: 2 }
