/**
 * Tests the cluster option `kubeSystem`, which runs the control plane and the add-ons in Pods.
 * docs/evidence.md says which real programs the expected messages come from.
 */
import { describe, expect, test, vi } from 'vitest';
import { Cluster, type ClusterOptions, host } from '#engine';

const MANIFESTS = '/etc/kubernetes/manifests';
const CONFIG = '/var/lib/kubelet/config.yaml';
const slow = { tags: ['slow'] };

function newCluster(options: ClusterOptions = {}) {
  const cluster = new Cluster({ nodes: 1, kubeSystem: true, ...options });
  const notes: string[] = [];
  vi.spyOn(host, 'note').mockImplementation((note) => void notes.push(note));
  const outputOf = ({ stdout, stderr }: { stdout: string; stderr: string }): string => stdout + stderr;
  const kubectl = async (line: string): Promise<string> => outputOf(await cluster.kubectl(line));
  const on = async (node: string, line: string): Promise<string> => outputOf(await cluster.ssh(node, line));
  return {
    cluster,
    notes,
    kubectl,
    on,
    logOf: (name: string) => on('control-plane', `crictl logs $(crictl ps -a -q --name ${name} | head -1)`),
    async change(node: string, line: string, wait = '10s'): Promise<void> {
      expect(await cluster.ssh(node, line)).toMatchObject({ exitCode: 0, stderr: '' });
      await cluster.sleep(wait);
    },
  };
}

test('kube-system has the objects that kubeadm creates, and the trace omits their creation', async () => {
  const { cluster, kubectl, on, notes } = newCluster();
  await cluster.sleep('0s');
  expect(cluster.trace.ofKind('etcd.put')).toEqual([]);
  const pods = (await kubectl('get pods -n kube-system --no-headers')).trimEnd().split('\n');
  const names =
    'coredns coredns etcd kube-apiserver kube-controller-manager kube-proxy kube-proxy kube-scheduler'.split(
      ' ',
    );
  expect(pods).toEqual(names.map((name) => expect.stringMatching(`^${name}-\\S+ +1/1 +Running +0 `)));
  expect((await on('control-plane', 'crictl ps')).match(/Running/g)).toHaveLength(7);
  expect(await kubectl('-n kube-system logs kube-apiserver-control-plane --tail=3')).toContain(
    'Serving securely',
  );
  expect(await kubectl('-n kube-system logs -l k8s-app=kube-dns')).toContain('CoreDNS-1.14.2');
  expect(await kubectl('-n kube-system get cm coredns -o yaml')).toContain('kubernetes cluster.local');
  expect(await on('node-1', 'ls /etc/kubernetes')).toBe('kubelet.conf\nmanifests\npki\n');
  expect(await on('control-plane', 'ss -tlnp')).toMatch(/:6443 .*"kube-apiserver"/);
  expect(await on('node-1', 'systemctl status kubelet')).not.toContain('Warning');
  await cluster.sleep('3m');
  expect(await kubectl('get events -A --field-selector type=Warning')).toContain('No resources found');
  expect(notes).toEqual([]);
});

test('if a hook rejects the add-ons’ Pods, the cluster starts without them, and says so', async () => {
  const hook = {
    name: 'no-pods.example.com',
    rules: [{ operations: ['CREATE' as const], resources: ['pods'] }],
    review: () => ({ allowed: false }),
  };
  const { kubectl, notes } = newCluster({ admission: { validating: [hook] } });
  expect(await kubectl('get ns default -o name')).toBe('namespace/default\n');
  expect(notes).toEqual([
    "kube-system isn't complete after 15 seconds: CoreDNS's Pods weren't created.",
    expect.stringMatching(/: 0 of its \d Pods are ready\.$/),
  ]);
});

test('if the API server doesn’t start, the program fails instead of waiting', async () => {
  const { kubectl } = newCluster({ nodes: [{ name: 'control-plane', cpu: '10m', memory: '10Mi' }] });
  await expect(kubectl('get pods')).rejects.toThrow("The API server didn't start on control-plane");
});

test('the same seed gives the same trace', slow, async () => {
  const traceOf = async (): Promise<string> => {
    const { cluster, change } = newCluster();
    await change('control-plane', `sed -i s/6443/6444/ ${MANIFESTS}/kube-apiserver.yaml`, '1m');
    return String(cluster.trace);
  };
  expect(await traceOf()).toBe(await traceOf());
});

test.each([
  ['get pods -A', true],
  ['-n kube-system logs kube-apiserver-control-plane', true],
  ['get cm coredns -n kube-system', true],
  ['get pods', false],
  ['get configmaps -A', false],
])('without kubeSystem, “%s” explains that the components have no Pods: %s', async (line, explains) => {
  const answer = await new Cluster().prompt({ kind: 'kubectl', line }, async () => 'go on');
  expect('stderr' in answer && answer.stderr.includes('run without Pods')).toBe(explains);
});

