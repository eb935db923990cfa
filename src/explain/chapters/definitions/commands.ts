/** The commands that several chapters type. */

export const runPod = (name: string, image: string, team?: string): string =>
  `kubectl run ${name} --image ${image}${team ? ` --labels team=${team}` : ''}`;

export const NGINX = runPod('nginx', 'nginx');
export const REDIS = runPod('redis', 'redis', 'data');
export const BLOG = runPod('blog', 'nginx');
export const SHOP = runPod('shop', 'nginx');
export const CACHE = runPod('cache', 'redis', 'web');
export const DB = runPod('db', 'nginx', 'data');
export const TYPO = runPod('typo', 'ngnix');
export const GET = 'kubectl get pods';
export const CURL = 'curl nginx';

/** Has node-2 swap its disk with another node. node-1's has no label. */
export const moveSsdTo = (node: 'node-1' | 'node-3'): string[] => [
  `kubectl label node node-2 ${node === 'node-3' ? 'disk=hdd --overwrite' : 'disk-'}`,
  `kubectl label node ${node} disk=ssd --overwrite`,
];
