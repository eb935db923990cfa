/** The commands that several chapters type, and the node that they talk about. */

export const NGINX = 'kubectl run nginx --image nginx';
export const REDIS = 'kubectl run redis --image redis --labels team=data';
export const BLOG = 'kubectl run blog --image nginx';
export const SHOP = 'kubectl run shop --image nginx';
export const TAGGED = 'kubectl run site --image nginx:latest';
export const TYPO = 'kubectl run typo --image ngnix';
export const GET = 'kubectl get pods';
export const CURL = 'curl nginx';

export const SSD_NODE = 'node-2';
