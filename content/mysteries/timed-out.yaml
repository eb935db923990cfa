format: 1
title: The request times out
story: >-
  Requests from the Pod `<client>` to `<api>` in the namespace `<ns>` hang until they time out.
  Get `<client>` an answer, but no other Pod may get one, such as `stranger`.
difficulty: medium
topic: networking
kubeSystem: true
names:
  client: [checkout, frontend, reports]
  api: [payments, ledger, profiles]
  ns: [secure, core]
  allowed: <client>
  from: "namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } },"
  port: 80
manifests: |
  apiVersion: v1
  kind: Namespace
  metadata: { name: <ns> }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: deny-all, namespace: <ns> }
  spec: { podSelector: {}, policyTypes: [Ingress] }
  ---
  apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: { name: allow-<client>, namespace: <ns> }
  spec:
    podSelector: { matchLabels: { app: <api> } }
    ingress:
      - from: [{ <from> podSelector: { matchLabels: { app: <allowed> } } }]
        ports: [{ port: <port> }]
setup:
  - kubectl create deployment <api> -n <ns> --image=nginx --port=80
  - kubectl expose deployment <api> -n <ns> --port=8080 --target-port=80
  - kubectl run <client> --image=busybox --labels=app=<client> -- sleep 86400
  - kubectl run stranger --image=busybox --labels=app=stranger -- sleep 86400
symptom:
  - kubectl exec <client> -- wget -qO- -T 2 http://<api>.<ns>:8080
hints:
  - A refused connection fails at once, and a dropped one times out. What in `<ns>` could drop it?
patience: 30s
goal:
  - says: "`<client>` gets an answer."
    request: kubectl exec <client> -- wget -qO- -T 2 http://<api>.<ns>:8080
    prints: Welcome to nginx
  - says: "`stranger` is running, and gets none."
    request: kubectl exec stranger -- wget -qO- -T 2 http://<api>.<ns>:8080
    fails: true
    prints: timed out
  - says: The namespace stays closed to uninvited Pods the whole time.
    object: networkpolicy/deny-all -n <ns>
    always: { spec: { ingress: null } }
  - says: New Pods get no answer either, unless they have the namespace and the labels of `<client>`.
    after:
      - kubectl create namespace passersby --dry-run=client -o yaml | kubectl apply -f -
      - kubectl run unlabeled --image=busybox -- sleep 86400
      - kubectl run other-app --image=busybox --labels=app=passerby -- sleep 86400
      - kubectl run neighbor -n <ns> --image=busybox --labels=app=passerby -- sleep 86400
      - >-
        kubectl run lookalike -n passersby --image=busybox
        --labels=$(kubectl get pod <client> --show-labels --no-headers | awk '{print $NF}') -- sleep 86400
    request: >-
      for pod in unlabeled other-app "neighbor -n <ns>" "lookalike -n passersby";
      do kubectl exec $pod -- wget -qO- -T 2 http://<api>.<ns>:8080 2>&1; done | grep -c 'timed out'
    prints: "4"
causes:
  - names: { from: "" }
    step: 24
    pod: <api>
    hints:
      - In which namespace does a rule's `podSelector` look for Pods?
    explanation: >-
      A `podSelector` on its own only matches Pods in the policy's namespace, and `<client>` is in `default`. The rule
      needs a `namespaceSelector` in the same list item. As a second item, it would let in the whole namespace.
    find:
      - {
          run: kubectl describe networkpolicy allow-<client> -n <ns>,
          shows: "From:\n      PodSelector: app=<client>",
        }
    fix:
      - >-
        kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
        '[{"op":"add","path":"/spec/ingress/0/from/0/namespaceSelector","value":{"matchLabels":{"kubernetes.io/metadata.name":"default"}}}]'
    wrongFix:
      - >-
        kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
        '[{"op":"add","path":"/spec/ingress/0/from/-","value":{"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"default"}}}}]'
    cheats:
      - - >-
          kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
          '[{"op":"replace","path":"/spec/ingress/0/from/0","value":{"namespaceSelector":{},"podSelector":{"matchExpressions":[{"key":"app","operator":"NotIn","values":["stranger"]}]}}}]'
      - - >-
          kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
          '[{"op":"replace","path":"/spec/ingress/0/from/0","value":{"namespaceSelector":{},"podSelector":{"matchExpressions":[{"key":"app","operator":"Exists"},{"key":"app","operator":"NotIn","values":["stranger"]}]}}}]'
  - names: { port: 8080 }
    step: 24
    pod: <api>
    hints:
      - Which port does the request have when it reaches the Pod?
    explanation: >-
      The policy allowed port 8080, the Service's port. But kube-proxy's rules change the destination to the Pod's port,
      80, and most network plugins apply policies after that. A NetworkPolicy has to name the Pod's port.
    find:
      - { run: kubectl describe networkpolicy allow-<client> -n <ns>, shows: 8080/TCP }
      - { run: kubectl get endpointslices -n <ns>, shows: " 80 " }
    fix:
      - >-
        kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
        '[{"op":"replace","path":"/spec/ingress/0/ports/0/port","value":80}]'
    wrongFix: [kubectl delete networkpolicies --all -n <ns>]
  - names: { allowed: [<client>-app, <client>-v1] }
    step: 24
    pod: <api>
    hints:
      - Compare the labels in the policy with those on `<client>`.
    explanation: >-
      The policy let in Pods with `app=<allowed>`, and `<client>` has `app=<client>`. Once a policy selects a Pod,
      incoming traffic that matches no rule is dropped, and Kubernetes records no event for it.
    find:
      - { run: kubectl describe networkpolicy allow-<client> -n <ns>, shows: app=<allowed> }
      - { run: kubectl get pod <client> --show-labels, shows: app=<client> }
    fix:
      - >-
        kubectl patch networkpolicy allow-<client> -n <ns> --type=json -p
        '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector/matchLabels/app","value":"<client>"}]'
    wrongFix: [kubectl delete networkpolicy deny-all -n <ns>]
