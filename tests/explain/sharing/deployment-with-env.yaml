apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    deployment.kubernetes.io/revision: "1"
    kubectl.kubernetes.io/last-applied-configuration: |
      {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"annotations":{},"name":"mail","namespace":"shop"},"spec":{"replicas":2,"selector":{"matchLabels":{"app":"mail"}},"template":{"metadata":{"annotations":{"x":"CANARY_ANN"},"labels":{"app":"mail","app.kubernetes.io/name":"mail"}},"spec":{"containers":[{"args":["--pw=CANARY_ARG"],"env":[{"name":"DB_PASSWORD","value":"CANARY_ENV"}],"image":"registry.example/canary_img/mail:1","name":"mail","resources":{"limits":{"memory":"256Mi"},"requests":{"cpu":"100m","memory":"256Mi"}}}]}}}}
  creationTimestamp: "2026-12-29T04:03:13Z"
  generation: 1
  name: mail
  namespace: shop
  resourceVersion: "1017"
  uid: b814b79a-0f77-4ec2-8371-4ef73f05676e
spec:
  progressDeadlineSeconds: 600
  replicas: 2
  revisionHistoryLimit: 10
  selector:
    matchLabels:
      app: mail
  strategy:
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
    type: RollingUpdate
  template:
    metadata:
      annotations:
        x: CANARY_ANN
      labels:
        app: mail
        app.kubernetes.io/name: mail
    spec:
      containers:
        - args:
            - --pw=CANARY_ARG
          env:
            - name: DB_PASSWORD
              value: CANARY_ENV
          image: registry.example/canary_img/mail:1
          imagePullPolicy: IfNotPresent
          name: mail
          resources:
            limits:
              memory: 256Mi
            requests:
              cpu: 100m
              memory: 256Mi
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
      dnsPolicy: ClusterFirst
      restartPolicy: Always
      schedulerName: default-scheduler
      securityContext: {}
      terminationGracePeriodSeconds: 30
status:
  conditions:
    - lastTransitionTime: "2026-12-29T04:03:15Z"
      lastUpdateTime: "2026-12-29T04:03:15Z"
      message: Deployment does not have minimum availability.
      reason: MinimumReplicasUnavailable
      status: "False"
      type: Available
    - lastTransitionTime: "2026-12-29T04:03:14Z"
      lastUpdateTime: "2026-12-29T04:03:16Z"
      message: ReplicaSet "mail-66cf49fd44" is progressing.
      reason: ReplicaSetUpdated
      status: "True"
      type: Progressing
  observedGeneration: 1
  replicas: 2
  unavailableReplicas: 2
  updatedReplicas: 2
