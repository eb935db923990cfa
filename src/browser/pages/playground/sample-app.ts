// The Playground opens on this cluster.
import { Cluster } from '#engine';

const manifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: sample
spec:
  replicas: 3
  selector:
    matchLabels: { app: sample }
  template:
    metadata:
      labels: { app: sample }
    spec:
      containers:
      - name: nginx
        image: nginx
`;

const cluster = new Cluster({ kubeSystem: true });
await cluster.kubectl('apply -f -', { stdin: manifest });
await cluster.kubectl('rollout status deployment sample');
