import { Cluster, display } from '#engine';

const manifest = `
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: { name: shop }`;
const files = { 'shop.yaml': manifest };

const cluster = new Cluster();
const command = 'apply -f shop.yaml';
display((await cluster.kubectl(command, { files })).stderr);
