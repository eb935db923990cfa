/** Tests the node commands that people practice for the CKA exam, entered as in the page's terminal. */

import { Pods } from '@one-pod/simulator/internal/tests/containerd/pods.ts';
import { expect, test } from 'vitest';
import type { Cluster, PromptAnswer } from '#engine';
import { parseTerminalCommand } from '../../../src/browser/state/terminal/command-lines.ts';

/** Enters a line in the terminal. Returns its output, including any file that it opens in the editor. */
async function enterLine(cluster: Cluster, line: string): Promise<string> {
  const typed = parseTerminalCommand(line);
  if (typed.kind === 'refused') return typed.words;
  if (typed.kind !== 'kubectl') throw new Error(`The page doesn't send ${line} to the cluster.`);
  let opened = '';
  const answer = await cluster.prompt({ kind: 'kubectl', line: typed.line }, async ({ opens }) => {
    opened ||= opens?.text ?? '';
    return 'go on';
  });
  const { stdout, stderr, login } = answer as PromptAnswer;
  return `${opened}${stdout}${stderr}${login?.sign ?? ''}`.trimEnd();
}

/** Creates a cluster in which node-1 has nginx behind NodePort 30400, and a container that has failed. */
async function withTwoPods(): Promise<Pods> {
  const pods = await new Pods().run('web', { image: 'nginx' });
  await pods.run('job', { command: ['sh', '-c', 'seq 5; exit 3'] }, { restartPolicy: 'Never' });
  await pods.kubectl('label pod web app=web');
  await pods.kubectl('create service nodeport web --tcp 80 --node-port 30400');
  return pods;
}

test('common node administration commands work, or say that they are not simulated', async () => {
  const pods = await withTwoPods();
  const id = (await pods.ssh('crictl ps -aq --name job')).slice(0, 5);
  await pods.ssh('systemctl disable --now containerd');
  const lines: readonly (readonly [line: string, answer: RegExp])[] = [
    ['ssh node-1', /^root@node-1:~#$/],
    ['ssh node-1 systemctl is-enabled containerd kubelet', /^disabled\nenabled$/],
    ['ssh node-1 systemctl list-units --all', /containerd.service +loaded inactive dead/],
    ['ssh node-1 sudo systemctl enable --now containerd', /^Created symlink .*containerd.service'.$/],
    ['ssh node-1 systemctl is-active containerd kubelet', /^active\nactive$/],
    ['ssh node-1 systemctl daemon-reload', /^$/],
    ['ssh node-1 systemctl cat kubelet', /^# \/usr\/lib\/systemd\/system\/kubelet.service\n\[Unit\]/],
    ['ssh node-1 journalctl -u kubelet --since "5 min ago" --no-pager', /systemd\[1\]: Started kubelet/],
    [`ssh node-1 crictl logs --tail 3 ${id}`, /^3\n4\n5$/],
    [`ssh node-1 "crictl inspect ${id} | grep -i exit"`, /"exitCode": 3,/],
    ['ssh node-1 service kubelet restart', /^$/],
    ['ssh node-1 systemctl status kubelet', /active \(running\) since .*; 0s ago.*Stopped kubelet/s],
    ['ssh node-1 vi /var/lib/kubelet/config.yaml', /^kind: KubeletConfiguration$/m],
    ['ssh node-1 ss -tlnp', /^LISTEN .* 0\.0\.0\.0:10250 .*users:\(\("kubelet",pid=\d+/m],
    ['ssh node-1 curl -s localhost:10248/healthz', /^ok$/],
    ['ssh node-1 sudo -i', /^You're already root.$/],
    ['ssh root@172.18.0.3 hostname', /^node-1$/],
    ['ssh 172.18.9.9', /^ssh: connect to host 172.18.9.9 port 22: No route to host/],
    ['ssh node-1 "cd /tmp; echo a > f; echo aa > g; sed -i.bak s/a/b/ f g; cat f f.bak g"', /^b\na\nba$/],
    [
      'ssh node-1 "seq 4 > f; seq 2 6 | sed s/3/x/ > g; diff f g"',
      /^1d0\n< 1\n3c2\n< 3\n---\n> x\n4a4,5\n> 5\n> 6$/,
    ],
    ['ssh node-1 "kubectl get pod web -o json | jq .status.phase"', /^"Running"$/],
    ['ssh node-1 ls /var/log/containers/', /^job_default_\w+-[0-9a-f]{64}\.log$/m],
    ['ssh node-1 "tail -n 1 /var/log/containers/job_*"', / stdout F 5$/],
    ['ssh node-1 free -m', /^Mem: +16000 +2048 /m],
    ['echo a1 b a2 | grep -o a.', /^a1\na2$/],
    ['hostname', /^workstation$/],
    ['alias k=kubectl', /^$/],
    ['alias ll="ls -l"', /^alias isn't simulated/],
    ['ssh control-plane kubeadm certs check-expiration', /^kubeadm isn't simulated/],
    ['ssh control-plane etcdctl snapshot save /tmp/s.db', /^etcdctl isn't simulated/],
    ['ssh control-plane sudo ETCDCTL_API=3 etcdctl member list', /^etcdctl isn't simulated/],
    ['ssh node-1 sudo apt-get install -y kubelet', /^apt-get isn't simulated/],
    ['ssh node-1 systemctl mask kubelet', /^systemctl mask isn't simulated/],
    ['ssh node-1 ./missing.sh', /not found$/],
    ['ssh etcd-1 sudo service etcd status', /active \(running\)/],
    ['ssh nowhere', /You can reach control-plane, node-1, /],
    ['helm list', /^helm isn't simulated/],
    ['get pods | htop', /^htop isn't simulated/],
    ['service kubelet restart', /^service runs on a node/],
    ['curl node-1:30400', /Welcome to nginx/],
    ['ssh node-1 curl node-2:30400', /Welcome to nginx/],
    ['curl node-9:30400', /Could not resolve host: node-9/],
  ];
  for (const [line, answer] of lines) expect.soft(await enterLine(pods.cluster, line), line).toMatch(answer);
});

test('crictl filters its lists', async () => {
  const pods = await withTwoPods();
  const names = (flags: string): Promise<string> =>
    pods.ssh(`crictl ps ${flags} | grep -oE 'web|job' | uniq | xargs`);
  expect(await names('')).toBe('web');
  expect(await names('-a')).toBe('job web');
  expect(await names('--state exited')).toBe('job');
  expect(await names('-a --pod $(crictl pods -q --name "^w")')).toBe('web');
  expect(await names('-a --label io.kubernetes.pod.name=job')).toBe('job');
  expect(await names('-a --namespace kube-system')).toBe('');
  const template = "--output go-template --template '{{.status.network.ip}}'";
  expect(await pods.ssh(`crictl inspectp ${template} $(crictl pods -q --name web)`)).toBe(
    pods.cluster.pod('web')?.status.podIP,
  );
});

test.each(['rm -f $(crictl ps -q)', 'rmp -f $(crictl pods -q)'])(
  'the kubelet soon replaces what crictl %s removes',
  async (command) => {
    const pods = await new Pods().run('web', { image: 'nginx' });
    const before = await pods.ssh('crictl ps -q');
    expect(await pods.ssh(`crictl rm ${before}`)).toContain('is running, please stop it first');
    await pods.ssh(`crictl ${command}; sleep 5`);
    const after = await pods.ssh('crictl ps -aq');
    expect(after).toMatch(/^\w{64}$/);
    expect(after).not.toBe(before);
  },
);
