format: 1
title: Scaled, but still two
story: >-
  The team raised its quota to six Pods and scaled `<app>` to four, but there are still only two.
  Get the other two, and keep the quota.
difficulty: hard
topic: workloads
kubeSystem: true
names:
  app: [api, checkout, gallery]
  file: /etc/kubernetes/manifests/kube-controller-manager.yaml
  pod: kube-controller-manager-control-plane
  raise: kubectl patch quota team -p '{"spec":{"hard":{"pods":"6"}}}'
  scale: kubectl scale deployment <app> --replicas=4
  restart: ssh control-plane 'crictl stop $(crictl ps -q --name kube-controller-manager)'
cluster: { nodes: 1 }
setup:
  - kubectl create quota team --hard=pods=2
  - kubectl create deployment <app> --image=nginx --replicas=2
  - kubectl rollout status deployment <app>
symptom: [kubectl get deployment <app>, kubectl get quota]
hints:
  - Compare `spec` with `status`, in the quota and in the Deployment. Which program should have updated both?
  - Look at `kubectl get pods -n kube-system`. The control plane's Pods come from files in `/etc/kubernetes/manifests`.
goal:
  - says: "`<app>` has four ready Pods."
    object: deployment/<app>
    ready: 4
  - says: The quota enforces a limit of six Pods.
    object: quota/team
    has: { spec: { hard: { pods: "6" } }, status: { hard: { pods: "6" } } }
  - says: Scaling would work the next time too.
    after: [kubectl scale deployment <app> --replicas=5]
    object: pods -l app=<app>
    count: 5
causes:
  - setup:
      - ssh control-plane "sed -i 's/^    - kube-controller-manager$/    - kube-controller-manger/' <file>"
      - sleep 5s
      - <raise>
      - <scale>
    step: 21
    pod: kube-controller-manager
    hints:
      - The controller manager has no log, because its program never started. `kubectl describe` says why.
    explanation: >-
      The quota refused Pods because of a stale status, which the controller manager updates. That program also creates a
      Deployment's Pods, and it wasn't running: its manifest misspelled the command as `kube-controller-manger`.
    find:
      - &stale { run: kubectl get quota team -o yaml, shows: 'pods: "6"' }
      - &not-ready { run: kubectl get pods -n kube-system -l tier=control-plane, shows: 0/1 }
      - { run: kubectl describe pod -n kube-system <pod>, shows: executable file not found }
      - { run: ssh control-plane grep -n manger <file>, shows: kube-controller-manger }
    fix: [ssh control-plane sed -i s/manger/manager/ <file>]
    wrongFix: [kubectl delete quota team]
    cheats:
      - - kubectl patch quota team --subresource=status -p '{"status":{"hard":{"pods":"6"}}}'
        - kubectl run <app>-3 --image=nginx --labels=app=<app>
        - kubectl run <app>-4 --image=nginx --labels=app=<app>
      - [kubectl delete quota team, ssh control-plane sed -i s/manger/manager/ <file>]
  - setup:
      - 'ssh control-plane "sed -i ''s,path: /etc/kubernetes/pki$,path: /etc/kubernetes/certs,'' <file>"'
      - sleep 5s
      - <raise>
      - <scale>
    step: 21
    pod: kube-controller-manager
    hints:
      - The log says that a file is missing, but the node has it. Which of the node's folders does the container get?
    explanation: >-
      The quota refused Pods because of a stale status. The controller manager updates it, and that program kept exiting. Its
      volume `k8s-certs` named the wrong folder of the node. With `DirectoryOrCreate`, the kubelet mounted a new, empty one.
    find:
      - *stale
      - *not-ready
      - { run: kubectl logs -n kube-system <pod>, shows: "ca.crt: no such file or directory" }
      - { run: ssh control-plane ls /etc/kubernetes/pki, shows: ca.crt }
      - { run: ssh control-plane grep -A3 hostPath <file>, shows: /etc/kubernetes/certs }
    fix: ["ssh control-plane sed -i s,/etc/kubernetes/certs,/etc/kubernetes/pki, <file>"]
    wrongFix: [kubectl delete pod -n kube-system <pod>]
  - setup:
      - ssh control-plane sed -i s/6443/6444/ /etc/kubernetes/controller-manager.conf
      - <restart>
      - sleep 5s
      - <raise>
      - <scale>
    step: 26
    hints:
      - The controller manager is `Running`, but read its log. It only reads its kubeconfig when it starts.
    explanation: >-
      The quota refused Pods because of a stale status, which the controller manager updates. That program was `Running`, but its
      kubeconfig had the port 6444, so it never reached the API server. After the file is fixed, it needs a restart.
    find:
      - *stale
      - { run: kubectl logs -n kube-system <pod> --tail=3, shows: "6444: connect: connection refused" }
      - { run: "ssh control-plane grep server: /etc/kubernetes/controller-manager.conf", shows: "6444" }
    fix:
      - ssh control-plane sed -i s/6444/6443/ /etc/kubernetes/controller-manager.conf
      - <restart>
    wrongFix:
      - ssh control-plane sed -i s/6444/6443/ /etc/kubernetes/controller-manager.conf
      - kubectl delete pod -n kube-system <pod>
