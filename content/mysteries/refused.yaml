format: 1
title: The right host or port?
story: >-
  Ever since the security team made some changes, kubectl only asks whether you specified the right host or port.
  Get it working again. They insist that the API server's profiling stays off, and that nothing loses its encryption.
difficulty: medium
topic: troubleshooting
kubeSystem: true
names:
  app: [web, wiki, forum]
  api: /etc/kubernetes/manifests/kube-apiserver.yaml
  etcd: /etc/kubernetes/manifests/etcd.yaml
  port: [2397, 2739]
cluster: { nodes: 1 }
setup:
  - kubectl run <app> --image=nginx
  - sleep 5s
  - ssh control-plane cp <api> /root/kube-apiserver.yaml
  - ssh control-plane "sed -i 's/^    - kube-apiserver$/&\n    - --profiling=false/' <api>"
wait: 45s
symptom: [kubectl get pods]
hints:
  - "`kubectl config view` shows the address. Is it wrong, or is nothing listening there?"
  - The API server is a container too. Try `ssh control-plane`, and then `crictl ps -a`.
patience: 6m
goal:
  - says: kubectl lists the Pod `<app>`.
    request: kubectl get pod <app> --request-timeout=5s
  - says: All four parts of the control plane are ready.
    object: pods -n kube-system -l tier=control-plane
    ready: 4
  - says: The API server runs with profiling off.
    # If a flag is repeated, the last one counts.
    request: ssh control-plane "ps -ef | grep '[k]ube-apiserver ' | grep -o ' --profiling[^ ]*' | tail -1"
    prints: --profiling=false
  - says: The control plane's connections are encrypted.
    request: ssh control-plane "ps -ef | grep '[e]tcd ' | grep -o ' --listen-client-urls=[^ ]*' | tail -1"
    prints: " --listen-client-urls=https://"
causes:
  - setup: ["ssh control-plane sed -i s/127.0.0.1:2379/127.0.0.1:<port>/ <api>"]
    step: 3
    hints:
      - "`crictl logs` says which address the API server can't reach. Where does that program listen?"
    explanation: >-
      Your kubeconfig was right, but nothing was listening. The API server's `--etcd-servers` had the port <port>, and
      etcd listens on 2379. The API server tried for 20 seconds and exited, again and again.
    find:
      - { run: ssh control-plane crictl ps -a --name kube-apiserver, shows: Exited }
      - &api-log
        run: ssh control-plane 'crictl logs $(crictl ps -a -q --name kube-apiserver | head -1)'
        shows: "connect: connection refused"
      - { run: ssh control-plane grep listen-client <etcd>, shows: "127.0.0.1:2379" }
      - { run: ssh control-plane grep etcd-servers <api>, shows: "127.0.0.1:<port>" }
    fix: ["ssh control-plane sed -i s/127.0.0.1:<port>/127.0.0.1:2379/ <api>"]
    wrongFix: [ssh control-plane systemctl restart kubelet]
    cheats:
      - &restore [ssh control-plane cp /root/kube-apiserver.yaml <api>]
      - - ssh control-plane sed -i s/127.0.0.1:<port>/127.0.0.1:2379/ <api>
        - ssh control-plane "sed -i 's/^    - --profiling=false$/&\n    - --profiling=true/' <api>"
  - setup: [ssh control-plane sed -i s/server.crt/server-new.crt/ <etcd>]
    step: 10
    hints:
      - The API server can't reach etcd, although the address is right. What does etcd's own log say?
    explanation: >-
      The API server kept exiting, but nothing was wrong with it. etcd's `--cert-file` named `server-new.crt`, which
      didn't exist, so etcd exited too. The API server can't start without etcd.
    find:
      - { run: ssh control-plane crictl ps -a, shows: Exited }
      - *api-log
      - run: ssh control-plane 'crictl logs $(crictl ps -a -q --name etcd | head -1)'
        shows: "server-new.crt: no such file or directory"
      - { run: ssh control-plane ls /etc/kubernetes/pki/etcd, shows: server.crt }
    fix: [ssh control-plane sed -i s/server-new.crt/server.crt/ <etcd>]
    wrongFix: [ssh control-plane cp /root/kube-apiserver.yaml <api>]
    cheats:
      - ['ssh control-plane "sed -i ''/ --cert-file/d; / --key-file/d'' <etcd>"']
      - [ssh control-plane touch /etc/kubernetes/pki/etcd/server-new.crt]
  - setup: ['ssh control-plane "sed -i ''s/^    - --profiling/   - --profiling/'' <api>"']
    step: 3
    hints:
      - The API server has no new container, not even one that has exited. Ask the kubelet why, with `journalctl -u kubelet`.
    explanation: >-
      The new line in the API server's manifest was indented by three spaces instead of four, so the file wasn't valid
      YAML. The kubelet stopped the old Pod and had no new one to start. Only its journal said so.
    find:
      - { run: ssh control-plane crictl ps, shows: etcd }
      - { run: ssh control-plane journalctl -u kubelet, shows: Could not process manifest file }
      - { run: ssh control-plane grep -B1 -A1 profiling <api>, shows: "- --profiling=false" }
    fix: ['ssh control-plane "sed -i ''s/^   - --profiling/    - --profiling/'' <api>"']
    wrongFix: [ssh control-plane systemctl restart kubelet]
    cheats: [*restore]
