format: 1
title: The whole journey in 90 minutes
about: >-
  You show the pictures, and people tell you what to change. They write one function themselves. If you're running
  late, skip the step about the image, but don't shorten the scoring rule. It's what people remember.
rows:
  - { show: join, minutes: 2 }
  - say: You type `kubectl run nginx --image nginx`, and press Enter. What happens next?
    title: First guesses
    minutes: 6
    notes: Write the answers on a whiteboard.
  - { show: command-line, minutes: 6 }
  - { show: post, minutes: 7 }
  - { show: authorization, minutes: 6 }
  - { show: mutating-admission, minutes: 9 }
  - { show: etcd-and-raft, minutes: 5 }
  - { show: watch-fan-out, minutes: 5 }
  - { show: filter, minutes: 7 }
  - { show: score, minutes: 3 }
  - { task: contest, minutes: 12 }
  - { show: sync-pod, minutes: 4 }
  - { show: image-pull, minutes: 5, optional: true }
  - { show: runc, whatIfs: [mistype-the-name], minutes: 5 }
  - say: Which of our guesses were wrong?
    title: Back to the guesses
    minutes: 6
    notes: Cross out what was wrong. Ask each pair what they'll check on their own cluster tomorrow.
  - { show: end, minutes: 2 }
