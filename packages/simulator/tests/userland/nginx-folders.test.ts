/** Tests which temporary folders nginx makes, and in which order. The messages are from a real nginx. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { createPod, output } from '../kubelet/pods.ts';

/** Runs a container with a read-only root, and returns its log. */
async function logOf(container: object, configuration = ''): Promise<string> {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('create configmap site --from-file nginx.conf', {
    files: { 'nginx.conf': configuration },
  });
  await createPod(cluster, 'web', {
    restartPolicy: 'Never',
    containers: [
      {
        name: 'web',
        securityContext: { readOnlyRootFilesystem: true },
        volumeMounts: [{ name: 'site', mountPath: '/site' }],
        ...container,
      },
    ],
    volumes: [{ name: 'site', configMap: { name: 'site' } }],
  });
  await cluster.sleep('10s');
  return output(cluster, 'logs web');
}

test('the unprivileged image fails at the first folder that its configuration names', async () => {
  expect(await logOf({ image: 'nginxinc/nginx-unprivileged' })).toContain(
    'nginx: [emerg] mkdir() "/tmp/proxy_temp" failed (30: Read-only file system)',
  );
});

test.each([
  ['scgi_temp_path /tmp/s; proxy_temp_path /tmp/p; server {}', 'mkdir() "/tmp/s" failed'],
  ['server { location / { uwsgi_temp_path /tmp/u; } } scgi_temp_path /tmp/s;', 'mkdir() "/tmp/u" failed'],
  ['proxy_cache_path /tmp/c keys_zone=c:1m; scgi_temp_path /tmp/s;', 'mkdir() "/tmp/c" failed'],
  ['proxy_temp_path p/ 1 2;', 'mkdir() "/etc/nginx/p" failed'],
  ['server { client_body_temp_path /dev/shm/b; }', 'mkdir() "/var/cache/nginx/proxy_temp" failed'],
  ['proxy_temp_path /tmp; proxy_temp_path /run;', '"proxy_temp_path" directive is duplicate'],
  ['', 'open() "/run/nginx.pid" failed'],
])('with http { %s }, nginx reports %s', async (http, message) => {
  const container = { image: 'nginx', command: ['nginx', '-c', '/site/nginx.conf'] };
  expect(await logOf(container, `events {} http { ${http} }`)).toContain(`nginx: [emerg] ${message}`);
});

test('nginx -t accepts the syntax, and then tries the PID file before the folders', async () => {
  expect(await logOf({ image: 'nginx', command: ['nginx', '-t'] })).toMatch(
    /syntax is ok\n.*open\(\) "\/run\/nginx.pid" failed/,
  );
});
