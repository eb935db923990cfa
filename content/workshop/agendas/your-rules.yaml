format: 1
title: Change your cluster's rules
about: >-
  People write a webhook, a policy and two scheduler plugins. They spend 52 minutes writing code, so each pair needs a
  laptop, and one person who can read JavaScript. If you're running late, skip the policy.
rows:
  - { show: join, minutes: 2 }
  - show: story
    minutes: 8
    notes: >-
      Ask where they'd stop a Pod that breaks their company's rules. Announce the contest: their last plugin will be
      ranked by what it costs to run.
  - { show: mutating-admission, minutes: 3 }
  - { task: workbench/mutate, minutes: 10 }
  - say: Let's read one of your webhooks.
    minutes: 2
    notes: Go back one slide, select a name that has sent its code, and project it.
  - { show: validating-admission, minutes: 4, optional: true }
  - { task: workbench/validate, minutes: 10, optional: true }
  - { show: filter, minutes: 5 }
  - task: workbench/filter
    minutes: 12
    notes: Show the code first, and ask why the default scheduler leaves no room for the big ml Pods.
  - { show: score, minutes: 4 }
  - task: contest
    minutes: 20
    notes: >-
      Show the code first, and pick the starter “Pack tightly”, which has good days and bad ones. After ten minutes,
      rank what you have, and then go back to the task.
  - { show: finale, minutes: 8 }
  - { show: end, minutes: 2 }
