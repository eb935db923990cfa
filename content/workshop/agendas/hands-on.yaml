format: 1
title: The whole journey, hands-on
about: >-
  Start with this one. People follow nginx from Enter to a running container, vote three times, and write a webhook
  and a scheduler plugin. Each pair needs a laptop, and one person who can read JavaScript.
rows:
  - { show: join, minutes: 4 }
  - { show: story, minutes: 14 }
  - { ask: created, minutes: 3 }
  - { show: mutating-admission, minutes: 4 }
  - task: workbench/mutate
    minutes: 13
    notes: Before you go on, show one answer, and let its authors explain it.
  - { show: answer/workbench/mutate, minutes: 1 }
  - { ask: idle-but-full, minutes: 3, optional: true }
  - { show: score, minutes: 5 }
  - task: contest
    minutes: 22
    notes: Give a hint every four minutes. Don't start with prices, because the starter “Prefer cheap nodes” has a high bill.
  - { show: finale, minutes: 5 }
  - { show: answer/contest, minutes: 2 }
  - { show: sync-pod, minutes: 4, optional: true }
  - { show: runc, minutes: 4 }
  - { ask: same-address, minutes: 3, optional: true }
  - { show: end, minutes: 3 }