describe('the control plane', slow, () => {
  test('Pods stay Pending while the scheduler’s manifest is missing', async () => {
    const { cluster, kubectl, change } = newCluster();
    await change('control-plane', `mv ${MANIFESTS}/kube-scheduler.yaml /tmp`);
    await kubectl('run web --image nginx');
    await cluster.sleep('30s');
    expect(await kubectl('get pods -A')).toMatch(/^(?!.*kube-scheduler).*web +0\/1 +Pending/s);
    await change('control-plane', `mv /tmp/kube-scheduler.yaml ${MANIFESTS}`);
    expect(await kubectl('get pod web')).toContain('Running');
  });

  test.each([
    ['s/etcd-servers/etcd-server/', 'Error: unknown flag: --etcd-server\n'],
    ['/etcd-servers/d', 'err="--etcd-servers must be specified"'],
    ['s/:2379/:2397/', 'dial tcp 127.0.0.1:2397: connect: connection refused'],
    ['s,etcd/ca.crt,ca.crt,', 'x509: certificate signed by unknown authority'],
    ['s/apiserver.crt/api.crt/', 'open /etc/kubernetes/pki/api.crt: no such file or directory'],
  ])(
    'after sed %s on the API server’s manifest, kubectl is refused until it’s restored',
    async (script, logged) => {
      const { kubectl, change, logOf, notes } = newCluster();
      const file = `${MANIFESTS}/kube-apiserver.yaml`;
      await change('control-plane', `cp ${file} /root/good && sed -i ${script} ${file}`, '30s');
      expect(await kubectl('get pods --request-timeout 5s')).toContain('was refused');
      expect(await logOf('kube-apiserver')).toContain(logged);
      // A kubelet that starts without an API server still runs its static Pods.
      await change('control-plane', `systemctl restart kubelet && cp /root/good ${file}`, '2m');
      expect(await kubectl('get pods -n kube-system -l tier=control-plane')).toMatch(/(1\/1 +Running.*){4}/s);
      expect(notes).toEqual([]);
    },
  );

  test('recovers with its objects intact after its node restarts', async () => {
    const { cluster, kubectl } = newCluster();
    await kubectl('create deployment web --image nginx');
    await cluster.stop('control-plane');
    await cluster.sleep('20s');
    expect(await kubectl('get pods --request-timeout 5s')).toContain('was refused');
    await cluster.start('control-plane');
    await cluster.sleep('3m');
    await kubectl('scale deployment web --replicas 2');
    expect(await kubectl('rollout status deployment web --timeout 1m')).toContain('successfully');
    expect(await kubectl('get pods -n kube-system')).not.toContain('0/1');
  });

  test('a configuration change that isn’t simulated gets a note', async () => {
    const { change, kubectl, notes } = newCluster();
    await change('control-plane', `sed -i s/Node,RBAC/AlwaysAllow/ ${MANIFESTS}/kube-apiserver.yaml`);
    await change('node-1', `echo 'maxPods: 5' >> ${CONFIG} && systemctl restart kubelet`);
    expect(await kubectl('get --raw /readyz')).toBe('ok');
    expect(notes).toEqual([
      expect.stringContaining('--authorization-mode'),
      expect.stringContaining('maxPods'),
    ]);
  });

  test('etcd only accepts connections at the addresses that it’s given', async () => {
    const { change, logOf } = newCluster();
    await change('control-plane', `sed -i s,https://127.0.0.1:2379.,, ${MANIFESTS}/etcd.yaml`, '2m');
    expect(await logOf('kube-apiserver')).toContain('dial tcp 127.0.0.1:2379: connect: connection refused');
  });

  test.each([
    [
      's/server.crt/new.crt/',
      'listener failed","error":"open /etc/kubernetes/pki/etcd/new.crt: no such file',
    ],
    [
      '/ --cert-file/d; / --key-file/d',
      'discovery failed","error":"TLS key/cert (--cert-file, --key-file) must',
    ],
    [
      '/ --key-file/d',
      'listener failed","error":"KeyFile and CertFile must both be present[key: , cert: /etc',
    ],
    ['s/server.crt/peer.crt/', 'listener failed","error":"tls: private key does not match public key'],
    [
      '/peer-cert-file/d; /peer-key-file/d',
      'discovery failed","error":"cannot listen on TLS for 172.18.0.2:2380',
    ],
  ])('etcd exits after sed %s on its manifest', async (script, logged) => {
    const { change, logOf } = newCluster();
    await change('control-plane', `sed -i '${script}' ${MANIFESTS}/etcd.yaml`);
    expect(await logOf('etcd')).toContain(logged);
  });

  test('the API server gives up on etcd after 20 seconds', async () => {
    const { change, on } = newCluster();
    await change('control-plane', `sed -i s/:2379/:2397/ ${MANIFESTS}/kube-apiserver.yaml`, '30s');
    const exited = '$(crictl ps -a -q --state exited --name kube-apiserver | head -1)';
    expect(await on('control-plane', `crictl logs ${exited}`)).toContain(
      '"command failed" err="error creating storage factory: context deadline exceeded"',
    );
    expect(await on('control-plane', 'crictl logs xyz')).toBe(
      'FATA[0000] rpc error: code = NotFound desc = an error occurred when try to find container "xyz": not found\n',
    );
  });

  test('kube-scheduler in an ordinary Pod runs, with a note that it isn’t simulated', async () => {
    const { cluster, kubectl, notes } = newCluster();
    await kubectl('run mine --image registry.k8s.io/kube-scheduler:v1.36.4');
    await cluster.sleep('30s');
    expect(await kubectl('get pod mine')).toMatch(/Running +0/);
    expect(notes).toEqual([expect.stringContaining('a second kube-scheduler')]);
  });

  test('etcd has no Pod if the option etcd.members is set', async () => {
    const { kubectl, on } = newCluster({ etcd: { members: 3 } });
    expect(await kubectl('get pods -n kube-system')).not.toContain('etcd');
    expect(await on('control-plane', `grep -r etcd-servers ${MANIFESTS}`)).toBe(
      `${MANIFESTS}/kube-apiserver.yaml:    - --etcd-servers=https://etcd-1:2379,https://etcd-2:2379,https://etcd-3:2379\n`,
    );
  });
});

