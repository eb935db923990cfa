import { Cluster, display } from '#engine';
import { DefaultIngressClass } from '../../../packages/simulator/src/apiserver/admission/on-demand/default-ingress-class.ts';

const cluster = new Cluster({
  admission: { plugins: [DefaultIngressClass] },
});
const isDefault = 'ingressclass.kubernetes.io/is-default-class';
await cluster.create({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'IngressClass',
  metadata: {
    name: 'public',
    annotations: { [isDefault]: 'true' },
  },
  spec: { controller: 'example.com/ingress' },
});
await cluster.kubectl('create ingress web --rule /=web:80');
display(await cluster.kubectl('get ingress'));
