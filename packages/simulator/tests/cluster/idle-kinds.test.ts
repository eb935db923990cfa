/**
 * Tests the note that the terminal prints when a reader creates an object that nothing in the simulation acts
 * on.
 */
import { expect, test } from 'vitest';
import { Cluster, type PromptAnswer } from '#engine';
import { builtInResources } from '../../src/apiserver/discovery/discovery.ts';
import { builtInKinds } from '../../src/apiserver/resources/built-in-kinds.ts';
import { findResource } from '../../src/apiserver/resources/registry.ts';
import { idleKinds } from '../../src/cluster/idle-reasons.ts';
import { controllers } from '../../src/controllers/registry.ts';

const runKubectl = async (cluster: Cluster, line: string, stdin?: string): Promise<string> => {
  const answer = await cluster.prompt(
    { kind: 'kubectl', line, ...(stdin !== undefined && { stdin }) },
    async () => 'go on',
  );
  const { stdout, stderr } = answer as PromptAnswer;
  return stdout + stderr;
};

test('only the first Ingress gets a note that nothing acts on it', async () => {
  const cluster = new Cluster();
  expect(await runKubectl(cluster, 'create ingress one --rule=/=web:80')).toBe(
    'ingress.networking.k8s.io/one created\nNothing acts on the Ingress: this cluster has no ingress controller.\n',
  );
  expect(await runKubectl(cluster, 'create ingress two --rule=/=web:80')).toBe(
    'ingress.networking.k8s.io/two created\n',
  );
  expect(await runKubectl(cluster, 'create deployment web --image=nginx')).toBe(
    'deployment.apps/web created\n',
  );
});

test('a custom resource gets a note that it needs a controller, and rejects strategic merge patches', async () => {
  const cluster = new Cluster();
  const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: crontabs.stable.example.com }
spec:
  group: stable.example.com
  scope: Namespaced
  names: { plural: crontabs, kind: CronTab }
  versions:
  - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
`;
  expect(await runKubectl(cluster, 'apply -f -', definition)).toBe(
    'customresourcedefinition.apiextensions.k8s.io/crontabs.stable.example.com created\n',
  );
  await cluster.sleep('1s');
  const one = 'apiVersion: stable.example.com/v1\nkind: CronTab\nmetadata: { name: one }\n';
  expect(await runKubectl(cluster, 'apply -f -', one)).toBe(
    'crontab.stable.example.com/one created\nNothing acts on the CronTab: that takes a program that watches these objects.\n',
  );
  expect(await runKubectl(cluster, `patch crontab one -p '{"metadata":{"finalizers":null}}'`)).toMatch(
    /^error: application\/strategic-merge-patch\+json is not supported by stable.example.com\/v1, Kind=CronTab: the body of the request was in an unknown format/,
  );
});

test('a custom resource gets no note if it’s a policy’s parameter', async () => {
  const cluster = new Cluster();
  const definition = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: replicalimits.rules.example.com }
spec:
  group: rules.example.com
  scope: Namespaced
  names: { plural: replicalimits, kind: ReplicaLimit }
  versions:
  - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }
`;
  await runKubectl(cluster, 'apply -f -', definition);
  await cluster.sleep('1s');
  const both = `
apiVersion: rules.example.com/v1
kind: ReplicaLimit
metadata: { name: few }
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: few }
spec:
  paramKind: { apiVersion: rules.example.com/v1, kind: ReplicaLimit }
  matchConstraints:
    resourceRules: [{ apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments] }]
  validations: [{ expression: 'true' }]
`;
  expect(await runKubectl(cluster, 'apply -f -', both)).toBe(
    'replicalimit.rules.example.com/few created\nvalidatingadmissionpolicy.admissionregistration.k8s.io/few created\n',
  );
});

