// @module-tag slow
/** Tests that nginx and the other simulated servers follow their configuration. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

/**
 * Starts an nginx Pod with this configuration, and two backend Services: `api`, and `empty`, which has no
 * endpoints. Returns the cluster, and a function that runs curl in the nginx Pod.
 */
async function withNginx(configuration: string) {
  const cluster = new Cluster({ nodes: 1 });
  await cluster.kubectl('run api --image hashicorp/http-echo --port 5678 --expose -- -text=api');
  await cluster.kubectl('create service clusterip empty --tcp 80');
  await cluster.kubectl('create configmap site --from-file site.conf', {
    files: { 'site.conf': configuration },
  });
  const spec = {
    containers: [
      { name: 'web', image: 'nginx', volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }] },
    ],
    volumes: [{ name: 'site', configMap: { name: 'site' } }],
  };
  await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec });
  await cluster.sleep('8s');
  const curl = async (args: string): Promise<string> => {
    const { stdout, stderr } = await cluster.kubectl(`exec web -- curl -sS ${args}`);
    return stdout + stderr;
  };
  return { cluster, curl };
}

test('nginx matches a request to a location block, and follows its directives', async () => {
  const { curl } = await withNginx(`
    upstream both { server 127.0.0.1:81; server api:5678; }
    server { listen 81; return 200 "$request_uri $http_host $http_x_real_ip\\n"; }
    server {
      root /usr/share/nginx/html;
      location /api { proxy_pass http://api:5678; }
      location /both { proxy_pass http://both; }
      location /strip/ { proxy_pass http://127.0.0.1:81/v1/; proxy_set_header X-Real-IP $remote_addr; }
      location /empty { proxy_pass http://empty; }
      location /lost { proxy_pass http://api:1; }
      location /loop { proxy_pass http://127.0.0.1; }
      location /app { try_files $uri /index.html; }
      location /files/ { alias /usr/share/nginx/html/; }
      location /old { return 301 /api; }
      location ~ \\.php$ { return 403; }
    }`);
  expect(await curl('localhost/api')).toBe('api\n');
  expect(await curl('localhost/both')).toBe('/both both \n');
  expect(await curl('localhost/both')).toBe('api\n');
  expect(await curl('localhost/strip/a?b')).toBe('/v1/a?b 127.0.0.1:81 127.0.0.1\n');
  expect(await curl('localhost/empty')).toContain('502 Bad Gateway');
  expect(await curl('localhost/lost')).toContain('504 Gateway Time-out');
  expect(await curl('-m 2 localhost/lost')).toContain('curl: (28)');
  expect(await curl('-i localhost/loop')).toContain('500 Internal Server Error');
  expect(await curl('localhost/app/route')).toContain('Welcome to nginx!');
  expect(await curl('localhost/files/50x.html')).toContain('An error occurred.');
  expect(await curl('-L localhost/old')).toBe('api\n');
  expect(await curl('localhost/api/a.php')).toContain('403 Forbidden');
});

test('nginx finds a server by any of its names, and redirects to its own scheme and port', async () => {
  const { curl } = await withNginx(`
    server { location =/healthz { return 200 ok; } }
    server { server_name a.example; server_name .B.example; return 200 b; }
    server { listen 8080; return 302 /new; }
    server { listen 443 ssl; ssl_certificate a.crt; return 302 /new; }`);
  expect(await curl('0.0.0.0/healthz')).toBe('ok');
  expect(await curl('-H Host:b.example localhost')).toBe('b');
  expect(await curl('-i -H Host:shop localhost:8080')).toContain('Location: http://shop:8080/new');
  expect(await curl('-ik https://localhost')).toContain('Location: https://localhost/new');
});

test.each([
  [
    'server { location / { proxy_pass http://nope; } }',
    'host not found in upstream "nope" in /etc/nginx/conf.d/site.conf:1',
  ],
  [
    'server { root /a\n index a; }',
    'invalid number of arguments in "root" directive in /etc/nginx/conf.d/site.conf:2',
  ],
  ['events {}\nhttp {}', '"events" directive is not allowed here in /etc/nginx/conf.d/site.conf:1'],
  ['user nginx;', '"user" directive is not allowed here'],
  ['location / {}', '"location" directive is not allowed here'],
  ['server { proxy_pass http://api; }', '"proxy_pass" directive is not allowed here'],
  ['server { root /a;\n root /b; }', '"root" directive is duplicate in /etc/nginx/conf.d/site.conf:2'],
  [
    'server { listen 80\n location / {} }',
    'directive "listen" is not terminated by ";" in /etc/nginx/conf.d/site.conf:2',
  ],
  ['server { location /; }', 'directive "location" has no opening "{"'],
  ['server { return 200 hello world; }', 'invalid number of arguments in "return" directive'],
  ['server { listen $PORT; }', 'host not found in "$PORT" of the "listen" directive'],
  ['server { location = / {} location =/ {} }', 'duplicate location "/"'],
  ['sendfile yes;', 'invalid value "yes" in "sendfile" directive'],
  ['server { listen 10.9.9.9:80; }', 'bind() to 10.9.9.9:80 failed (99: Cannot assign requested address)'],
])("nginx doesn't start with %s", async (configuration, message) => {
  const { cluster } = await withNginx(configuration);
  expect((await cluster.kubectl('logs web')).stdout).toContain(`nginx: [emerg] ${message}`);
});

test.each([
  ['python', 'python -m http.server --bind 127.0.0.1 8080'],
  ['busybox', 'httpd -f -p 127.0.0.1:8080'],
  ['redis', 'redis-server --port 8080 --bind 127.0.0.1'],
  ['hashicorp/http-echo', '/http-echo -listen=localhost:8080'],
  ['node', `node -e "createServer().listen(8080, '127.0.0.1')"`],
  [
    'nginx',
    `bash -c 'sed -i "s/ 80;/ 127.0.0.1:8080;/" /etc/nginx/conf.d/default.conf; nginx -g "daemon off;"'`,
  ],
])('%s on 127.0.0.1 is only reachable inside its Pod', async (image, command) => {
  const cluster = new Cluster({ nodes: 1 });
  const probe = '{"spec":{"containers":[{"name":"app","readinessProbe":{"tcpSocket":{"port":8080}}}]}}';
  await cluster.kubectl(
    `run app --image ${image} --override-type strategic --overrides '${probe}' --command -- ${command}`,
  );
  await cluster.until({ pod: 'app', phase: 'Running' });
  const address = cluster.pod('app')?.status.podIP;
  const script = `nc -z 127.0.0.1 8080; echo $?; nc -z ${address} 8080; echo $?`;
  await cluster.kubectl(`debug app --image busybox -c look -- sh -c '${script}'`);
  await cluster.sleep('15s');
  expect((await cluster.kubectl('logs app -c look')).stdout).toBe('0\n1\n');
  expect((await cluster.kubectl('events')).stdout).toContain(
    `dial tcp ${address}:8080: connect: connection refused`,
  );
});
