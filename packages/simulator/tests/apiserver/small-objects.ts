/**
 * A minimal valid object of each kind, keyed by `APIVERSION KIND`. Tests name it `x` unless it has a name.
 */
const template = {
  metadata: { labels: { app: 'x' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
};
const jobTemplate = { spec: { ...template.spec, restartPolicy: 'Never' } };
const selector = { matchLabels: { app: 'x' } };
const rules = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }];
const webhook = {
  name: 'a.example.com',
  clientConfig: { url: 'https://localhost:1' },
  rules,
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
};

/** The output of `openssl req -new -subj /CN=x`, in base64. */
const certificateRequest =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIRk1HNENBUUF3RERFS01BZ0dBMVVFQXd3QmVEQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCSDlJUTBVTnFJNDJRQS9tTFBGbGxDOUx6NmRLSm5CU3hBV1FDQTFpVDdjZ1hEbHpEbmhiMmxrSmx3YTVUdEQrCkN1SStOMGVaVjRERjY5eU96blVRaktpZ0FEQUtCZ2dxaGtqT1BRUURBZ05IQURCRUFpQndmT1FnRXhJK05ObHoKTFM3SzRLR2VrTlpvN2hnRXJGWnJMVThxZVROZktnSWdlM3Mwb015YlJ3bWZZS1V5R0o3UXNENFRvbitxRVZUTwpyM1lUb2xkaXl4MD0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==';

type Small = Readonly<Record<string, unknown>> & { readonly metadata?: { readonly name: string } };

