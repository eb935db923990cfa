/** Tests Pod validation. The expected errors are from recordings/api/pod-create-invalid.json and writes.json. */
import { expect, test } from 'vitest';
import type { Pod } from '../../src/api/generated/core-v1.ts';
import { draftOf } from '../../src/apiserver/decoding/shape.ts';
import { defaultPod } from '../../src/apiserver/defaults/pod.ts';
import { pods } from '../../src/apiserver/resources/pods/pods.ts';
import { validatePod } from '../../src/apiserver/validation/pods/pod.ts';
import { validatePodUpdate } from '../../src/apiserver/validation/pods/pod-update.ts';

function podOf(spec: object, metadata: object = {}): Pod {
  const input = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'nginx', ...metadata },
    spec: { containers: [{ name: 'nginx', image: 'nginx' }], ...spec },
  };
  const pod = draftOf(input, pods) as Pod;
  defaultPod(pod);
  return pod;
}

const errorsOf = (pod: Pod): string[] => validatePod(pod).map(({ field, message }) => `${field}: ${message}`);

const subdomain =
  "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')";
const label =
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')";
const word =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')";
const value =
  "a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')";

test('a valid Pod has no errors', () => {
  expect(errorsOf(podOf({}))).toEqual([]);
});

test.each<[string, object, string[]]>([
  ['an uppercase name', { name: 'Nginx' }, [`metadata.name: Invalid value: "Nginx": ${subdomain}`]],
  ['no name', { name: '' }, ['metadata.name: Required value: name or generateName is required']],
  ['a label key', { labels: { '-a': '' } }, [`metadata.labels: Invalid value: "-a": name part ${word}`]],
  [
    'a label key with two slashes',
    { labels: { 'a/b/c': '' } },
    [
      `metadata.labels: Invalid value: "a/b/c": a valid label key ${word} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ],
  ],
  ['a label value', { labels: { a: 'b c' } }, [`metadata.labels: Invalid value: "b c": ${value}`]],
  [
    'an annotation key',
    { annotations: { 'ex_ample.com/a': '' } },
    [`metadata.annotations: Invalid value: "ex_ample.com/a": prefix part ${subdomain}`],
  ],
  [
    'oversized annotations',
    { annotations: { a: 'é'.repeat(140_000) } },
    ['metadata.annotations: Too long: may not be more than 262144 bytes'],
  ],
  [
    'a finalizer',
    { finalizers: ['hold'] },
    [
      'metadata.finalizers[0]: Invalid value: "hold": name is neither a standard finalizer name nor is it fully qualified',
    ],
  ],
])('invalid metadata is reported: %s', (_case, metadata, expected) => {
  expect(errorsOf(podOf({}, metadata))).toEqual(expected);
});

const c = 'spec.containers[0]';
test.each<[string, object, string[]]>([
  ['no image', { image: '' }, [`${c}.image: Required value`]],
  [
    'an image with a space',
    { image: ' nginx' },
    [`${c}.image: Invalid value: " nginx": must not have leading or trailing whitespace`],
  ],
  ['no name', { name: '' }, [`${c}.name: Required value`]],
  ['a name with a dot', { name: 'a.b' }, [`${c}.name: Invalid value: "a.b": must not contain dots`]],
  ['a name with _', { name: 'a_b' }, [`${c}.name: Invalid value: "a_b": ${label}`]],
  [
    'a pull policy',
    { imagePullPolicy: 'always' },
    [
      `${c}.imagePullPolicy: Unsupported value: "always": supported values: "Always", "IfNotPresent", "Never"`,
    ],
  ],
  [
    'a port',
    { ports: [{ containerPort: 70000 }] },
    [`${c}.ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive`],
  ],
  [
    'a port name',
    { ports: [{ containerPort: 1, name: 'HTTP' }] },
    [
      `${c}.ports[0].name: Invalid value: "HTTP": must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)`,
      `${c}.ports[0].name: Invalid value: "HTTP": must contain at least one letter (a-z)`,
    ],
  ],
  [
    'a duplicate hostPort',
    {
      ports: [
        { containerPort: 1, hostPort: 8080 },
        { containerPort: 2, hostPort: 8080 },
      ],
    },
    [`${c}.ports[1].hostPort: Duplicate value: "TCP//8080"`],
  ],
  [
    'an environment variable with = in its name',
    { env: [{ name: 'a=b' }] },
    [
      `${c}.env[0].name: Invalid value: "a=b": a valid environment variable name must consist only of printable ASCII characters other than '='`,
    ],
  ],
  [
    'a request above its limit',
    { resources: { requests: { cpu: '2' }, limits: { cpu: '1' } } },
    [`${c}.resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1`],
  ],
  [
    'an unknown resource',
    { resources: { requests: { disk: '1' } } },
    [
      `${c}.resources.requests[disk]: Invalid value: "disk": must be a standard resource type or fully qualified`,
      `${c}.resources.requests[disk]: Invalid value: "disk": must be a standard resource for containers`,
    ],
  ],
  [
    'a device without a limit',
    { resources: { requests: { 'example.com/gpu': '1' } } },
    [`${c}.resources.limits: Required value: Limit must be set for non overcommitable resources`],
  ],
  [
    'half a device',
    { resources: { limits: { 'nvidia.com/gpu': '0.5' } } },
    [
      `${c}.resources.limits[nvidia.com/gpu]: Invalid value: "500m": must be an integer`,
      `${c}.resources.requests[nvidia.com/gpu]: Invalid value: "500m": must be an integer`,
    ],
  ],
  [
    'a mount of a missing volume',
    { volumeMounts: [{ name: 'data', mountPath: '/d' }] },
    [`${c}.volumeMounts[0].name: Not found: "data"`],
  ],
  [
    'a probe without a handler',
    { livenessProbe: {} },
    [`${c}.livenessProbe: Required value: must specify a handler type`],
  ],
  [
    'a probe with two handlers',
    { livenessProbe: { httpGet: { port: 1 }, tcpSocket: { port: 1 } } },
    [`${c}.livenessProbe.tcpSocket: Forbidden: may not specify more than 1 handler type`],
  ],
])('an invalid container is reported: %s', (_case, fields, expected) => {
  expect(errorsOf(podOf({ containers: [{ name: 'nginx', image: 'nginx', ...fields }] }))).toEqual(expected);
});

test.each<[string, object, string[]]>([
  ['no containers', { containers: [] }, ['spec.containers: Required value']],
  [
    'a duplicate container name',
    {
      containers: [
        { name: 'a', image: 'i' },
        { name: 'a', image: 'i' },
      ],
    },
    ['spec.containers[1].name: Duplicate value: "a"'],
  ],
  [
    'restartPolicy',
    { restartPolicy: 'always' },
    ['spec.restartPolicy: Unsupported value: "always": supported values: "Always", "OnFailure", "Never"'],
  ],
  [
    'dnsPolicy',
    { dnsPolicy: 'Cluster' },
    [
      'spec.dnsPolicy: Unsupported value: "Cluster": supported values: "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"',
    ],
  ],
  ['nodeName', { nodeName: 'Node_1' }, [`spec.nodeName: Invalid value: "Node_1": ${subdomain}`]],
  ['nodeSelector', { nodeSelector: { a: 'd e' } }, [`spec.nodeSelector: Invalid value: "d e": ${value}`]],
  [
    'activeDeadlineSeconds',
    { activeDeadlineSeconds: 0 },
    ['spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and 2147483647, inclusive'],
  ],
  [
    'an Exists toleration with a value',
    { tolerations: [{ key: 'a', operator: 'Exists', value: 'x' }] },
    ['spec.tolerations[0].operator: Invalid value: "x": value must be empty when `operator` is \'Exists\''],
  ],
  [
    'an unknown toleration effect',
    { tolerations: [{ key: 'a', operator: 'Exists', effect: 'Evict' }] },
    [
      'spec.tolerations[0].effect: Unsupported value: "Evict": supported values: "NoSchedule", "PreferNoSchedule", "NoExecute"',
    ],
  ],
  [
    'a duplicate volume name',
    { volumes: [{ name: 'v' }, { name: 'v' }] },
    ['spec.volumes[1].name: Duplicate value: "v"'],
  ],
  [
    'two sources of a volume',
    { volumes: [{ name: 'v', emptyDir: {}, hostPath: { path: '/x' } }] },
    ['spec.volumes[0].hostPath: Forbidden: may not specify more than 1 volume type'],
  ],
  [
    'nodeName with schedulingGates',
    { nodeName: 'n', schedulingGates: [{ name: 'a' }] },
    ['spec.nodeName: Forbidden: cannot be set until all schedulingGates have been cleared'],
  ],
])('an invalid spec is reported: %s', (_case, spec, expected) => {
  expect(errorsOf(podOf(spec))).toEqual(expected);
});

test('errors are in Kubernetes’ order, with metadata first and whitespace in images last', () => {
  const pod = podOf(
    {
      volumes: [{ name: '' }],
      containers: [{ name: 'nginx', image: ' nginx', ports: [{ containerPort: 0 }] }],
      initContainers: [{ name: 'i' }],
      restartPolicy: 'x',
      activeDeadlineSeconds: 0,
    },
    { name: 'N' },
  );
  expect(validatePod(pod).map(({ field }) => field)).toEqual([
    'metadata.name',
    'spec.volumes[0].name',
    'spec.containers[0].ports[0].containerPort',
    'spec.initContainers[0].image',
    'spec.restartPolicy',
    'spec.activeDeadlineSeconds',
    'spec.containers[0].image',
  ]);
});

const immutable =
  'spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)';
test.each<[string, (pod: Pod) => void, string[]]>([
  ['the image', (pod) => Object.assign(pod.spec.containers[0] ?? {}, { image: 'nginx:2' }), []],
  ['labels', (pod) => Object.assign(pod.metadata, { labels: { a: 'b' } }), []],
  ['one more toleration', (pod) => pod.spec.tolerations?.push({ key: 'b', operator: 'Exists' }), []],
  ['the node', (pod) => Object.assign(pod.spec, { nodeName: 'n' }), [immutable]],
  ['the command', (pod) => Object.assign(pod.spec.containers[0] ?? {}, { command: ['x'] }), [immutable]],
  [
    'the containers',
    (pod) =>
      pod.spec.containers.push(
        ...structuredClone(pod.spec.containers).map((each) => ({ ...each, name: 'b' })),
      ),
    ['spec.containers: Forbidden: pod updates may not add or remove containers'],
  ],
  [
    'a later deadline',
    (pod) => Object.assign(pod.spec, { activeDeadlineSeconds: 90 }),
    ['spec.activeDeadlineSeconds: Invalid value: 90: must be less than or equal to previous value'],
  ],
])('an update may only change mutable fields: %s', (_case, change, expected) => {
  const old = podOf({ activeDeadlineSeconds: 60, tolerations: [{ key: 'a', operator: 'Exists' }] });
  const pod = structuredClone(old);
  change(pod);
  // Compare only the first line. The rest is a diff, which unified-diff.test.ts covers.
  const lines = validatePodUpdate(pod, old).map(
    ({ field, message = '' }) => `${field}: ${message.split('\n')[0]}`,
  );
  expect(lines).toEqual(expected);
});

/** These messages come from Kubernetes' source code, because no recording has them. */
test.each<[string, object, string[]]>([
  [
    'a fieldPath that volumes don’t support',
    { fieldRef: { fieldPath: 'spec.nodeName' } },
    [
      'fieldRef.fieldPath: Unsupported value: "spec.nodeName": supported values: "metadata.annotations", "metadata.labels", "metadata.name", "metadata.namespace", "metadata.uid"',
    ],
  ],
  [
    'an unknown field',
    { fieldRef: { fieldPath: 'spec.foo' } },
    [
      'fieldRef.fieldPath: Invalid value: "spec.foo": error converting fieldPath: field label not supported: spec.foo',
    ],
  ],
  [
    'a subscript on a plain field',
    { fieldRef: { fieldPath: "metadata.name['a']" } },
    [
      `fieldRef.fieldPath: Invalid value: "metadata.name['a']": error converting fieldPath: field label does not support subscript: metadata.name['a']`,
    ],
  ],
  ['a label', { fieldRef: { fieldPath: "metadata.labels['example.com/a']" } }, []],
  [
    'an invalid label key',
    { fieldRef: { fieldPath: "metadata.labels['-']" } },
    [`fieldRef: Invalid value: "-": name part ${word}`],
  ],
  [
    'no container',
    { resourceFieldRef: { resource: 'limits.cpu' } },
    ['resourceFieldRef.containerName: Required value'],
  ],
  [
    'an unknown resource',
    { resourceFieldRef: { containerName: 'nginx', resource: 'limits.foo' } },
    [
      'resourceFieldRef.resource: Unsupported value: "limits.foo": supported values: "limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu", "requests.ephemeral-storage", "requests.memory"',
    ],
  ],
  [
    'a divisor',
    { resourceFieldRef: { containerName: 'nginx', resource: 'limits.cpu', divisor: '2' } },
    [
      'resourceFieldRef.divisor: Invalid value: "limits.cpu": only divisor\'s values 1m and 1 are supported with the cpu resource',
    ],
  ],
])('an item of a downwardAPI volume is validated: %s', (_case, file, errors) => {
  const volumes = [{ name: 'v', downwardAPI: { items: [{ path: 'p', ...file }] } }];
  expect(errorsOf(podOf({ volumes }))).toEqual(errors.map((error) => `spec.volumes[0].downwardAPI.${error}`));
});
