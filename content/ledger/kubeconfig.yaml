simulator:
  - kubectl/load-kubeconfig.ts
  - kubectl/clientcmd/in-cluster.ts
  - kubectl/clientcmd/client-config.ts
  - kubectl/session.ts
upstream:
  - { source: staging/src/k8s.io/client-go/tools/clientcmd/loader.go }
  - { source: staging/src/k8s.io/client-go/tools/clientcmd/client_config.go }
  - { source: staging/src/k8s.io/client-go/tools/clientcmd/merged_client_builder.go }
claims:
  default-namespace:
    - { recording: kubectl/kubeconfig.json, at: kc-env-one, holds: 'in the namespace "default"' }
  entries:
    - { cell: client/config-view.ts, holds: ['https://172.18.0.2:6443', client-certificate-data] }
  merged:
    - { recording: kubectl/kubeconfig.json, at: kc-env-merge-ab, holds: "current-context: a" }
  three-lists:
    - {
        source: staging/src/k8s.io/client-go/tools/clientcmd/api/v1/types.go,
        function: "Config, Cluster, AuthInfo and Context",
      }
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-home,
        holds: ["clusters:", "users:", "contexts:", "current-context: a", "namespace: team-a"],
      }
  current-context:
    - { recording: kubectl/kubeconfig.json, at: kc-context, holds: "--context=b" }
    - { recording: kubectl/kubeconfig.json, at: kc-cluster, holds: "--cluster=alpha" }
    - { recording: kubectl/kubeconfig.json, at: kc-user, holds: "--user=bob" }
    - { recording: kubectl/kubeconfig.json, at: kc-server, holds: "--server=http://127.0.0.1:9" }
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-namespace,
        holds: "No resources found in empty namespace.",
      }
    - { recording: kubectl/kubeconfig.json, at: kc-env-one, holds: 'in the namespace "default"' }
  first-keeps:
    - {
        source: staging/src/k8s.io/client-go/tools/clientcmd/loader.go,
        function: ClientConfigLoadingRules.Load,
      }
    - { recording: kubectl/kubeconfig.json, at: kc-env-merge-ab, holds: "current-context: a" }
    - { recording: kubectl/kubeconfig.json, at: kc-env-merge-ba, holds: "current-context: b" }
    - { cell: evidence/two-files.ts, holds: toys }
  kubeadm-names:
    - {
        source: staging/src/k8s.io/client-go/tools/clientcmd/loader.go,
        function: ClientConfigLoadingRules.Load,
      }
    - { source: cmd/kubeadm/app/apis/kubeadm/v1beta4/defaults.go, function: SetDefaults_ClusterConfiguration }
    - { source: cmd/kubeadm/app/phases/kubeconfig/kubeconfig.go, function: getKubeConfigSpecs }
  view-minify:
    - { recording: kubectl/config.json, at: cfg-view-minify, holds: server }
  picks-prod:
    - { cell: steps/kubeconfig.ts, whatIf: Run with --context prod, holds: [prod, pod/nginx created] }
  localhost:
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-none,
        holds: "The connection to the server localhost:8080 was refused",
      }
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-no-current,
        holds: "The connection to the server localhost:8080 was refused",
      }
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-dangling-cluster,
        holds: "The connection to the server localhost:8080 was refused",
      }
  exec-plugin:
    - { recording: kubectl/kubeconfig.json, at: kc-exec, holds: [ExecCredential, "Bearer abcdef"] }
    - { cell: client/log-in.ts, holds: "system:serviceaccount:default:default" }
  in-a-pod:
    - {
        recording: kubectl/kubeconfig.json,
        at: kc-incluster,
        holds: ["Using in-cluster configuration", KUBERNETES_SERVICE_HOST],
      }
    - {
        source: staging/src/k8s.io/client-go/tools/clientcmd/client_config.go,
        function: inClusterClientConfig.Possible,
      }
    - { ledger: m14 }
    - { ledger: m23 }
  no-secrets:
    - { source: staging/src/k8s.io/client-go/tools/clientcmd/api/helpers.go, function: RedactSecrets }
    - { source: staging/src/k8s.io/client-go/tools/clientcmd/api/types.go, function: "AuthInfo, AuthProviderConfig and ExecConfig" }
    - { cell: client/config-view.ts, holds: DATA+OMITTED }
  no-cluster:
    - { recording: kubectl/kubeconfig.json, at: kc-none, holds: "localhost:8080 was refused" }
waived:
  direction:
    - Before you change anything
    - To merge two files for good
    - Choose “prod first”
