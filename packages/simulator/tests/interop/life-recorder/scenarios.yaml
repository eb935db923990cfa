# What `npm run record:life` does. tests/golden/recordings/life/README.md explains the actions.
shared:
  - &nginx { name: nginx, image: nginx }
  - &probe { httpGet: { path: /, port: 80 }, periodSeconds: 1 }
  - &preStop { preStop: { sleep: { seconds: 5 } } }
  - &labels { labels: { app: web } }
  - &deployment { apiVersion: apps/v1, kind: Deployment, metadata: { name: web } }
  - &two { replicas: 2, selector: { matchLabels: { app: web } } }
  - &pod { apiVersion: v1, kind: Pod, metadata: { name: web, labels: { app: web } } }
  - &expose { kubectl: expose deployment web --port 80 }
  - &rolledOut { kubectl: rollout status deployment/web --timeout 120s }
  - &ready { kubectl: wait pod/web --for condition=Ready --timeout 120s }
  - &getPods { kubectl: get pods }
  - &getSlices { kubectl: get endpointslices }
  - &rollout
    - request: start
    - sleep: 2
    - kubectl: rollout restart deployment/web
    - *rolledOut
    - sleep: 9
    - request: stop
    - sleep: 3
  - &delete
    - kubectl: delete pod web
    - sleep: 1
  - &tolerant
    create:
      <<: *deployment
      spec:
        replicas: 1
        selector: { matchLabels: { app: web } }
        template:
          metadata: *labels
          spec:
            containers: [*nginx]
            tolerations:
              - {
                  key: node.kubernetes.io/unreachable,
                  operator: Exists,
                  effect: NoExecute,
                  tolerationSeconds: 20,
                }

scenarios:
  - name: rollout-plain
    given:
      - create:
          {
            <<: *deployment,
            spec: { <<: *two, template: { metadata: *labels, spec: { containers: [*nginx] } } },
          }
      - *expose
      - *rolledOut
      - sleep: 3
    actions: *rollout

  - name: rollout-probe
    given:
      - create:
          <<: *deployment
          spec:
            <<: *two
            template: { metadata: *labels, spec: { containers: [{ <<: *nginx, readinessProbe: *probe }] } }
      - *expose
      - *rolledOut
      - sleep: 3
    actions: *rollout

  - name: rollout-prestop
    given:
      - create:
          <<: *deployment
          spec:
            <<: *two
            template:
              metadata: *labels
              spec: { containers: [{ <<: *nginx, readinessProbe: *probe, lifecycle: *preStop }] }
      - *expose
      - *rolledOut
      - sleep: 3
    actions: *rollout

  - name: first-request
    given:
      - create: { <<: *pod, spec: { containers: [*nginx] } }
      - *ready
    actions:
      - kubectl: expose pod web --port 80
      - sleep: 3
      - *getSlices
      - request: once

  - name: first-request-no-endpoints
    given:
      - create: { <<: *pod, spec: { containers: [*nginx] } }
      - *ready
    actions:
      - kubectl: expose pod web --port 80 --selector app=wbe
      - sleep: 3
      - *getSlices
      - request: once
      - kubectl: set selector service web app=web
      - sleep: 3
      - *getSlices
      - request: once

  - name: deleting-nginx
    given:
      - create: { <<: *pod, spec: { containers: [*nginx] } }
      - *ready
    actions: *delete

  - name: deleting-ignores-term
    given:
      - create:
          { <<: *pod, spec: { containers: [{ name: sleep, image: busybox, command: [sleep, "3600"] }] } }
      - *ready
    actions: *delete

  - name: deleting-prestop
    given:
      - create: { <<: *pod, spec: { containers: [{ <<: *nginx, lifecycle: *preStop }] } }
      - *ready
    actions: *delete

  - name: deleting-finalizer
    given:
      - create:
          {
            <<: *pod,
            metadata: { name: web, finalizers: [example.com/keep] },
            spec: { containers: [*nginx] },
          }
      - *ready
    actions:
      - kubectl: delete pod web --wait=false
      - sleep: 8
      - *getPods
      - kubectl: >-
          patch pod web --type json -p '[{"op": "remove", "path": "/metadata/finalizers"}]'
      - sleep: 1
      - *getPods

  - name: coming-back
    given:
      - kubectl: create deployment web --image nginx
      - *rolledOut
    actions:
      - kubectl: delete pod $POD
      - *rolledOut
      - sleep: 2
      - *getPods

  - name: node-dies
    given:
      - *tolerant
      - *expose
      - *rolledOut
      - sleep: 3
    actions:
      - kubelet: stop
      - sleep: 20
      - *getPods
      - request: once
      - kubectl: wait pod/$POD --for condition=Ready=false --timeout 120s
      - sleep: 5
      - kubectl: get nodes
      - *getPods
      - request: once
      - sleep: 30
      - *getPods
      - kubelet: start
      - *rolledOut
      - sleep: 8
      - *getPods
      - request: once
