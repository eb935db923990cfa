/**
 * The rehearsal page's example manifests. Each is valid and starts fine, but has a flaw that a later event
 * reveals.
 */
const service = (name: string): string => `---
apiVersion: v1
kind: Service
metadata:
  name: ${name}
spec:
  selector: { app: ${name} }
  ports: [{ port: 80, targetPort: 8080 }]
`;

const deployment = (name: string, replicas: number, podSpec: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
spec:
  replicas: ${replicas}
  selector:
    matchLabels: { app: ${name} }
  template:
    metadata:
      labels: { app: ${name} }
    spec:
${podSpec}`;

const container = (name: string, delay: number): string => `      containers:
      - name: ${name}
        image: registry.example.com/${name}:v1
        readinessProbe:
          httpGet: { path: /ready, port: 8080 }
          initialDelaySeconds: ${delay}
`;

const sleep = `        lifecycle:
          preStop:
            sleep: { seconds: 5 }
`;

const budget = (name: string, limit: string, app: string): string => `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ${name}
spec:
  ${limit}
  selector:
    matchLabels: { app: ${app} }
`;

const onePerNode = `      affinity:
        podAntiAffinity: # Never two on one node.
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: { app: checkout }
`;

const quota = `apiVersion: v1
kind: ResourceQuota
metadata:
  name: team
spec:
  hard:
    pods: "12"
---
`;

export const rehearsalExamples: readonly { readonly title: string; readonly manifest: string }[] = [
  {
    title: 'Too careful',
    manifest:
      deployment('checkout', 3, onePerNode + container('checkout', 2)) +
      service('checkout') +
      budget('checkout', 'minAvailable: 3', 'checkout'),
  },
  {
    title: 'A typo in a budget',
    manifest:
      deployment('billing', 2, container('billing', 45) + sleep) +
      service('billing') +
      budget('billing', 'maxUnavailable: 1', 'biling'),
  },
  {
    title: 'A full quota',
    manifest:
      quota +
      deployment('search', 12, container('search', 2) + sleep).replace(
        '  selector:',
        '  strategy:\n    rollingUpdate:\n      maxUnavailable: 0\n  selector:',
      ) +
      service('search') +
      budget('search', 'maxUnavailable: 25%', 'search'),
  },
];
