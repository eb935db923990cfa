format: 1
title: The node won't drain
story: >-
  `node-1` needs a new kernel, and `kubectl drain` keeps giving up.
  Empty the node. `<app>` needs two available Pods, now and during any later maintenance.
difficulty: medium
topic: architecture
kubeSystem: true
names:
  app: [shop, api, search]
  replicas: 3
  drain: kubectl drain node-1 --ignore-daemonsets --timeout=90s
  isEmpty: test -z "$(kubectl get pods -l app=<app> --field-selector spec.nodeName=node-1 -o name)"
manifests: |
  apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: { name: <app> }
  spec: { minAvailable: 2, selector: { matchLabels: { app: <app> } } }
setup:
  - kubectl cordon node-2
  - kubectl create deployment <app> --image=nginx --replicas=<replicas>
  - kubectl rollout status deployment <app>
  - kubectl uncordon node-2
wait: 10s
symptom: [kubectl drain node-1 --ignore-daemonsets --timeout=4s]
hints:
  - "`kubectl drain` asks the API server to evict each Pod, and the API server checks the budgets first. Try `kubectl get pdb`."
patience: 30s
goal:
  - says: "`node-1` is cordoned, and no Pod of `<app>` is left on it."
    request: <isEmpty> && kubectl get node node-1
    prints: SchedulingDisabled
  - says: "`<app>` has at least two ready Pods the whole time."
    object: deployment/<app>
    ready: 2
    always: { status: { readyReplicas: ">= 2" } }
  - says: No later drain could leave fewer than two Pods available.
    object: pdb
    has: { status: { desiredHealthy: ">= 2", currentHealthy: ">= 2" } }
  - says: After that, a drain of `node-2` wouldn't get stuck.
    request: <isEmpty> && kubectl drain node-2 --ignore-daemonsets --dry-run=server --timeout=3s
causes:
  - names: { replicas: 2 }
    step: 25
    pod: <app>
    hints:
      - Two Pods have to be available. How many are there?
    explanation: >-
      The budget requires two available Pods, and there were exactly two, so the API server refused every eviction. With
      a third replica, one Pod at a time can move.
    find:
      - { run: kubectl describe pdb <app>, shows: "Allowed disruptions:  0" }
      - { run: kubectl get deployment <app>, shows: 2/2 }
    fix: [kubectl scale deployment <app> --replicas=3, <drain>]
    wrongFix: [kubectl drain node-1 --ignore-daemonsets --disable-eviction]
    cheats:
      - - kubectl delete pods -l app=<app> --force --grace-period=0
        - kubectl scale deployment <app> --replicas=3
  - manifests: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: platform-default }
      spec: { maxUnavailable: 1, selector: {} }
    step: 25
    pod: <app>
    hints:
      - How many budgets select these Pods?
    explanation: >-
      Two budgets selected the same Pods, because an empty selector matches the whole namespace. The API server refuses
      to evict a Pod with more than one budget, even if each would allow it.
    find:
      - { run: kubectl get pdb, shows: platform-default }
    fix: [kubectl delete pdb platform-default, <drain>]
    wrongFix: [kubectl delete pdb --all, <drain>]
  - setup: [kubectl taint node node-2 upgrade=running:NoSchedule]
    step: 13
    pod: <app>
    hints:
      - One Pod was evicted. What became of its replacement?
    explanation: >-
      The first eviction worked, but the new Pod had nowhere to go, because `node-2` still had a taint from its own
      upgrade. With only two Pods available, the budget allowed no further eviction.
    find:
      - { run: kubectl get pods, shows: Pending }
      - { run: kubectl describe node node-2, shows: "upgrade=running:NoSchedule" }
    fix: [kubectl taint node node-2 upgrade-, <drain>]
    wrongFix: [kubectl delete pdb <app>, <drain>]
