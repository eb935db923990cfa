format: 1
title: Running, but no logs
story: >-
  The Pod `<app>` is `Running` and serves its customers, but `kubectl logs` fails.
  Get at its log with kubectl, without replacing the Pod or restarting its container.
difficulty: hard
topic: troubleshooting
kubeSystem: true
names:
  app: [ledger, portal, archive]
  unit: /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  config: /var/lib/kubelet/config.yaml
  restart: ssh node-1 systemctl restart kubelet
cluster: { nodes: 1 }
# With this toleration, the Pod isn't evicted while the reader thinks.
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    containers: [{ name: app, image: nginx }]
    tolerations: [{ operator: Exists, effect: NoExecute }]
setup:
  - kubectl wait --for=condition=Ready pod/<app>
wait: 15s
symptom: [kubectl get pod <app>, kubectl logs <app>]
hints:
  - The API server doesn't have any logs. It asks a program on the Pod's node, on port 10250.
  - Try `ssh node-1`, and then `systemctl status kubelet` and `journalctl -u kubelet`.
patience: 1m
goal:
  - says: "`kubectl logs <app>` shows the log."
    request: kubectl logs <app>
    prints: start worker process
  - says: It's the same Pod, with the same container.
    object: pod/<app>
    unchanged: [.metadata.uid, ".status.containerStatuses[0].containerID"]
  - says: It would still work if the node's services restarted.
    after: [ssh node-1 systemctl daemon-reload, <restart>, sleep 5s]
    request: kubectl logs <app>
causes:
  - setup: ["ssh node-1 sed -i s,pki/ca.crt,pki/kubelet-ca.crt, <config>", <restart>]
    step: 29
    hints:
      - The kubelet exits right after each start. Its last line names a file. What's in that folder?
    explanation: >-
      The kubelet serves the logs, and it wasn't running. Its `clientCAFile` didn't exist, so it exited after each start.
      Deleting that setting isn't enough, because the kubelet needs the file to recognize the API server.
    find:
      - &failing { run: ssh node-1 systemctl status kubelet, shows: activating (auto-restart) }
      - { run: ssh node-1 journalctl -u kubelet -n 5, shows: "kubelet-ca.crt: no such file or directory" }
      - { run: ssh node-1 ls /etc/kubernetes/pki, shows: ca.crt }
      - { run: ssh node-1 grep -n kubelet-ca <config>, shows: clientCAFile }
    fix: ["ssh node-1 sed -i s,kubelet-ca.crt,ca.crt, <config>", <restart>]
    wrongFix: [<restart>]
    cheats:
      - [ssh node-1 sed -i /clientCAFile/d <config>, <restart>]
      - - ssh node-1 cp /etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/kubelet-ca.crt
        - <restart>
        - sleep 5s
        - ssh node-1 rm /etc/kubernetes/pki/kubelet-ca.crt
  - setup:
      - ssh node-1 sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, <unit>
      - ssh node-1 systemctl daemon-reload
      - <restart>
    step: 29
    hints:
      - "`systemctl cat kubelet` shows what systemd tries to start. It only reads those files again when you tell it to."
    explanation: >-
      The kubelet serves the logs, and it wasn't running. Its unit named
      `/usr/local/bin/kubelet`, and the program is in `/usr/bin`. systemd needs a `daemon-reload` to see the fix.
    find:
      - *failing
      - { run: ssh node-1 systemctl cat kubelet, shows: ExecStart=/usr/local/bin/kubelet }
      - { run: ssh node-1 which kubelet, shows: /usr/bin/kubelet }
    fix:
      - ssh node-1 sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, <unit>
      - ssh node-1 systemctl daemon-reload
      - <restart>
    wrongFix:
      - ssh node-1 sed -i s,/usr/local/bin/kubelet,/usr/bin/kubelet, <unit>
      - <restart>
  - setup: [ssh node-1 sed -i s/6443/6433/ /etc/kubernetes/kubelet.conf, <restart>]
    step: 29
    hints:
      - The kubelet is running, and your permissions are fine. Which address does it try to reach?
    explanation: >-
      The error sounded like RBAC, but the kubelet couldn't check any permissions. It asks the API server whether a
      client may read logs, and its kubeconfig had the port 6433 instead of 6443.
    find:
      - { run: ssh node-1 systemctl status kubelet, shows: active (running) }
      - { run: ssh node-1 journalctl -u kubelet -n 5, shows: "6433: connect: connection refused" }
      - { run: "ssh node-1 grep server: /etc/kubernetes/kubelet.conf", shows: "6433" }
    fix: [ssh node-1 sed -i s/6433/6443/ /etc/kubernetes/kubelet.conf, <restart>]
    wrongFix:
      - kubectl create clusterrolebinding logs --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client
