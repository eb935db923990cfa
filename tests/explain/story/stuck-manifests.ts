import type { AssumptionId } from '../../../src/explain/manifest/assumption.ts';
import type { StoryInput } from '../../../src/explain/story/input.ts';
import { NGINX, pastedInput, pod, service, workload } from './manifests.ts';

const nginxWith = (container: string, spec = ''): string =>
  pod(`containers: [{name: web, image: nginx, ${container}}], ${spec}`);
const busybox = (script: string): string => `{name: box, image: busybox, command: [sh, -c, "${script}"]}`;
const gp3 =
  'volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: gp3, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]';
/** Returns a Pod with an unknown image, for which the simulator runs a generic program (a stand-in). */
const standInWith = (container: string): string =>
  pod(`containers: [{name: a, image: example.com/a, ${container}}]`);
const needsTls = nginxWith('envFrom: [{secretRef: {name: tls}}]');
const job = (args: string): string =>
  `{apiVersion: batch/v1, kind: Job, metadata: {name: setup}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: example.com/a, args: [${args}]}]}}}}`;
const sleeper = (probe: string): string =>
  pod(`containers: [{name: box, image: busybox, command: [sleep, 1d], livenessProbe: {${probe}}}]`);

/**
 * Inputs whose story gets stuck. Each has the input, the ID of the scene where it stops, the verdict's
 * `blame`, and a piece of the verdict's message or fix.
 */