/** The kinds that need neither a controller nor a note, and why. Keys are `Kind.group`. */
const others: Readonly<Record<string, string>> = {
  'Event.': 'for readers',
  'LimitRange.': 'the API server keeps Pods within them',
  'Node.': 'the scheduler places Pods on them',
  'Pod.': 'the scheduler and the kubelets run them',
  'PodTemplate.': 'a real cluster does nothing either',
  'Secret.': 'the kubelets read them for Pods',
  'ControllerRevision.apps': 'controllers keep their history in them',
  'Event.events.k8s.io': 'for readers',
  'Lease.coordination.k8s.io': 'whoever holds them reads them',
  'EndpointSlice.discovery.k8s.io': 'Services are reached by them',
  'IPAddress.networking.k8s.io': 'the API server makes them for Services',
  'NetworkPolicy.networking.k8s.io': "the Pods' network filters connections by them",
  'RuntimeClass.node.k8s.io': 'the API server adds what they say to Pods',
  'PriorityClass.scheduling.k8s.io': 'the API server and the scheduler read them',
  'CSINode.storage.k8s.io': 'the scheduler reads their limits',
  'CSIStorageCapacity.storage.k8s.io': 'the scheduler looks for room in them',
  'StorageClass.storage.k8s.io': 'the provisioner reads them',
  'CustomResourceDefinition.apiextensions.k8s.io': 'the API server serves their resources',
  'MutatingAdmissionPolicy.admissionregistration.k8s.io': 'the API server asks them',
  'MutatingAdmissionPolicyBinding.admissionregistration.k8s.io': 'the API server asks them',
  'MutatingWebhookConfiguration.admissionregistration.k8s.io': 'the API server asks them',
  'ValidatingAdmissionPolicy.admissionregistration.k8s.io': 'the API server asks them',
  'ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io': 'the API server asks them',
  'ValidatingWebhookConfiguration.admissionregistration.k8s.io': 'the API server asks them',
  'ClusterRole.rbac.authorization.k8s.io': 'the API server decides by them',
  'ClusterRoleBinding.rbac.authorization.k8s.io': 'the API server decides by them',
  'Role.rbac.authorization.k8s.io': 'the API server decides by them',
  'RoleBinding.rbac.authorization.k8s.io': 'the API server decides by them',
};

test('every stored kind has a controller, a “nothing acts on it” note, or a listed reason to need neither', () => {
  const stored = [...builtInResources()].flatMap(([version, resources]) =>
    resources
      .filter(({ name, verbs }) => !name.includes('/') && verbs.includes('create') && verbs.includes('list'))
      .map(({ name, kind }) => ({ name, key: `${kind}.${version.replace(/\/?[^/]*$/, '')}` })),
  );
  const unknown = stored.filter(({ name, key }) => {
    const known = findResource('', name) ?? builtInKinds.find(({ resource }) => resource === name);
    const [folder = ''] = (known?.storagePrefix ?? name).split('/');
    const acts = controllers.some((each) => each.actsOn(folder, undefined));
    return !acts && !(key in idleKinds) && !(key in others);
  });
  expect(unknown.map(({ key }) => key)).toEqual([]);
});

test('a DeviceClass gets a note that devices aren’t allocated', async () => {
  const manifest = '{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}, spec: {}}';
  expect(await runKubectl(new Cluster(), 'create -f -', manifest)).toContain(
    "Nothing acts on the DeviceClass: the scheduler in this cluster doesn't allocate devices.",
  );
});

test('a StorageClass for a missing driver gets a note that a stand-in provisioner is used', async () => {
  const manifest =
    '{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: a}, provisioner: ebs.csi.aws.com}';
  expect(await runKubectl(new Cluster(), 'create -f -', manifest)).toContain(
    "doesn't have ebs.csi.aws.com, so a stand-in",
  );
});

test('a FlowSchema gets a note that requests never wait', async () => {
  const manifest =
    '{apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: a}, spec: {priorityLevelConfiguration: {name: exempt}}}';
  expect(await runKubectl(new Cluster(), 'create -f -', manifest)).toContain(
    'Nothing acts on the FlowSchema: the API server in this cluster never makes a request wait.',
  );
});
