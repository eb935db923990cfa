# The actions are explained in tests/golden/adapters/streams/perform.ts.
healthy:
  - &nginx { kubectl: run nginx --image nginx }
  - { kubectl: "run pause --image registry.k8s.io/pause:3.10" }
  - &ready { kubectl: wait pods --all --for condition=Ready --timeout 90s, sleep: 2 }
  - &get { id: get, kubectl: get pod nginx, compare: 1/1|Running }
  - &exec { id: exec, kubectl: exec nginx -- curl -sI localhost, compare: HTTP/1.1 200 OK|error.*, sleep: 1 }
  - { id: logs, kubectl: logs nginx --tail 1, compare: '"HEAD / HTTP/1.1" 200 0' }
  - &file { id: file, node: tail -n 1 /var/log/pods/default_nginx_*/nginx/0.log, compare: stdout F|HEAD / }
  - { id: echo, kubectl: exec nginx -- echo hello }
  - { id: logs-after-echo, kubectl: logs nginx --tail 1, compare: HEAD /|hello }
  - { kubectl: "exec nginx -- sh -c 'echo hello > /proc/1/fd/1'", sleep: 1 }
  - { id: logs-after-redirect, kubectl: logs nginx --tail 1 }
  - { id: exit-code, kubectl: "exec nginx -- sh -c 'exit 3'" }
  - { id: upgrade, kubectl: exec nginx -v 6 -- echo, compare: '\d+ Switching Protocols' }
  - { id: no-shell, kubectl: exec pause -- sh }
  - { id: no-shell-upgrade, kubectl: exec pause -v 6 -- sh, compare: '\d+ Switching Protocols' }
  - {
      kubectl: debug pause --image nginx -c tools --target pause --profile general -- cat /proc/1/comm,
      sleep: 8,
    }
  - { id: debug, kubectl: logs pause -c tools }
  - { kubectl: "create role reader --verb get --resource pods,pods/log,pods/exec" }
  - { kubectl: create rolebinding reader --role reader --user jane, sleep: 1 }
  - { id: may-read, kubectl: logs nginx --tail 1 --as jane }
  - { id: may-not-exec, kubectl: exec nginx --as jane -- echo }
  - { kubectl: "delete role,rolebinding reader" }
  - {
      id: forward,
      kubectl: "port-forward nginx 8080:80 --address 127.0.0.1",
      background: 6,
      compare: Forwarding.*,
    }
  - { kubectl: exec nginx -- sleep 5, background: 20, sleep: 3 }
  - { id: forwarded, node: "curl -sI 127.0.0.1:8080", compare: false }
  - { id: connections, node: "ss -tnpH dport = :10250", compare: false }
  - {
      id: processes,
      node: "ps -e --forest -o pidns,netns,comm | grep -E 'shim|nginx|sleep|pause|ssh'",
      compare: false,
    }
  - {
      id: writer,
      node: "for p in containerd kubelet nginx; do echo $p: $(ls -l /proc/$(pgrep -ox $p)/fd | grep -o '/var/log/pods/default_nginx.*'); done",
      compare: false,
    }
  - { join: true }
deleted:
  - { kubectl: create deployment web --image nginx --replicas 4 }
  - *nginx
  - *ready
  - { kubectl: delete pod nginx, sleep: 2 }
  - { id: logs, kubectl: logs nginx }
  - { id: file-at-first, node: ls /var/log/pods/default_nginx_*/nginx/0.log, compare: false }
  - { kubectl: delete deployment web --cascade foreground, sleep: 2 }
  - { id: four-more-at-first, node: "find /var/log/pods -path '*default_web*'", compare: false }
  - { sleep: 60 }
  - { id: file-after-a-minute, node: ls /var/log/pods/default_*/nginx/0.log, compare: No such file }
kubelet-stopped:
  - *nginx
  - &clock { kubectl: "run clock --image nginx -- sh -c 'while true; do echo tick; sleep 1; done'" }
  - *ready
  - { kubectl: exec nginx -- curl -sI localhost }
  - { id: open-logs, kubectl: logs clock -f --tail 0, background: 20 }
  - {
      id: open-exec,
      kubectl: "exec clock -- sh -c 'while true; do echo tick; sleep 1; done'",
      background: 20,
    }
  - { id: open-attach, kubectl: attach clock -q, background: 20 }
  - { id: open-forward, kubectl: "port-forward nginx 8080:80 --address 127.0.0.1", background: 20 }
  - { kubectl: "exec clock -- sh -c 'sleep 8; echo alive > /tmp/after'", background: 20 }
  - { sleep: 5, stop: kubelet }
  - { join: true }
  - *get
  - *exec
  - &logs { id: logs, kubectl: logs nginx --tail 1 }
  - { id: delete, kubectl: delete pod nginx --timeout 5s }
  - *file
  - { start: kubelet }
  - { sleep: 12 }
  - { id: exec-was-killed, kubectl: exec clock -- cat /tmp/after }