export const stuckCases: Record<string, readonly [StoryInput, string, string, string]> = {
  'a removed API': [
    pastedInput(workload('Deployment', '').replace('apps/v1', 'extensions/v1beta1')),
    'send',
    'mistake',
    '`apiVersion: apps/v1`',
  ],
  'a custom resource': [
    pastedInput('{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}'),
    'send',
    'missing',
    'CustomResourceDefinition',
  ],
  'an unknown field': [
    pastedInput(nginxWith('imag: x')),
    'check',
    'mistake',
    'no field `spec.containers[0].imag`',
  ],
  'no replicas': [
    pastedInput(workload('Deployment', 'replicas: 0')),
    'owners-ReplicaSet',
    'mistake',
    'Deployment says `replicas: 0`',
  ],
  'no ServiceAccount': [
    pastedInput(workload('Deployment', '', `serviceAccountName: app, containers: [${NGINX}]`)),
    'owners-ReplicaSet',
    'missing',
    'ServiceAccount `app`',
  ],
  'too many CPUs': [
    pastedInput(nginxWith('resources: {requests: {cpu: 64}}')),
    'schedule',
    'missing',
    "3 nodes don't have enough CPU",
  ],
  'an unknown class': [
    pastedInput(workload('StatefulSet', gp3)),
    'schedule',
    'missing',
    'StorageClass `gp3`',
  ],
  'an unknown node': [
    pastedInput(nginxWith('', 'nodeName: worker-9')),
    'bind',
    'missing',
    'no node `worker-9`',
  ],
  'no ConfigMap': [
    pastedInput(
      nginxWith('volumeMounts: [{name: c, mountPath: /c}]', 'volumes: [{name: c, configMap: {name: conf}}]'),
    ),
    'sandbox',
    'missing',
    'ConfigMap `conf`',
  ],
  'a volume driver': [
    pastedInput(
      nginxWith(
        'volumeMounts: [{name: c, mountPath: /c}]',
        'volumes: [{name: c, csi: {driver: a.example.com}}]',
      ),
    ),
    'sandbox',
    'not simulated',
    'volume `c`',
  ],
  'a removed volume type': [
    pastedInput(
      nginxWith('volumeMounts: [{name: c, mountPath: /c}]', 'volumes: [{name: c, cephfs: {monitors: [a]}}]'),
    ),
    'sandbox',
    'mistake',
    'removed `cephfs`',
  ],
  'a wrong tag': [{ command: 'run nginx --image nginx:latets' }, 'image', 'mistake', 'not found'],
  'a misspelled image': [{ command: 'run nginx --image ngnix' }, 'image', 'mistake', 'Correct the name'],
  'a local image': [{ command: 'run shop --image my-shop' }, 'image', 'missing', 'an image of your own'],
  'no Secret': [
    pastedInput(nginxWith('env: [{name: A, valueFrom: {secretKeyRef: {name: keys, key: a}}}]')),
    'process',
    'missing',
    'Secret `keys`',
  ],
  'an init container that waits': [
    pastedInput(nginxWith('', `initContainers: [${busybox('until nslookup db; do sleep 2; done')}]`)),
    'process',
    'missing',
    'NXDOMAIN',
  ],
  'a program that ends': [
    { command: 'run box --image busybox' },
    'process',
    'mistake',
    'restartPolicy: Always',
  ],
  'a crash': [
    pastedInput(pod(`containers: [${busybox('echo no config; exit 3')}]`)),
    'process',
    'mistake',
    'no config',
  ],
  'a client without its server': [
    pastedInput(pod(`restartPolicy: Never, containers: [${busybox('wget db')}]`)),
    'process',
    'missing',
    'bad address',
  ],
  'a stand-in that fails': [
    pastedInput(pod('containers: [{name: a, image: example.com/a, command: [cat, /app.conf]}]')),
    'process',
    'not simulated',
    'stand-in',
  ],
  'a probe on the wrong port': [
    pastedInput(nginxWith('readinessProbe: {httpGet: {port: 8080}}')),
    'report',
    'mistake',
    'Nothing listens',
  ],
  'a liveness probe, and a program that ignores SIGTERM': [
    pastedInput(sleeper('tcpSocket: {port: 80}')),
    'process',
    'mistake',
    'failed its liveness probe',
  ],
  'restarts that are too far apart for a back-off': [
    pastedInput(sleeper('exec: {command: [ls, /alive]}, periodSeconds: 40')),
    'process',
    'mistake',
    'has been restarted',
  ],
  'a stand-in that runs as root': [
    pastedInput(standInWith('securityContext: {runAsNonRoot: true}')),
    'process',
    'not simulated',
    'which user',
  ],
  'a stand-in that is told to run as root': [
    pastedInput(standInWith('securityContext: {runAsNonRoot: true, runAsUser: 0}')),
    'process',
    'mistake',
    'forbids root',
  ],
  'a stand-in without the probe’s file': [
    pastedInput(standInWith('readinessProbe: {exec: {command: [ls, /up]}}')),
    'report',
    'not simulated',
    'Remove that probe',
  ],
  'a stand-in whose hook fails': [
    pastedInput(standInWith('lifecycle: {postStart: {exec: {command: [sh, -c, "cat /app.conf"]}}}')),
    'process',
    'not simulated',
    '`postStart`',
  ],
  'an empty Secret': [
    pastedInput(
      '{apiVersion: v1, kind: Secret, metadata: {name: login}}',
      pod('containers: [{name: db, image: postgres, envFrom: [{secretRef: {name: login}}]}]'),
    ),
    'process',
    'missing',
    '`login`, which has no values',
  ],
  'a Secret from a Job': [
    pastedInput(needsTls, job('--secret=tls')),
    'process',
    'not simulated',
    'Job `setup`',
  ],
  'no Secret, and an unrelated Job': [
    pastedInput(needsTls, job('migrate')),
    'process',
    'missing',
    'Secret `tls`',
  ],
  'a Secret from a Certificate': [
    pastedInput(
      needsTls,
      '{apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: site}, spec: {secretName: tls}}',
    ),
    'process',
    'missing',
    'Certificate `site`',
  ],
  'memory in thousandths of a byte': [
    pastedInput(nginxWith('resources: {limits: {memory: 256m}}')),
    'sandbox',
    'mistake',
    '`256m` should be `256Mi`',
  ],
  'a folder over a file': [
    pastedInput(
      '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {nginx.conf: x}}',
      nginxWith(
        'volumeMounts: [{name: c, mountPath: /etc/nginx/nginx.conf}]',
        'volumes: [{name: c, configMap: {name: c}}]',
      ),
    ),
    'process',
    'mistake',
    '`subPath: nginx.conf`',
  ],
  'a number in place of text': [
    pastedInput(nginxWith('env: [{name: A, value: 1}]')),
    'check',
    'mistake',
    'Put the value in quotes',
  ],
  'a value in lowercase': [
    pastedInput(nginxWith('', 'restartPolicy: never')),
    'check',
    'mistake',
    'Set `spec.restartPolicy` to one of `"Always", "OnFailure", "Never"`',
  ],
  'a readiness gate': [
    pastedInput(nginxWith('', 'readinessGates: [{conditionType: example.com/lb}]')),
    'report',
    'missing',
    'the condition `example.com/lb`',
  ],
  'a quota that counts CPU': [
    pastedInput(
      '{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {cpu: 1}}}',
      workload('Deployment', ''),
    ),
    'owners-ReplicaSet',
    'mistake',
    'Add `resources.requests.cpu` to each container',
  ],
  'a quota that is too small': [
    pastedInput(
      '{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {pods: 0}}}',
      workload('Deployment', ''),
    ),
    'owners-ReplicaSet',
    'mistake',
    'or raise it',
  ],
  'a Pod Security level': [
    pastedInput(
      '{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {pod-security.kubernetes.io/enforce: restricted}}}',
      pod(`containers: [${NGINX}]`, 'namespace: shop'),
    ),
    'check',
    'mistake',
    'Set `securityContext.allowPrivilegeEscalation=false`',
  ],
  'an unsafe sysctl': [
    pastedInput(nginxWith('', 'securityContext: {sysctls: [{name: net.core.somaxconn, value: "1024"}]}')),
    'sandbox',
    'missing',
    'Remove it from `spec.securityContext.sysctls`',
  ],
  'a named node without room': [
    pastedInput(nginxWith('resources: {requests: {cpu: 64}}', 'nodeName: node-1')),
    'sandbox',
    'missing',
    "doesn't have enough `cpu` left. Request less.",
  ],
  'a selector that misses its template': [
    pastedInput(workload('Deployment', '').replace('matchLabels: {app: web}', 'matchLabels: {app: shop}')),
    'check',
    'mistake',
    'Copy each label in `spec.selector` to `spec.template.metadata.labels`',
  ],
  'a request above its limit': [
    pastedInput(nginxWith('resources: {requests: {cpu: 500m}, limits: {cpu: 200m}}')),
    'check',
    'mistake',
    'Lower the request to `200m`, or raise the limit to `500m`',
  ],
  'a mount without its volume': [
    pastedInput(nginxWith('volumeMounts: [{name: data, mountPath: /data}]')),
    'check',
    'mistake',
    'Add a volume with `name: data`',
  ],
  'a name in capitals': [
    pastedInput(pod('containers: [{name: My_App, image: nginx}]')),
    'check',
    'mistake',
    'as in `my-app`',
  ],
  'a profile that the nodes lack': [
    pastedInput(nginxWith('securityContext: {appArmorProfile: {type: RuntimeDefault}}')),
    'sandbox',
    'missing',
    'the AppArmor profile',
  ],
  'a wrong selector': [
    pastedInput(nginxWith(''), service('app: shop', 'port: 80')),
    'request',
    'mistake',
    '`app=shop`',
  ],
  'a wrong target port': [
    pastedInput(nginxWith(''), service('app: web', 'port: 80, targetPort: 8080')),
    'request',
    'mistake',
    'port 8080',
  ],
};

/**
 * The cases that the story gets past by making an assumption, such as that a missing Secret exists. Each only
 * gets stuck if the assumption with this ID is turned off.
 */
export const assumptionByCase: Record<string, AssumptionId> = {
  'no ServiceAccount': 'ServiceAccount',
  'an unknown class': 'StorageClass',
  'no ConfigMap': 'ConfigMap',
  'a volume driver': 'volumes',
  'no Secret': 'Secret',
  'an init container that waits': 'replaced',
  'a stand-in that fails': 'healthy',
  'a stand-in that runs as root': 'non-root',
  'a stand-in without the probe’s file': 'healthy',
  'a stand-in whose hook fails': 'healthy',
  'a Secret from a Job': 'Secret',
  'no Secret, and an unrelated Job': 'Secret',
  'a Secret from a Certificate': 'Secret',
};
