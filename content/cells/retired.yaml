# What each chapter or step no longer has, but links and saved work still name.
#
#   FOLDER/NAME.ts: {}   A retired program. Its file is retired/NAME.ts, and it's hidden until a link or saved work
#                        names it. It can have the `title` of the fold that went with it, and a Cell's `subject`.
#   old-anchor: anchor   Where a link leads today: a fold, a heading, a program, another old anchor, or `text` for
#                        the top of the step. `workbench-NAME` leads on to that workbench.

# The chapters' programs share files with the course, so they're in small/ instead of retired/.
client:
  chapters/run.ts: {}
  kubectl-run-in-28-lines: try-it

gate:
  chapters/admission.ts: {}
  admission-in-18-lines: try-it

handoff:
  chapters/scheduler.ts: {}
  a-scheduler-in-26-lines: try-it

node:
  chapters/sync.ts: {}
  a-kubelets-preparations-in-29-lines: try-it

first-breath:
  chapters/report.ts: {}
  start-restart-and-report-in-25-lines: try-it

command-line:
  client/build-a-pod.ts: { subject: '*run *' }
  client/two-dashes.ts: {}
  the-program-for-older-links-and-saved-work: client/build-a-pod.ts
  how-we-know-what-kubectl-built-in-this-run: how-we-know
  the-templates-two-policies: c01
  which-words-go-to-the-container: try-it
  see-what-kubectl-sends: how-we-know
  source-code-how-kubectl-reads-your-command: how-we-know

kubeconfig:
  client/which-cluster.ts: { subject: '*run *' }
  client/two-files.ts: {}
  client/three-users.ts: {}
  the-program-for-older-links-and-saved-work: client/which-cluster.ts
  the-pictures-program: client/which-cluster.ts
  run-a-command-as-another-user: log-in-with-a-plugin
  how-we-know-what-kubectl-found-in-this-run: how-we-know
  source-code-which-files-kubectl-reads: how-we-know
  two-contexts-with-the-same-name: what-if-you-have-two-files
  other-users-and-logging-in-with-a-plugin: log-in-with-a-plugin
  how-we-know-the-run-and-the-source-code: how-we-know

tcp-and-tls:
  client/who-answers.ts: { subject: '*run *' }
  client/believed.ts: {}
  client/impostor.ts: {}
  client/shown-papers.ts: {}
  client/connections.ts: {}
  the-program-for-older-links-and-saved-work: client/who-answers.ts
  the-pictures-program: client/who-answers.ts
  c08: how-the-two-sides-agree-on-a-key
  true-or-false: how-the-two-sides-agree-on-a-key
  your-turn-wait-with-a-single-connection: exercise-wait-with-a-single-connection
  what-can-you-do-without-a-certificate: how-the-two-sides-agree-on-a-key
  one-certificate-four-addresses: what-do-the-x509-errors-mean
  how-we-know-the-recorded-handshake: how-we-know
  source-code-how-a-certificate-is-checked: how-we-know

post:
  client/two-commands.ts: { subject: '*' }
  client/post.ts: {}
  client/apply-twice.ts: {}
  client/sentences.ts: {}
  client/negotiation.ts: {}
  client/hpack.ts: {}
  client/in-the-middle.ts: {}
  the-program-for-older-links-and-saved-work: client/two-commands.ts
  the-pictures-program: client/two-commands.ts
  read-a-request-the-way-the-api-server-does: send-a-request-with-curl
  formats-other-than-json: send-a-request-with-curl
  why-the-second-request-is-so-small: send-a-request-with-curl
  change-a-request-in-transit: what-if-the-answer-gets-lost
  your-turn-what-does-kubectl-send: exercise-what-does-kubectl-send
  how-we-know-the-request-in-this-run: how-we-know
  source-code-how-a-request-is-sent-and-read: how-we-know
  what-run-and-apply-send: try-it
  lose-or-change-a-request-in-transit: what-if-the-answer-gets-lost
  paths-formats-and-headers: send-a-request-with-curl
  how-we-know-the-run-and-the-source-code: how-we-know

