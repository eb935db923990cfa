/** Reproduces users' mistakes from public bug reports. Each one needs a whole cluster. */
import { describe, expect, test } from 'vitest';
import { Cluster, type Container, host, type PromptAnswer } from '#engine';
import { Pods } from '../containerd/pods.ts';

async function apply(pods: Pods, yaml: string): Promise<void> {
  await pods.cluster.kubectl('apply -f a.yaml', { files: { 'a.yaml': yaml } });
}

describe('a new volume', { tags: ['slow'] }, () => {
  const EBS = 'provisioner: ebs.csi.aws.com';
  const PGDATA = '/var/lib/postgresql/data';

  async function runOn(storageClass: string, container: Partial<Container>): Promise<Pods> {
    const pods = new Pods();
    await apply(
      pods,
      `{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, ${storageClass}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`,
    );
    await pods.run('db', container, {
      volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
    });
    await pods.cluster.sleep('30s');
    return pods;
  }

  test.for([
    [EBS, 'lost+found'],
    [`${EBS}, parameters: {csi.storage.k8s.io/fstype: xfs}`, ''],
    ['provisioner: efs.csi.aws.com', ''],
    ['provisioner: rancher.io/local-path', ''],
  ])('from a StorageClass with %s starts with the contents "%s"', async ([storageClass = '', names]) => {
    const pods = await runOn(storageClass, { volumeMounts: [{ name: 'data', mountPath: '/data' }] });
    expect(await pods.sh('db', 'ls /data')).toBe(names);
  });

  test.for<[string, string, { subPath?: string; PGDATA?: string; args?: string[] }]>([
    ['postgres:16', 'It contains a lost+found directory', {}],
    ['postgres:16', 'ready to accept connections', { subPath: 'pg' }],
    ['postgres:16', 'ready to accept connections', { PGDATA: `${PGDATA}/pg` }],
    ['mysql:5.7', 'the data directory has files in it', {}],
    ['mysql:5.7', 'ready for connections', { args: ['--ignore-db-dir=lost+found'] }],
    ['mysql:8.4', 'ready for connections', {}],
  ])(
    'as the data directory of %s leads to the log message "%s" (options: %j)',
    async ([image, log, { subPath, args, ...variables }]) => {
      const mountPath = image.startsWith('mysql') ? '/var/lib/mysql' : PGDATA;
      const env = Object.entries({ POSTGRES_PASSWORD: 'a', MYSQL_ROOT_PASSWORD: 'a', ...variables });
      const pods = await runOn(EBS, {
        image,
        ...(args && { args }),
        env: env.map(([name, value]) => ({ name, value })),
        volumeMounts: [{ name: 'data', mountPath, ...(subPath && { subPath }) }],
      });
      expect(await pods.kubectl('logs db')).toContain(log);
    },
  );
});

test.for([
  ['nginx', 80, 'http: server gave HTTP response to HTTPS client', false],
  ['nginx', 8443, ':443: connect: connection refused', false],
  ['ghcr.io/acme/hook:1.0', 8443, ': EOF', true],
] as const)(
  'calling a webhook served by %s on port %i fails with the expected error',
  async ([image, port, error, hasNote]) => {
    const notes: string[] = [];
    host.note = (note) => void notes.push(note);
    const pods = await new Pods().run('hook', { image });
    await pods.kubectl('label pod hook app=hook');
    await pods.kubectl(`expose pod hook --port 443 --target-port ${port}`);
    await apply(
      pods,
      `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: hook}
webhooks:
- name: check.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {name: hook, namespace: default}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]`,
    );
    await pods.cluster.sleep('2s');
    expect(await pods.kubectl('create secret generic one')).toContain(error);
    expect(notes.some((note) => note.includes('the server of the webhook check.example.com'))).toBe(hasNote);
  },
);

