/**
 * The examples on the story's first screen. The build runs each with every combination of the webhook and
 * plugin switches.
 */
import type { StoryInput } from '../../../explain/story/input.ts';

export interface StoryExample {
  readonly id: string;
  readonly label: string;
  readonly input: StoryInput;
  /** The label of the button that goes back to the plain Pod. Only examples that get stuck have one. */
  readonly fixLabel?: string;
}

const greedy = `apiVersion: v1
kind: Pod
metadata:
  name: nginx
spec:
  containers:
  - name: nginx
    image: nginx
    resources:
      requests:
        cpu: 64
`;

const served = `apiVersion: v1
kind: Pod
metadata:
  name: nginx
  labels:
    app: web
spec:
  containers:
  - name: nginx
    image: nginx
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
  - port: 80
`;

export const plainPod: StoryExample = {
  id: 'pod',
  label: 'A plain Pod',
  input: { command: 'kubectl run nginx --image nginx' },
};

export const deployment: StoryExample = {
  id: 'deployment',
  label: 'A Deployment of 3',
  input: { command: 'kubectl create deployment nginx --image nginx --replicas 3' },
};

export const examples: readonly StoryExample[] = [
  plainPod,
  deployment,
  { id: 'service', label: 'A Service', input: { command: '', manifest: served } },
  {
    id: 'typo',
    label: 'A typo in the tag',
    input: { command: 'kubectl run nginx --image nginx:latets' },
    fixLabel: 'Run it without the typo',
  },
  {
    id: 'cpus',
    label: '64 CPUs',
    input: { command: '', manifest: greedy },
    fixLabel: 'Run it without the request',
  },
];

export const exampleOf = ({ command, manifest, follow }: StoryInput): StoryExample | undefined =>
  examples.find(({ input }) =>
    manifest === undefined
      ? input.command === command && !input.manifest
      : input.manifest === manifest && !follow,
  );

export const switchNames = ['webhook', 'plugin'] as const;

export type SwitchName = (typeof switchNames)[number];

/**
 * Returns the name of the prebuilt story for an example and the switches that are on, such as `pod-webhook`.
 */
export const prebuiltStoryName = ({ id }: StoryExample, on: readonly SwitchName[]): string =>
  [id, ...on].join('-');