export const smallObjects: Readonly<Record<string, Small>> = {
  'v1 ConfigMap': {},
  'v1 Endpoints': { subsets: [{ addresses: [{ ip: '10.0.0.1' }], ports: [{ port: 80 }] }] },
  'v1 Event': { involvedObject: { namespace: 'default', kind: 'Pod', name: 'x' } },
  'v1 LimitRange': {},
  'v1 Namespace': {},
  'v1 Node': {},
  'v1 PersistentVolumeClaim': {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  },
  'v1 PersistentVolume': {
    spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/x' } },
  },
  'v1 Pod': { spec: template.spec },
  'v1 PodTemplate': { template },
  'v1 ReplicationController': { spec: { template } },
  'v1 ResourceQuota': {},
  'v1 Secret': {},
  'v1 ServiceAccount': {},
  'v1 Service': { spec: { ports: [{ port: 80 }] } },
  'apiregistration.k8s.io/v1 APIService': {
    metadata: { name: 'v1.example.com' },
    spec: { group: 'example.com', version: 'v1', groupPriorityMinimum: 100, versionPriority: 10 },
  },
  'apps/v1 ControllerRevision': { data: {}, revision: 1 },
  'apps/v1 DaemonSet': { spec: { selector, template } },
  'apps/v1 Deployment': { spec: { selector, template } },
  'apps/v1 ReplicaSet': { spec: { selector, template } },
  'apps/v1 StatefulSet': { spec: { selector, template } },
  'events.k8s.io/v1 Event': {
    eventTime: '2026-01-01T00:00:00.000000Z',
    regarding: { namespace: 'default', kind: 'Pod', name: 'x' },
    reportingController: 'example.com/x',
    reportingInstance: 'x',
    action: 'Do',
    reason: 'Done',
    type: 'Normal',
  },
  'autoscaling/v2 HorizontalPodAutoscaler': {
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'x' }, maxReplicas: 3 },
  },
  'autoscaling/v1 HorizontalPodAutoscaler': {
    spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'x' }, maxReplicas: 3 },
  },
  'batch/v1 CronJob': { spec: { schedule: '* * * * *', jobTemplate: { spec: { template: jobTemplate } } } },
  'batch/v1 Job': { spec: { template: jobTemplate } },
  'certificates.k8s.io/v1 CertificateSigningRequest': {
    spec: { request: certificateRequest, signerName: 'example.com/x', usages: ['client auth'] },
  },
  'networking.k8s.io/v1 IngressClass': { spec: { controller: 'example.com/ingress' } },
  'networking.k8s.io/v1 Ingress': {
    spec: { defaultBackend: { service: { name: 'x', port: { number: 80 } } } },
  },
  'networking.k8s.io/v1 IPAddress': {
    metadata: { name: '10.96.0.99' },
    spec: { parentRef: { resource: 'services', namespace: 'default', name: 'x' } },
  },
  'networking.k8s.io/v1 NetworkPolicy': { spec: { podSelector: {} } },
  'networking.k8s.io/v1 ServiceCIDR': { spec: { cidrs: ['10.200.0.0/24'] } },
  'policy/v1 PodDisruptionBudget': { spec: { minAvailable: 1, selector } },
  'rbac.authorization.k8s.io/v1 ClusterRoleBinding': {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
  },
  'rbac.authorization.k8s.io/v1 ClusterRole': {},
  'rbac.authorization.k8s.io/v1 RoleBinding': {
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
  },
  'rbac.authorization.k8s.io/v1 Role': {},
  'storage.k8s.io/v1 CSIDriver': { spec: {} },
  'storage.k8s.io/v1 CSINode': { spec: { drivers: [] } },
  'storage.k8s.io/v1 CSIStorageCapacity': { storageClassName: 'fast' },
  'storage.k8s.io/v1 StorageClass': { provisioner: 'example.com/x' },
  'storage.k8s.io/v1 VolumeAttachment': {
    spec: { attacher: 'example.com', nodeName: 'node-1', source: { persistentVolumeName: 'x' } },
  },
  'storage.k8s.io/v1 VolumeAttributesClass': { driverName: 'example.com', parameters: { a: 'b' } },
  'admissionregistration.k8s.io/v1 MutatingAdmissionPolicy': {
    spec: {
      matchConstraints: { resourceRules: rules },
      reinvocationPolicy: 'Never',
      mutations: [
        {
          patchType: 'JSONPatch',
          jsonPatch: { expression: '[JSONPatch{op: "add", path: "/metadata/labels", value: {}}]' },
        },
      ],
    },
  },
  'admissionregistration.k8s.io/v1 MutatingAdmissionPolicyBinding': { spec: { policyName: 'x' } },
  'admissionregistration.k8s.io/v1 MutatingWebhookConfiguration': { webhooks: [webhook] },
  'admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy': {
    spec: { matchConstraints: { resourceRules: rules }, validations: [{ expression: 'true' }] },
  },
  'admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding': {
    spec: { policyName: 'x', validationActions: ['Deny'] },
  },
  'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration': { webhooks: [webhook] },
  'apiextensions.k8s.io/v1 CustomResourceDefinition': {
    metadata: { name: 'things.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'things', kind: 'Thing' },
      versions: [
        { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } },
      ],
    },
  },
  'scheduling.k8s.io/v1 PriorityClass': { value: 1 },
  'coordination.k8s.io/v1 Lease': {},
  'node.k8s.io/v1 RuntimeClass': { handler: 'runc' },
  'discovery.k8s.io/v1 EndpointSlice': { addressType: 'IPv4', endpoints: [{ addresses: ['10.0.0.1'] }] },
  'resource.k8s.io/v1 DeviceClass': { spec: {} },
  'resource.k8s.io/v1 ResourceClaim': {
    spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'x' } }] } },
  },
  'resource.k8s.io/v1 ResourceClaimTemplate': {
    spec: { spec: { devices: { requests: [{ name: 'gpu', exactly: { deviceClassName: 'x' } }] } } },
  },
  'resource.k8s.io/v1 ResourceSlice': {
    spec: {
      driver: 'example.com',
      nodeName: 'node-1',
      pool: { name: 'x', generation: 1, resourceSliceCount: 1 },
    },
  },
  'flowcontrol.apiserver.k8s.io/v1 FlowSchema': {
    spec: {
      priorityLevelConfiguration: { name: 'global-default' },
      matchingPrecedence: 100,
      rules: [
        {
          subjects: [{ kind: 'User', user: { name: 'x' } }],
          nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/x'] }],
        },
      ],
    },
  },
  'flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration': {
    spec: { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } },
  },
};
