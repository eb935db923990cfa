// @module-tag slow
/**
 * Tests values that the API server accepts, but that the kubelet, runc or the kernel rejects or truncates.
 */
import { expect, test } from 'vitest';
import { Pods } from '../containerd/pods.ts';

const warnings = (pods: Pods): Promise<string> =>
  pods.kubectl('get events --field-selector type=Warning -o jsonpath={..message}');

test.for([
  ['ip_local_port_range', '2000 60000', '"2000 60000"'],
  ['ip_local_port_range', '2000 2000', '2001 2000'],
  ['ip_unprivileged_port_start', '65535', '65536'],
  ['ip_local_reserved_ports', '80,1024-15999', '1024 15999'],
  ['tcp_keepalive_time', '60', '60s'],
] as const)('the sysctl %s takes %s, but not %s', async ([name, ...values]) => {
  const pods = new Pods();
  for (const [index, value] of values.entries())
    await pods.run(`p${index}`, {}, { securityContext: { sysctls: [{ name: `net.ipv4.${name}`, value }] } });
  expect([pods.status('p0')?.ready, pods.status('p1')?.ready]).toEqual([true, false]);
  expect(await warnings(pods)).toContain(`write /proc/sys/net/ipv4/${name}: invalid argument`);
});

test.for([
  ['a..b', undefined],
  ['', 'missing value for PART'],
  ['/a', 'error SubPath `/a` must not be an absolute path'],
  ['a/..', "unable to provision SubPath `a/..`: must not contain '..'"],
] as const)('a subPathExpr is validated after it expands to "%s"', async ([value, message]) => {
  const volumeMounts = [{ name: 'logs', mountPath: '/logs', subPathExpr: '$(PART)' }];
  const pods = await new Pods().run(
    'web',
    { env: [{ name: 'PART', value }], volumeMounts },
    { volumes: [{ name: 'logs', emptyDir: {} }] },
  );
  expect(pods.status('web')?.state?.waiting).toEqual(
    message && { reason: 'CreateContainerConfigError', message },
  );
});

test('runc refuses a relative workingDir', async () => {
  const pods = await new Pods().run('web', { image: 'nginx', workingDir: 'app' });
  expect(await warnings(pods)).toContain('runc create failed: Cwd must be an absolute path');
});

test('the hostname, name servers and search domains are truncated to their limits', async () => {
  const short = 'a'.repeat(62);
  const searches = Array.from({ length: 30 }, (_, index) => `s${index}.example`);
  const dnsConfig = { nameservers: ['192.0.2.1', '192.0.2.2', '192.0.2.3'], searches };
  const pods = await new Pods().run(`${short}-b`, { name: 'web' }, { dnsConfig });
  expect(await pods.sh(`${short}-b`, 'hostname; tail -n 1 /etc/hosts | cut -f 2')).toBe(`${short}\n${short}`);
  expect(await pods.sh(`${short}-b`, 'cat /etc/resolv.conf')).toMatch(/s28.example\n.*192.0.2.2\noptions/s);
  expect(await warnings(pods)).toContain('the applied nameserver line is: 10.96.0.10 192.0.2.1 192.0.2.2');
});

test('exec works while a postStart hook runs', async () => {
  const pods = await new Pods().run('web', { lifecycle: { postStart: { sleep: { seconds: 25 } } } });
  expect(pods.status('web')?.state?.waiting?.reason).toBe('ContainerCreating');
  expect(await pods.sh('web', 'echo inside')).toBe('inside');
});
