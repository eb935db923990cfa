# Command lines for `npm run record:wire`. main.ts explains the settings, and ../kubectl-recorder/world.yaml has the objects.
shared:
  - &running { with: [running] }
  - &http1 { DISABLE_HTTP2: "true" }
cases:
  - {
      <<: *running,
      name: exec-exit-code,
      run: "exec nginx -- sh -c 'echo out; sleep 6; echo err >&2; exit 3'",
    }
  - { <<: *running, name: exec-not-found, run: exec nginx -- nope }
  - { name: exec-refused, run: exec nginx -- ls, with: [pending] }
  - <<: *running
    name: exec-spdy
    run: exec -i nginx -- cat
    stdin: "a\n"
    env: { KUBECTL_REMOTE_COMMAND_WEBSOCKETS: "false" }
  - { <<: *running, name: cp-upload, run: "cp a.txt nginx:a.txt", files: { a.txt: "hello\n" } }
  - { name: run-attach, run: run nginx --image nginx -i, later: [running], stdin: "ls\n" }
  - <<: *running
    name: port-forward
    run: port-forward nginx 8080:80
    fetch: http://127.0.0.1:8080/
    interruptAfter: 12
  - {
      <<: *running,
      name: port-forward-closed,
      run: "port-forward nginx 8080:81",
      fetch: "http://127.0.0.1:8080/",
    }
  - { <<: *running, name: logs-timeout, run: logs nginx -f --request-timeout=1s }
  - { name: get-watch-interrupted, run: get pods -w, later: [pending], interruptAfter: 2 }
  - { name: get-watch-http1, run: get pods -w --request-timeout=2s, env: *http1 }
  - { name: get-wrong-token, run: get pods, user: { token: wrong }, cache: cold }
  - { name: describe-long-pod, run: describe pod nginx, with: [rich] }
  - { name: run-other-ca, run: run nginx --image nginx, cluster: { certificate-authority: other-ca.crt } }
  - { name: run-wrong-name, run: run nginx --image nginx, cluster: { tls-server-name: other } }
  - name: create-from-file
    run: create configmap a1 --from-file=a.txt --from-file=k=b.txt
    files: { a.txt: "hello\n", b.txt: "é\n" }
  - name: create-raw
    run: create --raw /api/v1/namespaces/default/configmaps -f m.json
    files:
      m.json: |
        {"kind":"ConfigMap", "apiVersion":"v1","metadata":{"name":"a5"}}
  - name: diff-changed
    run: diff -f pod.yaml
    with: [applied]
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: nginx, labels: { app: web } }
        spec: { containers: [{ name: nginx, image: "nginx:1.29" }] }
  - <<: *running
    name: exec-binary
    run: exec nginx -- printf '\377\376\000a'