describe('a static Pod', slow, () => {
  const writeManifest = (spec: string, metadata = 'name: web'): string =>
    `echo '{apiVersion: v1, kind: Pod, metadata: {${metadata}}, spec: {${spec}}}' > ${MANIFESTS}/web.yaml`;
  const nginx = 'containers: [{name: a, image: nginx}]';

  test('outlives its mirror Pod and its kubelet, and stops when its manifest is removed', async () => {
    const { cluster, kubectl, on, change } = newCluster();
    await change('node-1', writeManifest(nginx));
    const container = await on('node-1', 'crictl ps -q --name "^a$"');
    const { uid } = cluster.pod('web-node-1')?.metadata ?? {};
    await kubectl('delete pod web-node-1');
    await change('node-1', 'systemctl restart kubelet');
    expect(await kubectl('get pods')).toMatch(/web-node-1 +1\/1 +Running +0/);
    expect(cluster.pod('web-node-1')?.metadata.uid).not.toBe(uid);
    expect(await on('node-1', 'crictl ps -q --name "^a$"')).toBe(container);
    await change('node-1', `rm ${MANIFESTS}/web.yaml`);
    expect(cluster.pod('web-node-1')).toBeUndefined();
    expect(await on('node-1', 'crictl ps -q --name "^a$"')).toBe('');
  });

  test.each([
    [writeManifest('containers: [{name: a}]'), 'spec.containers[0].image: Required value'],
    [writeManifest('containers: a'), "couldn't parse as pod(json: cannot unmarshal string"],
    [writeManifest(`${nginx}, serviceAccountName: a`), 'static pods may not reference serviceaccounts'],
    [writeManifest(nginx, 'name: web, namespace: none'), 'Failed creating a mirror pod'],
    [`touch ${MANIFESTS}/empty`, "Object 'Kind' is missing"],
  ])('has its error logged in the kubelet’s journal after %s', async (line, logged) => {
    const { on, change } = newCluster();
    await change('node-1', line);
    expect(await on('node-1', 'journalctl -u kubelet')).toContain(logged);
  });
});

