# What each step no longer has, but links and saved work still name.
#
#   FOLDER/NAME.ts: {}   A retired program. Its file is retired/NAME.ts, and it's hidden until a link or saved work
#                        names it. It can have the `title` of the fold that went with it, and a Cell's `subject`.
#   old-anchor: anchor   Where a link leads today: a fold, a heading, a program, another old anchor, or `text` for
#                        the top of the step.

command-line:
  client/build-a-pod.ts: { subject: '*run *' }
  the-program-for-older-links-and-saved-work: client/build-a-pod.ts
  how-we-know-what-kubectl-built-in-this-run: see-what-kubectl-sends

kubeconfig:
  client/which-cluster.ts: { subject: '*run *' }
  the-program-for-older-links-and-saved-work: client/which-cluster.ts
  the-pictures-program: client/which-cluster.ts
  run-a-command-as-another-user: other-users-and-logging-in-with-a-plugin
  log-in-with-a-plugin: other-users-and-logging-in-with-a-plugin
  how-we-know-what-kubectl-found-in-this-run: how-we-know-the-run-and-the-source-code
  source-code-which-files-kubectl-reads: how-we-know-the-run-and-the-source-code

tcp-and-tls:
  client/who-answers.ts: { subject: '*run *' }
  the-program-for-older-links-and-saved-work: client/who-answers.ts
  the-pictures-program: client/who-answers.ts
  c08: how-the-two-sides-agree-on-a-key
  true-or-false: how-the-two-sides-agree-on-a-key
  your-turn-wait-with-a-single-connection: exercise-wait-with-a-single-connection

post:
  client/two-commands.ts: { subject: '*' }
  the-program-for-older-links-and-saved-work: client/two-commands.ts
  the-pictures-program: client/two-commands.ts
  read-a-request-the-way-the-api-server-does: paths-formats-and-headers
  formats-other-than-json: paths-formats-and-headers
  why-the-second-request-is-so-small: paths-formats-and-headers
  change-a-request-in-transit: lose-or-change-a-request-in-transit
  your-turn-what-does-kubectl-send: exercise-what-does-kubectl-send
  how-we-know-the-request-in-this-run: how-we-know-the-run-and-the-source-code
  source-code-how-a-request-is-sent-and-read: how-we-know-the-run-and-the-source-code

authentication:
  gate/who-am-i.ts: { subject: 'yours: *' }
  the-program-for-older-links-and-saved-work: gate/who-am-i.ts
  the-pictures-program: gate/who-am-i.ts
  one-more-true-or-false: c08
  what-if-you-use-as-jane: acting-as-someone-else-and-waiting-in-line
  what-if-the-api-server-is-busy: acting-as-someone-else-and-waiting-in-line
  how-we-know-your-request-in-the-run: how-we-know-the-run-and-the-source-code
  source-code-how-the-api-server-identifies-you: how-we-know-the-run-and-the-source-code

authorization:
  gate/who-may-read.ts: { subject: '*create pods' }
  the-program-for-older-links-and-saved-work: gate/who-may-read.ts
  the-pictures-program: gate/who-may-read.ts
  one-more-true-or-false: who-was-allowed-to-do-what-in-this-run
  c10: who-was-allowed-to-do-what-in-this-run
  mystery-forbidden: gate/forbidden.ts

mutating-admission:
  gate/plugins-and-hook.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: gate/plugins-and-hook.ts
  the-pictures-program: gate/plugins-and-hook.ts
  c05: text
  one-more-true-or-false: all-the-plugins-that-looked-at-your-pod
  c04: all-the-plugins-that-looked-at-your-pod
  how-we-know-what-serviceaccount-changed-in-this-run: how-we-know-the-run-and-the-source-code
  source-code-how-the-api-server-runs-its-plugins: how-we-know-the-run-and-the-source-code

defaulting-and-validation:
  gate/fill-and-check.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: gate/fill-and-check.ts
  the-pictures-program: gate/fill-and-check.ts
  two-more-true-or-false: c06
  what-if-a-webhook-leaves-something-out: who-added-what-to-your-pod
  c03: seven-mistakes-one-answer
  ask-a-real-api-server: seven-mistakes-one-answer
  how-we-know-the-pod-with-its-defaults: how-we-know-the-run-and-the-source-code
  source-code-defaults-and-checks: how-we-know-the-run-and-the-source-code

validating-admission:
  gate/no-privileged.ts: { title: "What else does the policy miss?" }
  gate/no-latest.ts: { title: "One policy, three images" }
  gate/gates.ts: { subject: risky }
  the-program-for-older-links-and-saved-work: gate/gates.ts
  the-pictures-program: gate/gates.ts
  a-rule-with-settings: write-a-policy
  keep-risky-pods-out-of-a-namespace: built-in-checks-risky-pods-and-quotas
  how-a-quota-counts-pods: built-in-checks-risky-pods-and-quotas
  c07: built-in-checks-risky-pods-and-quotas
  mystery-every-pod-is-rejected: gate/webhook-outage.ts
  your-turn-name-a-version: exercise-name-a-version

