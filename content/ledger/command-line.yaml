simulator:
  - kubectl/command-line/flags.ts
  - kubectl/run.ts
  - kubectl/resource/overrides.ts
upstream:
  - { source: staging/src/k8s.io/kubectl/pkg/cmd/run/run.go }
  - { source: staging/src/k8s.io/kubectl/pkg/generate/versioned/run.go }
  - { source: staging/src/k8s.io/kubectl/pkg/cmd/util/override_options.go }
claims:
  port:
    - { cell: steps/command-line.ts, whatIf: Add --port 80, holds: 'containerPort: 80' }
    - { source: staging/src/k8s.io/api/core/v1/types.go, function: Container.Ports }
  document:
    - { recording: kubectl/run.json, at: run-headline-warm, holds: '"kind":"Pod","apiVersion":"v1"' }
    - { source: staging/src/k8s.io/kubectl/pkg/generate/versioned/run.go, function: BasicPod.Generate }
  dry-run:
    - { recording: kubectl/run-dryrun.json, at: dry-client-exists, holds: '"requests":[]' }
  dry-run-server:
    - { cell: client/two-rehearsals.ts, holds: serviceAccountName }
  name-three-times:
    - {
        recording: kubectl/run.json,
        at: run-headline-warm,
        holds: '"metadata":{"name":"nginx","labels":{"run":"nginx"}},"spec":{"containers":[{"name":"nginx"',
      }
  two-values:
    - { ledger: c01 }
  after-the-dashes:
    - { cell: evidence/two-dashes.ts, holds: '"args":["ls","-l","a=b"]' }
  exists-already:
    - { recording: kubectl/run-dryrun.json, at: dry-client-exists, holds: "pod/nginx created (dry run)" }
    - { cell: client/two-rehearsals.ts, holds: already exists }
  who-notices:
    - {
        recording: kubectl/run.json,
        at: run-image-uppercase,
        holds: ["invalid reference format", '"requests":[]'],
      }
    - { recording: kubectl/run.json, at: run-port-name, holds: ["invalid syntax", '"requests":[]'] }
    - { recording: kubectl/run.json, at: run-port-zero, holds: [containerPort, '422'] }
    - { recording: kubectl/run-names.json, at: name-upper, holds: ["Nginx", "422"] }
  overrides:
    - { recording: kubectl/run-overrides.json, at: ov-merge-list, holds: "image: busybox" }
    - { recording: kubectl/run-overrides.json, at: ov-unknown-field, holds: '"requests":[]' }
    - { source: staging/src/k8s.io/kubectl/pkg/cmd/util/override_options.go, function: Overrider.Apply }
  image-line:
    - { cell: steps/command-line.ts, holds: 'image: nginx' }
    - { claim: created/typing-error }
waived:
  said again:
    - You type kubectl run nginx