containerd-stopped:
  - *nginx
  - *clock
  - *ready
  - { id: open-logs, kubectl: logs clock -f --tail 0, background: 16 }
  - {
      id: open-exec,
      kubectl: "exec clock -- sh -c 'while true; do echo tick; sleep 1; done'",
      background: 16,
    }
  - { id: open-attach, kubectl: attach clock -q, background: 16 }
  - { id: open-forward, kubectl: "port-forward nginx 8080:80 --address 127.0.0.1", background: 16 }
  - { sleep: 5, stop: containerd }
  - { sleep: 1 }
  - *get
  - *exec
  - *logs
  - { id: follow, kubectl: logs nginx -f }
  - {
      id: no-growth,
      node: "f=$(ls /var/log/pods/default_clock_*/clock/0.log); a=$(wc -l < $f); echo $a > /tmp/lines; sleep 8; echo grew by $(($(wc -l < $f) - a))",
    }
  - { join: true, start: containerd }
  - { sleep: 8 }
  - { id: caught-up, node: "tail -n +$(cat /tmp/lines) /var/log/pods/default_clock_*/clock/0.log" }
file-removed:
  - *nginx
  - *ready
  - { node: rm /var/log/pods/default_nginx_*/nginx/0.log }
  - *logs
  - { id: follow, kubectl: logs nginx -f, background: 5, join: true, sleep: 12 }
  - { id: reopened, kubectl: logs nginx }
  - *exec
  - { id: new-line, kubectl: logs nginx, compare: HEAD /|notice }
files:
  - kubectl: apply -f -
    stdin: |
      apiVersion: v1
      kind: Pod
      metadata: { name: shop }
      spec:
        volumes: [{ name: logs, emptyDir: {} }]
        containers:
        - name: shop
          image: nginx
          command: [sh, -c, 'echo order 7 >> /logs/orders.log; sleep 1h']
          volumeMounts: [{ name: logs, mountPath: /logs }]
        - name: orders
          image: nginx
          command: [tail, -F, /logs/orders.log]
          volumeMounts: [{ name: logs, mountPath: /logs }]
  - *nginx
  - *ready
  - { id: own-file, kubectl: logs shop -c shop }
  - { id: sidecar, kubectl: logs shop -c orders --tail 1 }
  - *exec
  - { kubectl: exec nginx -- nginx -s quit, sleep: 10 }
  - { id: restarted, node: ls /var/log/pods/default_nginx_*/nginx, compare: '\d\.log' }
  - { id: current, kubectl: logs nginx, compare: HEAD / }
  - { id: previous, kubectl: logs nginx --previous, compare: HEAD / }
node-silent:
  - *nginx
  - *clock
  - *ready
  - { id: open-logs, kubectl: logs clock -f --tail 0, background: 330 }
  - {
      id: open-exec,
      kubectl: "exec clock -- sh -c 'while true; do echo tick; sleep 1; done'",
      background: 330,
    }
  - { id: open-forward, kubectl: "port-forward nginx 8080:80 --address 127.0.0.1", background: 330 }
  - { sleep: 7, stop: network }
  - *get
  - *exec
  - *logs
  - { id: node, kubectl: get nodes, compare: false }
  - { join: true, start: network }
node-back:
  - *clock
  - *ready
  - { id: open-logs, kubectl: logs clock -f --tail 0, background: 25 }
  - {
      id: open-exec,
      kubectl: "exec clock -- sh -c 'while true; do echo tick; sleep 1; done'",
      background: 25,
    }
  - { sleep: 4, stop: network }
  - { sleep: 9, start: network }
api-server-killed:
  - *clock
  - *ready
  - { id: open-logs, kubectl: logs clock -f --tail 0, background: 15 }
  - {
      id: open-exec,
      kubectl: "exec clock -- sh -c 'while true; do echo tick; sleep 1; done'",
      background: 15,
    }
  - { id: open-forward, kubectl: "port-forward clock 8080:80 --address 127.0.0.1", background: 15 }
  - { sleep: 5, stop: kube-apiserver }
  - { join: true, start: kube-apiserver }
  - { sleep: 15 }
