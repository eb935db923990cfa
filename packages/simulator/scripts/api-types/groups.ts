/**
 * Lists the Kubernetes kinds that get a generated TypeScript type, and where those types differ from the
 * OpenAPI schemas.
 */

export interface ApiTypeGroup {
  /** The name of the generated file, without `.ts`. */
  readonly file: string;
  /** The prefix of the group's schema names, such as `io.k8s.api.core.v1`. */
  readonly prefix: string;
  readonly kinds: readonly string[];
}

const group = (name: string, version: string, kinds: readonly string[], module = 'api'): ApiTypeGroup => ({
  file: `${name}-${version}`,
  prefix: `io.k8s.${module}.${name}.${version}`,
  kinds,
});

/** The API groups to generate. A type that several groups use goes into the first group's file. */
export const groups: readonly ApiTypeGroup[] = [
  group('core', 'v1', [
    ...['Binding', 'ConfigMap', 'Event', 'LimitRange', 'Namespace', 'Node', 'PersistentVolume'],
    ...['PersistentVolumeClaim', 'Pod', 'ResourceQuota', 'Secret', 'Service', 'ServiceAccount'],
  ]),
  { ...group('core', 'v1', ['Endpoints']), file: 'endpoints-v1' },
  group('apiextensions', 'v1', ['CustomResourceDefinition'], 'apiextensions-apiserver.pkg.apis'),
  group('apiregistration', 'v1', ['APIService'], 'kube-aggregator.pkg.apis'),
  group('autoscaling', 'v1', ['HorizontalPodAutoscaler', 'Scale']),
  group('autoscaling', 'v2', ['HorizontalPodAutoscaler']),
  group('batch', 'v1', ['CronJob', 'Job']),
  group('certificates', 'v1', ['CertificateSigningRequest']),
  group('discovery', 'v1', ['EndpointSlice']),
  group('flowcontrol', 'v1', ['FlowSchema', 'PriorityLevelConfiguration']),
  group('networking', 'v1', ['IPAddress', 'Ingress', 'IngressClass', 'NetworkPolicy', 'ServiceCIDR']),
  group('node', 'v1', ['RuntimeClass']),
  group('resource', 'v1', ['DeviceClass', 'ResourceClaim', 'ResourceClaimTemplate', 'ResourceSlice']),
];

/** Types that are written by hand, and the files that export them. */
export const handWritten: Readonly<Record<string, string>> = {
  IntOrString: '../object.ts',
  MicroTime: '../object.ts',
  ObjectMeta: '../object.ts',
  Quantity: '../object.ts',
  Time: '../object.ts',
  PodTemplateSpec: '../types/apps-v1.ts',
};

/** Types that stand for any JSON value. */
export const anyValue: ReadonlySet<string> = new Set([
  'JSON',
  'JSONSchemaPropsOrArray',
  'JSONSchemaPropsOrBool',
  'JSONSchemaPropsOrStringArray',
  'RawExtension',
]);

/** Fields that the schema calls optional, but that every decoded object has. */
export const alwaysSet: ReadonlySet<string> = new Set([
  'CustomResourceDefinitionStatus.acceptedNames',
  'CustomResourceDefinitionStatus.storedVersions',
  'Node.spec',
  'Node.status',
  'Pod.spec',
  'Pod.status',
  'QueuingConfiguration.handSize',
  'QueuingConfiguration.queueLengthLimit',
  'QueuingConfiguration.queues',
]);

/** Lists that the API server writes as `null` when they're empty. */
export const nullable: ReadonlySet<string> = new Set(['CustomResourceDefinitionStatus.conditions']);

/** Fields whose type lists the allowed values. Other fields are strings, because validation also sees wrong values. */
export const enumerated: ReadonlySet<string> = new Set([
  'PodSpec.preemptionPolicy',
  'PodSpec.restartPolicy',
  'PodStatus.phase',
  'Taint.effect',
]);