authentication:
  gate/who-am-i.ts: { subject: 'yours: *' }
  gate/token.ts: {}
  the-program-for-older-links-and-saved-work: gate/who-am-i.ts
  the-pictures-program: gate/who-am-i.ts
  one-more-true-or-false: c08
  what-if-you-use-as-jane: act-as-someone-else
  what-if-the-api-server-is-busy: act-as-someone-else
  how-we-know-your-request-in-the-run: how-we-know
  source-code-how-the-api-server-identifies-you: how-we-know
  one-token-a-403-and-then-a-401: your-turn-tie-the-token-to-the-pod
  acting-as-someone-else-and-waiting-in-line: act-as-someone-else
  how-we-know-the-run-and-the-source-code: how-we-know

authorization:
  gate/who-may-read.ts: { subject: '*create pods' }
  gate/reader-role.ts: {}
  gate/who-decided.ts: {}
  gate/kubelet-and-secret.ts: {}
  gate/keep-database.ts: {}
  the-program-for-older-links-and-saved-work: gate/who-may-read.ts
  the-pictures-program: gate/who-may-read.ts
  one-more-true-or-false: how-we-know
  c10: how-we-know
  mystery-forbidden: gate/forbidden.ts
  a-role-for-pods-but-not-their-logs: your-turn-only-what-the-script-needs
  write-your-own-authorizer: try-it
  who-was-allowed-to-do-what-in-this-run: how-we-know
  who-gave-your-pod-the-secret: can-jane-get-the-secret-anyway
  roles-and-bindings: can-jane-give-herself-a-better-role
  how-we-know-two-answers-in-this-run: how-we-know
  source-code-how-the-api-server-decides: how-we-know

mutating-admission:
  gate/plugins-and-hook.ts: { subject: nginx }
  gate/team-by-policy.ts: {}
  gate/admission-chain.ts: {}
  gate/less-patience.ts: {}
  the-program-for-older-links-and-saved-work: gate/plugins-and-hook.ts
  the-pictures-program: gate/plugins-and-hook.ts
  c05: text
  one-more-true-or-false: see-everything-that-admission-changed
  c04: see-everything-that-admission-changed
  how-we-know-what-serviceaccount-changed-in-this-run: how-we-know
  source-code-how-the-api-server-runs-its-plugins: how-we-know
  what-admission-doesnt-see: reads-skip
  all-the-plugins-that-looked-at-your-pod: see-everything-that-admission-changed
  how-we-know-the-run-and-the-source-code: how-we-know
  use-it-on-your-cluster: workbench-mutate
  the-same-step-in-a-few-lines: how-we-know

defaulting-and-validation:
  what-if-you-set-a-limit: text
  gate/fill-and-check.ts: { subject: nginx }
  gate/only-a-limit.ts: {}
  gate/who-wrote-it.ts: {}
  gate/defaulted-again.ts: {}
  the-program-for-older-links-and-saved-work: gate/fill-and-check.ts
  the-pictures-program: gate/fill-and-check.ts
  two-more-true-or-false: c06
  what-if-a-webhook-leaves-something-out: c02
  c03: seven-mistakes-one-answer
  ask-a-real-api-server: seven-mistakes-one-answer
  how-we-know-the-pod-with-its-defaults: how-we-know
  source-code-defaults-and-checks: how-we-know
  does-a-request-become-a-limit: what-if-you-set-a-limit
  who-added-what-to-your-pod: c02
  how-we-know-the-run-and-the-source-code: how-we-know
  the-same-step-in-a-few-lines: how-we-know

validating-admission:
  what-if-the-container-is-somewhere-else: text
  the-same-step-in-a-few-lines: how-we-know
  gate/no-privileged.ts: { title: "What else does the policy miss?" }
  gate/no-latest.ts: { title: "One policy, three images" }
  gate/gates.ts: { subject: risky }
  gate/counted-last.ts: {}
  the-program-for-older-links-and-saved-work: gate/gates.ts
  the-pictures-program: gate/gates.ts
  how-a-quota-counts-pods: keep-risky-pods-out-of-a-namespace
  c07: keep-risky-pods-out-of-a-namespace
  mystery-every-pod-is-rejected: gate/webhook-outage.ts
  your-turn-name-a-version: exercise-name-a-version
  built-in-checks-risky-pods-and-quotas: keep-risky-pods-out-of-a-namespace
  why-was-the-deployment-accepted: what-else-does-a-policy-for-pods-miss
  write-a-policy: a-rule-with-settings
  how-we-know-a-check-in-this-run: how-we-know
  source-code-how-the-checks-are-called: how-we-know
  use-it-on-your-cluster: workbench-validate