etcd-and-raft:
  gate/majority.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: gate/majority.ts
  the-pictures-program: gate/majority.ts
  can-a-write-that-timed-out-still-be-stored: what-if-members-fail
  what-if-the-leader-is-cut-off: what-if-members-fail
  what-if-a-disk-is-slow: what-if-members-fail
  everything-your-command-stored: what-does-etcd-store
  who-gets-the-name: what-does-etcd-store
  mystery-the-lost-quorum: gate/lost-quorum.ts
  c12: how-we-know-the-write-in-this-run

created:
  gate/only-a-record.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: gate/only-a-record.ts
  the-pictures-program: gate/only-a-record.ts
  try-it-without-creating-anything: dry-runs-and-generated-names
  let-the-api-server-choose-a-name: dry-runs-and-generated-names

watch-fan-out:
  handoff/your-watch.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: handoff/your-watch.ts
  the-pictures-program: handoff/your-watch.ts
  watch-your-pod-yourself: when-does-a-watch-say-deleted
  c16: what-does-a-watch-cost
  two-more-true-or-false: one-more-true-or-false

filter:
  handoff/rule-out.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: handoff/rule-out.ts
  the-pictures-program: handoff/rule-out.ts
  handoff/big-nodes.ts: { title: Rule out small nodes }
  c18: text
  the-event-with-four-reasons: what-if-no-node-has-room
  mystery-stuck-in-pending: handoff/stuck-pending.ts

score:
  handoff/scores.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: handoff/scores.ts
  handoff/most-allocated.ts: { title: Fill one node at a time }
  two-more-true-or-false: text
  c19: text
  c21: look-up-the-scores-on-a-real-cluster

bind:
  handoff/last-spot.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: handoff/last-spot.ts
  the-pictures-program: handoff/last-spot.ts
  one-more-true-or-false: c22
  c23: what-does-the-binding-change-in-your-pod

sync-pod:
  node/one-kubelet.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/one-kubelet.ts
  the-pictures-program: node/one-kubelet.ts
  c14: text
  what-if-a-configmap-is-missing: what-else-can-a-pod-wait-for
  in-what-order-do-containers-start: what-else-can-a-pod-wait-for
  evicted: evicted-and-qos-classes
  node/no-kubelet.ts: what-if-the-kubelet-stops
  look-at-the-token-in-a-real-pod: what-does-the-kubelet-tell-the-api-server
  mystery-stuck-in-containercreating: node/still-creating.ts

run-pod-sandbox:
  node/sandbox.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/sandbox.ts
  the-pictures-program: node/sandbox.ts
  what-happens-in-a-sandbox-before-pause-starts: how-we-know-the-kubelets-request-in-this-run

cni-add:
  node/cable.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/cable.ts
  the-pictures-program: node/cable.ts
  which-address-comes-next: where-does-the-node-keep-its-list-of-addresses
  who-learns-the-address-first: how-we-know-the-plugins-input-and-output-in-this-run

image-pull:
  node/find-the-image.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/find-the-image.ts
  the-pictures-program: node/find-the-image.ts
  c29: what-if-theres-no-such-image
  what-if-a-layer-is-damaged: look-up-a-digest
  what-is-each-request-for: how-we-know-the-registrys-answer-in-this-run

create-container:
  node/command-line.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/command-line.ts
  do-you-need-root-for-port-80: take-away-privileges
  mystery-no-color: node/no-color.ts
  create-then-start: how-we-know-create-then-start
  how-we-know-the-security-settings-in-this-run: how-we-know-create-then-start

runc:
  first-breath/create-and-start.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/create-and-start.ts
  the-pictures-program: first-breath/create-and-start.ts

pleg:
  first-breath/who-knows.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/who-knows.ts
  the-pictures-program: first-breath/who-knows.ts
  crashloopbackoff: what-happens-when-a-container-restarts
  mystery-crashloopbackoff: first-breath/never-up.ts
  mystery-a-node-is-notready: first-breath/not-ready.ts
  a-container-that-exits-by-itself: see-every-check
  your-turn-restart-or-not: exercise-restart-or-not

status-patch:
  first-breath/slow-start.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/slow-start.ts
  the-pictures-program: first-breath/slow-start.ts
  first-breath/last-seconds.ts: why-does-it-take-30-seconds-to-delete-some-pods
  mystery-the-status-is-wrong: first-breath/says-running.ts
  all-five-versions: how-we-know-the-kubelets-patches
  how-we-know-the-last-message-in-this-run: how-we-know-the-kubelets-patches

first-request:
  life/first-request.ts: { subject: Service web }
  the-program-for-older-links-and-saved-work: life/first-request.ts
  the-pictures-program: life/first-request.ts

deleting:
  life/delete-a-pod.ts: { subject: app }
  the-program-for-older-links-and-saved-work: life/delete-a-pod.ts
  the-pictures-program: life/delete-a-pod.ts

coming-back:
  life/coming-back.ts: { subject: 'ReplicaSet web-*' }
  the-program-for-older-links-and-saved-work: life/coming-back.ts
  the-pictures-program: life/coming-back.ts

rollout:
  life/rollout.ts: { subject: Service web }
  the-program-for-older-links-and-saved-work: life/rollout.ts

node-dies:
  life/lose-a-node.ts: { subject: node-1 }
  the-program-for-older-links-and-saved-work: life/lose-a-node.ts
