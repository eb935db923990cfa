/** Checks the arguments of a Cluster's methods. An error names the wrong argument, and shows an example. */
import type { ApiRequest } from '../api/client/client.ts';
import {
  anything,
  boolean,
  duration,
  listOf,
  number,
  object,
  objectWith,
  optional,
  options,
  recordOf,
  type Shape,
  string,
} from '../api/validation/shapes.ts';
import type { CommandOptions } from '../kubectl/terminal/terminal.ts';
import type { NodeChange } from '../scheduler/what-if.ts';
import type { RequestFilter } from './request-log.ts';

type MethodSignature = readonly [example: string, shapes: Readonly<Record<string, Shape>>];

const podSignature: MethodSignature = ["'nginx'", { pod: string }];
const containerSignature: MethodSignature = ["'nginx'", { pod: string, container: optional(string) }];
const componentSignature: MethodSignature = ["'kube-scheduler'", { component: string }];
const memberSignature: MethodSignature = ["'etcd-2'", { member: string }];

const commandOptions = options<CommandOptions>({
  stdin: string,
  files: object,
  env: object,
  interruptAfter: duration,
  terminal: object,
});
const nodeChange = options<NodeChange>(
  { node: string, labels: object, taints: listOf(anything), allocatable: object, unschedulable: boolean },
  'node',
);
const request = objectWith({
  method: string,
  path: string,
  query: optional(object),
  headers: optional(object),
} satisfies Partial<Record<keyof ApiRequest, Shape>>);
const requestFilter = options<RequestFilter>({
  client: string,
  user: string,
  method: string,
  path: string,
  verb: string,
  resource: string,
  name: string,
  status: number,
  since: number,
});
const group = listOf(string);

const methods = {
  kubectl: ["'get pods'", { command: string, options: optional(commandOptions) }],
  run: [
    "'web', { image: 'nginx' }",
    { name: string, container: objectWith({ image: string }), spec: object, flags: string },
  ],
  endSetup: [
    "{ env: { KUBECONFIG: 'work.yaml' } }",
    { shell: options({ files: recordOf(string), env: recordOf(string) }) },
  ],
  request: ["{ method: 'GET', path: '/api/v1/pods' }", { request, client: object }],
  requests: ["{ client: 'kubectl' }", { filter: requestFilter }],
  watch: ["'/api/v1/pods'", { path: string, query: object }],
  until: ["{ pod: 'nginx', phase: 'Running' }", { state: object, options: options({ deadline: duration }) }],
  create: [
    "{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }",
    { object: objectWith({ apiVersion: string, kind: string, metadata: object }) },
  ],
  sleep: ["'2s'", { span: duration }],
  scores: podSignature,
  whatIf: ["'nginx', { node: 'node-1', unschedulable: true }", { pod: string, change: nodeChange }],
  admission: podSignature,
  applyPolicies: ["'policy.yaml'", { file: string }],
  sendEach: [
    "'objects.yaml'",
    {
      file: string,
      options: optional(
        options({ request: string, user: string, groups: group, extra: recordOf(group), findGaps: boolean }),
      ),
    },
  ],
  pod: ["'nginx'", { name: string }],
  node: ["'node-1'", { name: string }],
  stored: ["'/registry/pods/default/nginx'", { key: string, options: options({ revision: number }) }],
  versions: podSignature,
  systemCalls: containerSignature,
  certificate: ["'apiserver.crt'", { text: string }],
  wire: ['', { connection: optional(number) }],
  pulls: ["'nginx'", { image: string }],
  containerSpec: containerSignature,
  ssh: ["'node-1', 'ip route'", { node: string, command: string }],
  layers: containerSignature,
  checkNetwork: podSignature,
  setFaults: ["[{ node: 'node-1' }]", { faults: listOf(object) }],
  stop: componentSignature,
  start: componentSignature,
  'etcd.crash': ["'etcd-2'", { member: string, options: optional(options({ tornWrite: boolean })) }],
  'etcd.restart': memberSignature,
  'etcd.partition': [
    "['etcd-1'], ['etcd-2', 'etcd-3']",
    { 'the first group': optional(group), 'the second group': optional(group) },
  ],
  'etcd.cut': [
    "'etcd-1', 'etcd-2'",
    { from: string, to: string, options: optional(options({ oneWay: boolean })) },
  ],
  'etcd.heal': ['', { one: optional(string), other: optional(string) }],
  'etcd.slowDisk': ["'etcd-2', '500ms'", { member: string, latency: optional(duration) }],
  'etcd.flakyNetwork': [
    '{ drop: 0.2 }',
    { faults: options({ drop: number, duplicate: number, delay: duration, jitter: duration }) },
  ],
  'etcd.status': ['', {}],
  'etcd.get': [
    "'color'",
    { key: string, options: optional(options({ member: string, serializable: boolean })) },
  ],
  'etcd.put': [
    "'color', 'blue'",
    { key: string, value: string, options: optional(options({ member: string })) },
  ],
  'etcd.compact': ['', {}],
  'etcd.moveLeader': memberSignature,
  'etcd.addMember': ["'etcd-4'", { member: string }],
  'etcd.promoteMember': ["'etcd-4'", { member: string }],
  'etcd.removeMember': memberSignature,
} satisfies Record<string, MethodSignature>;

/** Throws a TypeError if an argument has the wrong type, or an option is misspelled. */
export function checkArguments(method: keyof typeof methods, ...values: readonly unknown[]): void {
  const [example, shapes]: MethodSignature = methods[method];
  try {
    for (const [index, [name, check]] of Object.entries(shapes).entries()) check(values[index], name);
  } catch (error) {
    const { message } = error as TypeError;
    throw new TypeError(`cluster.${method}: ${message} For example: cluster.${method}(${example}).`);
  }
}