describe('the kubelet', slow, () => {
  test.each([
    [`echo ' a: b: c' >> ${CONFIG}`, 'error failed to decode: yaml: line'],
    [`rm ${CONFIG}`, `open ${CONFIG}: no such file or directory`],
    [`sed -i s/containerd.sock/cri.sock/ ${CONFIG}`, 'validate CRI v1 runtime API'],
    [
      `sed -i s/ca.crt/no.crt/ ${CONFIG}`,
      'failed to run Kubelet: open /etc/kubernetes/pki/no.crt: no such file',
    ],
    [
      'echo KUBELET_EXTRA_ARGS=--nope > /etc/default/kubelet',
      'failed to parse kubelet flag: unknown flag: --nope',
    ],
    ['rm /etc/kubernetes/kubelet.conf', 'unable to load bootstrap kubeconfig'],
  ])('keeps running after “%s”, but fails at its next restart', async (line, logged) => {
    const { kubectl, on, change } = newCluster();
    await change('node-1', line, '1m');
    expect(await kubectl('get node node-1')).toContain(' Ready');
    await change('node-1', 'systemctl restart kubelet', '1m');
    expect(await kubectl('get node node-1')).toContain('NotReady');
    expect(await on('node-1', 'systemctl is-active kubelet')).toBe('activating\n');
    expect(await on('node-1', 'ps -ef')).not.toContain('/usr/bin/kubelet');
    expect(await on('node-1', 'journalctl -u kubelet -n 4')).toContain(logged);
  });

  const refusal = (verb: string): string =>
    `Authorization error (user=kube-apiserver-kubelet-client, verb=${verb}, resource=nodes, subresource=proxy)`;

  test.each([
    [
      `sed -i /clientCAFile/d ${CONFIG}`,
      'error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web))',
      'Unauthorized',
    ],
    [
      'sed -i s/6443/6433/ /etc/kubernetes/kubelet.conf',
      `Error from server (InternalError): Internal error occurred: ${refusal('get')}`,
      refusal('create'),
    ],
  ])('refuses logs and exec after “%s”', async (line, logs, exec) => {
    const { cluster, kubectl, change } = newCluster();
    await kubectl('run web --image nginx');
    await cluster.sleep('5s');
    await change('node-1', `${line} && systemctl restart kubelet`);
    expect(await kubectl('logs web')).toBe(`${logs}\n`);
    expect(await kubectl('exec web -- id')).toBe(`error: unable to upgrade connection: ${exec}\n`);
  });

  test('warns about each new Pod if it has no clusterDNS', async () => {
    const { cluster, kubectl, change } = newCluster();
    await change('node-1', `sed -i '/clusterDNS/d; /10.96.0.10/d' ${CONFIG} && systemctl restart kubelet`);
    await kubectl('run web --image nginx');
    await cluster.sleep('10s');
    expect(await kubectl('describe pod web')).toMatch(/Warning +MissingClusterDNS .* pod: "web_default\(/);
    expect(await kubectl('get events')).toMatch(/MissingClusterDNS +node\/node-1 /);
  });
});

test('DNS needs a CoreDNS Pod, and a broken Corefile stops CoreDNS from starting', slow, async () => {
  const { cluster, kubectl } = newCluster();
  const lookUpAfter = async (line: string): Promise<string> => {
    expect(await cluster.kubectl(`-n kube-system ${line}`)).toMatchObject({ exitCode: 0 });
    await cluster.sleep('15s');
    return kubectl('exec client -- nslookup kubernetes.default.svc.cluster.local');
  };
  await kubectl('run client --image busybox -- sleep 3600');
  expect(await lookUpAfter('rollout restart deployment coredns')).toContain('10.96.0.1\n');
  expect(await lookUpAfter('scale deployment coredns --replicas 0')).toContain('no servers could be reached');
  await lookUpAfter(`patch cm coredns -p '{"data":{"Corefile":".:53 {\\n  kubernets\\n}\\n"}}'`);
  expect(await lookUpAfter('scale deployment coredns --replicas 1')).toContain('no servers could be reached');
  expect(await kubectl('-n kube-system logs -l k8s-app=kube-dns')).toBe(
    "/etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'kubernets'\n",
  );
});

test('health ports only answer at their bind address, and a probe without a host still passes', async () => {
  const { cluster, change, kubectl, on, notes } = newCluster();
  const answersAt = async (node: string, address: string): Promise<string> => {
    const urls = [`http://${address}:2381`, `https://${address}:10257`, `https://${address}:10259`];
    return on(node, urls.map((url) => `curl -sk ${url}/healthz; echo " $?"`).join('; '));
  };
  expect(await answersAt('control-plane', '127.0.0.1')).toBe('ok 0\nok 0\nok 0\n');
  expect(await answersAt('node-1', 'control-plane')).toBe(' 7\n 7\n 7\n');

  await change('control-plane', `sed -i /host:/d ${MANIFESTS}/etcd.yaml ${MANIFESTS}/kube-scheduler.yaml`);
  await change('control-plane', `sed -i s/=127.0.0.1/=0.0.0.0/ ${MANIFESTS}/kube-controller-manager.yaml`);
  await cluster.sleep('20s');
  expect(await answersAt('node-1', 'control-plane')).toBe(' 7\nok 0\n 7\n');
  expect(await kubectl('get events -A --field-selector reason=Unhealthy')).toContain('No resources found');
  expect(notes).toEqual(
    ['etcd', 'kube-scheduler'].map((name) => expect.stringContaining(`${name} names no host`)),
  );
});
