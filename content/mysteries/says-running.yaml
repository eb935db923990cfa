format: 1
title: It says Running
story: >-
  kubectl says that the Pod `<app>` is `1/1` and `Running`, but customers can't get its home page.
  Get the page back without deleting the Pod.
difficulty: medium
topic: troubleshooting
kubeSystem: true
names:
  app: [web, portal, docs]
cluster: { nodes: 1 }
# With these tolerations, the Pods aren't evicted while the reader thinks.
manifests: |
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    containers: [{ name: app, image: nginx }]
    tolerations: [{ operator: Exists, effect: NoExecute }]
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: customer }
  spec:
    containers: [{ name: app, image: busybox, command: [sleep, "86400"] }]
    tolerations: [{ operator: Exists, effect: NoExecute }]
setup:
  - kubectl expose pod <app> --port=80
  - kubectl wait --for=condition=Ready pods --all
  - sleep 3s
wait: 5s
symptom: [kubectl get pod <app> -o wide]
hints:
  - Don't trust the status. Ask the Pod yourself, with `ssh node-1 curl` and the Pod's address.
goal:
  - says: Customers get the home page.
    request: kubectl exec customer -- wget -qO- -T 2 http://<app>
    prints: Welcome to nginx
  - says: It's the same Pod.
    object: pod/<app>
    unchanged: [.metadata.uid]
  - says: The page comes from that Pod.
    request: kubectl exec customer -- wget -qO- -T 2 $(kubectl get pod <app> -o jsonpath='{.status.podIP}')
    prints: Welcome to nginx
causes:
  - setup:
      - ssh node-1 systemctl stop kubelet
      - ssh node-1 'kill -9 $(pidof nginx) || true'
    step: 22
    pod: <app>
    hints:
      - Compare the status with `ssh node-1 crictl ps -a`. Who's supposed to report a change?
    explanation: >-
      A Pod's status is the kubelet's last report. The kubelet had stopped, so when nginx died, there was no new report
      and no restart.
    find:
      - { run: ssh node-1 crictl ps -a, shows: Exited }
      - { run: ssh node-1 systemctl status kubelet, shows: inactive (dead) }
    fix: [ssh node-1 systemctl start kubelet]
    wrongFix: [ssh node-1 systemctl restart containerd]
  - setup:
      - kubectl exec <app> -- rm /usr/share/nginx/html/index.html
    step: 23
    pod: <app>
    hints:
      - nginx answers, but not with the page. A new container would start with the image's files again.
    explanation: >-
      Someone had deleted the home page inside the container. Without a readiness probe, `1/1` only means that the
      process is running. The deletion was in the container's own layer, so a new container has the image's file again.
    find:
      - { run: kubectl exec customer -- wget -qO- -T 2 http://<app>, shows: 403 Forbidden }
      - { run: kubectl exec <app> -- ls /usr/share/nginx/html/index.html, shows: No such file }
    fix: [ssh node-1 'kill $(pidof nginx)']
    wrongFix: [ssh node-1 systemctl restart kubelet]
    cheats:
      - - kubectl run spare --image=nginx
        - kubectl set selector service <app> run=spare