etcd-and-raft:
  gate/majority.ts: { subject: nginx }
  gate/three-members.ts: {}
  gate/stored-anyway.ts: {}
  gate/slow-disk.ts: {}
  gate/revisions.ts: {}
  gate/what-writes.ts: {}
  gate/same-instant.ts: {}
  the-program-for-older-links-and-saved-work: gate/majority.ts
  the-pictures-program: gate/majority.ts
  can-a-write-that-timed-out-still-be-stored: what-if-the-leader-is-cut-off
  what-if-a-disk-is-slow: what-if-the-leader-is-cut-off
  everything-your-command-stored: what-does-etcd-store
  who-gets-the-name: what-does-etcd-store
  mystery-the-lost-quorum: gate/lost-quorum.ts
  c12: how-we-know
  stop-a-member-from-the-terminal: try-it
  what-if-members-fail: what-if-the-leader-is-cut-off
  how-we-know-the-write-in-this-run: how-we-know
  source-code-how-an-object-is-stored: how-we-know
  your-turn-count-every-visitor: exercise-count-every-visitor
  the-same-step-in-a-few-lines: how-we-know

created:
  gate/only-a-record.ts: { subject: nginx }
  gate/promise.ts: {}
  gate/dry-run.ts: {}
  gate/receipt.ts: {}
  the-program-for-older-links-and-saved-work: gate/only-a-record.ts
  the-pictures-program: gate/only-a-record.ts
  try-it-without-creating-anything: your-turn-create-only-one-pod
  let-the-api-server-choose-a-name: your-turn-create-only-one-pod
  does-the-exit-code-tell-you-more: what-if-the-image-doesnt-exist
  dry-runs-and-generated-names: your-turn-create-only-one-pod
  how-we-know-the-answer-in-this-run: how-we-know
  source-code-what-kubectl-does-with-the-answer: how-we-know
  the-same-step-in-a-few-lines: how-we-know

watch-fan-out:
  handoff/your-watch.ts: { subject: nginx }
  handoff/one-watch.ts: {}
  handoff/fan-out.ts: {}
  the-program-for-older-links-and-saved-work: handoff/your-watch.ts
  the-pictures-program: handoff/your-watch.ts
  watch-your-pod-yourself: when-does-a-watch-say-deleted
  c16: what-does-a-watch-cost
  two-more-true-or-false: one-more-true-or-false
  open-a-kubelets-watch: try-it
  how-we-know-the-first-message-that-the-kubelet-got-about-your-pod: how-we-know
  source-code-who-gets-a-message: how-we-know
  the-same-step-in-a-few-lines: how-we-know

filter:
  handoff/rule-out.ts: { subject: nginx }
  handoff/big-nodes.ts: { title: Rule out small nodes }
  handoff/no-node.ts: {}
  handoff/say-sorry.ts: {}
  handoff/team-nodes.ts: {}
  handoff/approved.ts: {}
  the-program-for-older-links-and-saved-work: handoff/rule-out.ts
  the-pictures-program: handoff/rule-out.ts
  c18: text
  the-event-with-four-reasons: can-your-pod-push-another-one-out
  mystery-stuck-in-pending: handoff/stuck-pending.ts
  write-your-own-filter-plugin: which-node-does-each-reason-belong-to
  what-if-no-node-has-room: can-your-pod-push-another-one-out
  how-we-know-the-result-in-this-run: how-we-know
  source-code-how-nodes-are-checked: how-we-know
  use-it-on-your-cluster: workbench-filter
  the-same-step-in-a-few-lines: how-we-know

