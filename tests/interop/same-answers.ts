/** The cases of same-answers.interop.ts. They have no expected values, because the real programs give those. */

const plugins =
  '* TaintToleration NodeAffinity NodePorts NodeResourcesFit VolumeRestrictions NodeVolumeLimits VolumeBinding VolumeZone PodTopologySpread InterPodAffinity NodeResourcesBalancedAllocation';

/** Scheduler profiles that each disable one plugin, or all plugins, at some extension points. */
export const profiles = plugins.split(' ').flatMap((name) =>
  [
    ['preFilter'],
    ['preScore'],
    ['filter', 'score'],
    ['reserve'],
    ...(name === '*' ? [] : [['preFilter', 'filter']]),
  ].map((points) => ({
    schedulerName: [name.replace('*', 'all'), ...points].join('-').toLowerCase(),
    plugins: Object.fromEntries(points.map((point) => [point, { disabled: [{ name }] }])),
  })),
);

export const weights = [
  { score: { enabled: [{ name: 'TaintToleration', weight: -1 }] } },
  { score: { enabled: [{ name: 'ImageLocality', weight: -1 }], disabled: [{ name: '*' }] } },
  { multiPoint: { enabled: [{ name: 'NodeAffinity', weight: -3 }] } },
  { multiPoint: { enabled: [{ name: 'NodeAffinity', weight: -4 }] } },
  { multiPoint: { enabled: [{ name: 'ImageLocality', weight: -100 }] } },
];

export const expressions: readonly string[] =
  `timestamp('2030-07-01T12:00:00Z').getHours('Europe/Berlin') == 14
timestamp('2030-01-01T02:00:00Z').getFullYear('America/New_York') == 2029
timestamp('2030-01-01T00:00:00Z').getMinutes('Asia/Kathmandu') == 45
timestamp('2030-01-01T00:00:00Z').getHours('-3:30') == 20
timestamp('2030-01-01T00:00:00Z').getHours('Europe/Berln') == 1
timestamp('2030-01-01T00:00:00Z').getHours('UTC+1:00') == 1
timestamp('2030-01-01T00:00:00+02:00').getHours() == 22
timestamp(object.metadata.creationTimestamp).getDayOfWeek('Etc/UTC') < 7
object.metadata.creationTimestamp > timestamp('2020-01-01T00:00:00Z')
object.metadata.creationTimestamp.startsWith('2')
object.metadata.namespace == 'default'
object.metadata.__namespace__ == 'default'
object.metadata.?namespace.orValue('') == request.namespace
has(object.metadata.namespace) && !has(object.metadata.package)
namespaceObject.metadata.labels['kubernetes.io/metadata.name'] == 'default'
namespaceObject.status.phase == 'Active' && 'kubernetes' in namespaceObject.spec.finalizers
!has(namespaceObject.metadata.namespace) && !has(namespaceObject.metadata.annotations)
request.operation == 'CREATE' && !request.dryRun && request.options.kind == 'CreateOptions'
request.subResource == ''
request.requestKind.kind == object.kind && object.apiVersion == 'v1'
request.userInfo.groups.exists(g, g == 'system:authenticated')
oldObject == null || oldObject.spec == object.spec
object.metadata.uid != '' && object.metadata.generation == 1
object.status.phase == 'Pending' && object.status.qosClass == 'Burstable'
object.spec.containers.all(c, quantity(c.resources.requests.cpu).isLessThan(quantity('1')))
object.spec.containers.all(c, has(c.resources.requests) && 'cpu' in c.resources.requests)
object.spec.containers.all(c, c.resources.?limits.?memory.hasValue())
object.spec.?volumes.orValue([]).all(v, !has(v.emptyDir.sizeLimit))
(object.spec.containers + object.spec.?initContainers.orValue([])).all(c, c.image != '')
object.spec.containers.all(c, !has(c.livenessProbe) || c.livenessProbe.httpGet.port == 80)
object.spec.containers.all(i, c, i == 0 && c.ports[0].containerPort < 1024.5)
object.spec.containers.map(c, c.ports[0].containerPort).sum() == 80
object.metadata.labels.transformList(k, v, k + '=' + v).join(',').matches('(?i)^CASE=')
sets.contains(object.metadata.labels.map(k, k), ['case'])
object.spec.securityContext == {}
object.spec.hostNetwork == false
object.spec.replicas < 5
size(object.spec) > 0
type(object.spec.priority) == int && type(object.metadata.labels) == map
'%s has %d'.format([object.kind, size(object.spec.containers)]) == 'Pod has 1'
!format.dns1123Label().validate(object.metadata.name).hasValue()
semver('v1.2', true).isLessThan(semver('1.10.0'))
cidr('10.0.0.0/8').containsIP('10.1.2.3') && url('https://example.com:8443/a').getPort() == '8443'
duration(string(object.spec.terminationGracePeriodSeconds) + 's') <= duration('1m')
authorizer.group('').resource('pods').namespace(object.metadata.namespace).check('get').allowed()`.split(
    '\n',
  );

const ports = '/spec/containers/0/ports';
const paths = [
  '/metadata/labels/case',
  '/metadata/labels/a~1b',
  '/metadata/labels/a/b',
  '/metadata/annotations/a',
  'labels',
  undefined,
  ...['0', '1', '2', '-', '-1', '-3', 'http', '4/name'].map((index) => `${ports}/${index}`),
];

/** JSON Patch operations: every operation at every path, and some malformed ones. */
export const patches: readonly object[] = [
  ...paths.flatMap((path) => {
    const [value, other] = path?.startsWith(ports)
      ? [{ containerPort: 81 }, `${ports}/0`]
      : ['x', '/metadata/labels/case'];
    return [
      ...['add', 'remove', 'replace', 'test'].map((op) => ({ op, path, value })),
      ...['move', 'copy'].flatMap((op) => [
        { op, path, from: other },
        { op, path: other, from: path },
      ]),
    ];
  }),
  { op: 'merge', path: '/metadata' },
  { path: '/metadata' },
  { op: 'add', path: '/metadata/labels/a' },
  { op: 'add', path: '/metadata/labels/a', value: 1 },
  { op: 'add', path: ports, value: { containerPort: 81 } },
  { op: 'add', path: '/spec/unknown', value: 1 },
];