test.for([
  ['https://$host$request_uri', 'Get "https://10.244.1.2/healthz": dial tcp 10.244.1.2:443:'],
  ['https://$host:443/a', 'Get "https://10.244.1.2:443/a": dial tcp 10.244.1.2:443:'],
  ['http://$host:81/a', 'Get "http://10.244.1.2:81/a": dial tcp 10.244.1.2:81:'],
])('the error of a probe that is redirected to %s quotes that URL', async ([location, error]) => {
  const pods = new Pods();
  await pods.kubectl(
    `create configmap site --from-literal 'a.conf=server { listen 80; return 301 ${location}; }'`,
  );
  await pods.run(
    'web',
    {
      image: 'nginx',
      readinessProbe: { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 1 },
      volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }],
    },
    { volumes: [{ name: 'site', configMap: { name: 'site' } }] },
  );
  expect(await pods.kubectl('events --types Warning')).toContain(error);
});

/** Types a line at the prompt, and returns what it says on stderr, including notes. */
const typeAtPrompt = async (cluster: Cluster, line: string): Promise<string> =>
  ((await cluster.prompt({ kind: 'kubectl', line }, async () => 'go on')) as PromptAnswer).stderr;

test.for<[string, string[], string | undefined]>([
  ['postgres:16', [], '/var/run/postgresql'],
  ['postgres:16', ['/var/run/postgresql'], undefined],
  ['postgres:16', ['/run'], undefined],
  ['mysql:8.4', ['/tmp'], '/var/run/mysqld'],
  ['mariadb', [], '/var/run/mysqld and /tmp'],
  ['redis', [], undefined],
])(
  'for %s with a read-only root and emptyDirs at %j, a note suggests mounting %s',
  async ([image, paths, lacking]) => {
    const pods = new Pods();
    await typeAtPrompt(pods.cluster, 'get pods');
    const container = {
      image,
      env: ['POSTGRES_PASSWORD', 'MYSQL_ROOT_PASSWORD'].map((name) => ({ name, value: 'a' })),
      securityContext: { readOnlyRootFilesystem: true },
      volumeMounts: paths.map((mountPath) => ({ name: 'scratch', mountPath })),
    };
    await pods.run('db', container, { volumes: [{ name: 'scratch', emptyDir: {} }] });
    await pods.cluster.sleep('30s');
    const stderr = await typeAtPrompt(pods.cluster, 'get pods');
    expect(/read-only root file system.* Mount an emptyDir at (.*)\./.exec(stderr)?.[1]).toBe(lacking);
  },
);

test('an old continue token gets a note, and a 410 once etcd is compacted', async () => {
  const cluster = new Cluster({ nodes: 1, etcd: { members: 1 } });
  await cluster.kubectl('create configmap a');
  const url = '/api/v1/namespaces/default/configmaps?limit=1';
  const { metadata } = JSON.parse((await cluster.kubectl(`get --raw '${url}'`)).stdout);
  const next = `get --raw '${url}&continue=${metadata.continue}'`;
  await cluster.kubectl('create configmap b');
  await cluster.sleep('4m');
  expect(await typeAtPrompt(cluster, next)).toBe('');
  await cluster.sleep('2m');
  expect(await typeAtPrompt(cluster, next)).toContain("doesn't simulate etcd's regular compaction");
  await cluster.etcd.compact();
  expect(await typeAtPrompt(cluster, next)).toContain(
    '(Expired): The provided continue parameter is too old',
  );
});

test('port-forward finds a sidecar’s named port, also through a Service', async () => {
  const ports = [{ name: 'http', containerPort: 80 }];
  const pods = new Pods({ nodes: 1 });
  await pods.run(
    'web',
    {},
    { initContainers: [{ name: 'proxy', image: 'nginx', restartPolicy: 'Always', ports }] },
  );
  await pods.kubectl('label pod web app=web');
  await pods.kubectl('expose pod web --port=81 --target-port=http');
  expect(await pods.kubectl('port-forward web 8080:http')).toContain('127.0.0.1:8080 -> 80\n');
  expect(await pods.kubectl('port-forward service/web 8081:81')).toContain('127.0.0.1:8081 -> 80\n');
});