score:
  handoff/scores.ts: { subject: nginx }
  handoff/most-allocated.ts: { title: Fill one node at a time }
  handoff/most-memory.ts: {}
  handoff/below-average.ts: {}
  handoff/what-if.ts: {}
  the-program-for-older-links-and-saved-work: handoff/scores.ts
  two-more-true-or-false: text
  c19: text
  c21: look-up-the-scores-on-a-real-cluster
  more-programs-prefer-big-nodes-fill-one-node-at-a-time-ask-what-if: fill-one-node-at-a-time-or-write-a-whole-plugin
  how-we-know-the-scores-in-the-run: how-we-know
  source-code-how-the-scheduler-picks-a-node: how-we-know
  try-a-rule-on-your-own-nodes-and-pods: workbench-score
  use-it-on-your-cluster: workbench-score
  the-same-step-in-a-few-lines: how-we-know

bind:
  handoff/last-spot.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: handoff/last-spot.ts
  the-pictures-program: handoff/last-spot.ts
  one-more-true-or-false: c22
  c23: what-does-the-binding-change-in-your-pod
  handoff/binding.ts: { title: "What does the binding change in your Pod?" }
  handoff/cooling-off.ts: {}
  handoff/attach-disk.ts: {}
  handoff/own-binder.ts: {}
  handoff/announce.ts: {}
  how-we-know-the-binding-in-this-run: how-we-know
  source-code-from-the-decision-to-the-binding: how-we-know
  the-same-step-in-a-few-lines: how-we-know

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
  node/where-time-goes.ts: { title: "Time the kubelet's requests to containerd" }
  node/kubelet-speaks.ts: { title: "What does the kubelet tell the API server?" }
  node/busy-worker.ts: {}
  what-if-the-kubelet-stops: text
  how-we-know-the-kubelets-first-requests-in-this-run: how-we-know
  source-code-how-the-kubelet-works-on-a-pod: how-we-know

run-pod-sandbox:
  node/sandbox.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/sandbox.ts
  the-pictures-program: node/sandbox.ts
  what-happens-in-a-sandbox-before-pause-starts: how-we-know-the-kubelets-request-in-this-run
  node/same-address.ts: { title: "Does a restart change the Pod's address?" }
  one-more-true-or-false: does-a-sandbox-need-pause
  c24: does-a-sandbox-need-pause
  how-we-know-the-kubelets-request-in-this-run: how-we-know
  source-code-how-a-sandbox-is-made: how-we-know

cni-add:
  node/cable.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/cable.ts
  the-pictures-program: node/cable.ts
  which-address-comes-next: where-does-the-node-keep-its-list-of-addresses
  who-learns-the-address-first: how-we-know-the-plugins-input-and-output-in-this-run
  node/between-nodes.ts: {}
  node/plugins-in-turn.ts: {}
  node/check-network.ts: { title: "Where does the node keep its list of addresses?" }
  node/next-address.ts: {}
  how-does-containerd-find-the-plugins: what-each-plugin-does
  when-does-kubectl-show-the-address: c28
  how-do-pods-on-different-nodes-reach-each-other: how-do-pods-reach-each-other
  how-do-two-pods-on-one-node-reach-each-other: how-do-pods-reach-each-other
  two-more-true-or-false: what-each-plugin-does
  c25: what-each-plugin-does
  c27: what-each-plugin-does
  how-we-know-the-plugins-input-and-output-in-this-run: how-we-know
  source-code-how-plugins-are-called: how-we-know

image-pull:
  node/find-the-image.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/find-the-image.ts
  the-pictures-program: node/find-the-image.ts
  c29: what-if-theres-no-such-image
  what-if-a-layer-is-damaged: look-up-a-digest
  what-is-each-request-for: how-we-know-the-registrys-answer-in-this-run
  node/back-off.ts: { title: "“ImagePullBackOff”" }
  node/damaged-layer.ts: { title: "Look up a digest" }
  node/image-names.ts: { title: "Which pull policy do you get by default?" }
  one-more-true-or-false: how-we-know
  c30: how-we-know
  how-we-know-the-registrys-answer-in-this-run: how-we-know
  source-code-how-an-image-is-downloaded: how-we-know

create-container:
  node/command-line.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: node/command-line.ts
  do-you-need-root-for-port-80: take-away-privileges
  mystery-no-color: node/no-color.ts
  create-then-start: how-we-know-create-then-start
  how-we-know-the-security-settings-in-this-run: how-we-know-create-then-start
  node/mounts.ts: { title: "Where do the container's files come from?" }
  node/hardened.ts: { title: "Take away privileges" }
  node/port-80.ts: {}
  node/which-program.ts: { title: "One image, three programs" }
  node/starts-nothing.ts: {}
  how-we-know-create-then-start: how-we-know
  source-code-how-the-description-is-written: how-we-know

runc:
  first-breath/create-and-start.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/create-and-start.ts
  the-pictures-program: first-breath/create-and-start.ts
  first-breath/stop-signal.ts: { title: "How does a container stop?" }
  first-breath/filter-or-capabilities.ts: {}
  a-closer-look-at-the-four-processes: how-we-know
  source-code-namespaces-and-the-wait-for-start: how-we-know

pleg:
  first-breath/who-knows.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/who-knows.ts
  the-pictures-program: first-breath/who-knows.ts
  crashloopbackoff: what-happens-when-a-container-restarts
  mystery-crashloopbackoff: first-breath/never-up.ts
  mystery-a-node-is-notready: first-breath/not-ready.ts
  a-container-that-exits-by-itself: see-every-check
  your-turn-restart-or-not: exercise-restart-or-not
  first-breath/crash-loop.ts: { title: "Why does the status say Error for so long?" }
  first-breath/checks.ts: {}
  how-does-the-kubelet-know-that-nginx-has-started: how-we-know
  see-every-check: how-we-know
  how-we-know-what-the-extra-check-found: how-we-know
  source-code-how-pleg-compares-the-lists: how-we-know

status-patch:
  first-breath/slow-start.ts: { subject: nginx }
  the-program-for-older-links-and-saved-work: first-breath/slow-start.ts
  the-pictures-program: first-breath/slow-start.ts
  first-breath/last-seconds.ts: why-does-it-take-30-seconds-to-delete-some-pods
  mystery-the-status-is-wrong: first-breath/says-running.ts
  all-five-versions: how-we-know-the-kubelets-patches
  how-we-know-the-last-message-in-this-run: how-we-know-the-kubelets-patches
  first-breath/namesake.ts: { title: "What if the patch comes too late?" }
  first-breath/home-page.ts: { title: "Open the home page" }
  first-breath/small-patch.ts: {}
  why-does-it-take-30-seconds-to-delete-some-pods: text
  one-more-true-or-false: text
  c43: text
  how-we-know-the-kubelets-patches: how-we-know
  source-code-how-the-kubelet-reports: how-we-know
  the-same-step-in-a-few-lines: how-we-know

first-request:
  life/first-request.ts: { subject: Service web }
  the-program-for-older-links-and-saved-work: life/first-request.ts
  the-pictures-program: life/first-request.ts
  how-soon-do-the-rules-change: how-we-know

deleting:
  life/delete-a-pod.ts: { subject: app }
  the-program-for-older-links-and-saved-work: life/delete-a-pod.ts
  the-pictures-program: life/delete-a-pod.ts
  first-breath/last-seconds.ts: {}
  more-programs-a-pods-last-seconds-and-a-finalizer: whats-a-finalizer
  how-we-know-a-deletion-on-a-real-cluster: how-we-know
  source-code-the-hook-the-signal-and-pid-1: how-we-know
  the-same-step-in-a-few-lines: how-we-know

coming-back:
  life/coming-back.ts: { subject: 'ReplicaSet web-*' }
  the-program-for-older-links-and-saved-work: life/coming-back.ts
  the-pictures-program: life/coming-back.ts
  source-code-how-the-books-replicaset-controller-counts: how-we-know
  the-same-step-in-a-few-lines: how-we-know

rollout:
  life/rollout.ts: { subject: Service web }
  the-program-for-older-links-and-saved-work: life/rollout.ts
  life/late-pre-stop.ts: {}
  how-we-know-rollouts-on-a-real-cluster: how-we-know
  source-code-which-pods-get-a-rule: how-we-know
  the-same-step-in-a-few-lines: how-we-know

node-dies:
  life/lose-a-node.ts: { subject: node-1 }
  the-program-for-older-links-and-saved-work: life/lose-a-node.ts
  how-we-know-a-silent-node-on-a-real-cluster: how-we-know
  source-code-how-long-a-pod-may-stay: how-we-know
  the-same-step-in-a-few-lines: how-we-know
