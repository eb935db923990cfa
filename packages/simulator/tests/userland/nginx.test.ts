/** Tests the official nginx image: its setup script (/docker-entrypoint.sh), and running as a daemon. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { Cluster, type ConfigMap, host, type Pod } from '../../src/index.ts';

// biome-ignore lint/suspicious/noTemplateCurlyInString: envsubst fills it in
const template = 'server { server_name $host; location / { return 200 "Today: ${SOUP}, $SOUP"; } }';

/** Creates a cluster whose nginx Pod mounts a configuration template, and waits five seconds. */
async function startNginx(program: object, text = template, defaultMode = 0o644): Promise<Cluster> {
  const cluster = new Cluster();
  const metadata = { name: 'web' };
  const data = { 'default.conf.template': text, 'notes.txt': 'not a template' };
  await cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data } as ConfigMap);
  const volumeMounts = [{ name: 'templates', mountPath: '/etc/nginx/templates' }];
  const env = [{ name: 'SOUP', value: 'tomato' }];
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: {
      restartPolicy: 'Never',
      containers: [{ name: 'web', image: 'nginx', env, volumeMounts, ...program }],
      volumes: [{ name: 'templates', configMap: { name: 'web', defaultMode } }],
    },
  } as Pod);
  await cluster.sleep('5s');
  return cluster;
}

const fetchPage = async (cluster: Cluster): Promise<string> =>
  (await cluster.kubectl('exec web -- curl -s localhost')).stdout;

test.each([
  ['nginx, as in the image', {}],
  ['nginx-debug', { args: ['nginx-debug', '-g', 'daemon off;'] }],
  ['the script as the command', { command: ['/docker-entrypoint.sh', 'nginx', '-g', 'daemon off;'] }],
])('%s: the setup script fills in the template', async (_, program) => {
  const cluster = await startNginx(program);
  expect(await fetchPage(cluster)).toBe('Today: tomato, tomato');
  expect((await cluster.kubectl('logs web')).stdout).toContain(
    '20-envsubst-on-templates.sh: Running envsubst on /etc/nginx/templates/default.conf.template to /etc/nginx/conf.d/default.conf\n',
  );
  const written = await cluster.kubectl('exec web -- cat /etc/nginx/conf.d/default.conf');
  expect(written.stdout).toContain('server_name $host;');
});

test('nginx -T prints the configuration', async () => {
  expect((await (await startNginx({})).kubectl('exec web -- nginx -T')).stdout).toContain(
    '# configuration file /etc/nginx/conf.d/default.conf:\nserver { server_name $host;',
  );
});

test('the template is ignored if the command bypasses the setup script', async () => {
  expect(await fetchPage(await startNginx({ command: ['nginx', '-g', 'daemon off;'] }))).toContain(
    'Welcome to nginx!',
  );
});

test.each([
  { args: ['nginx'] },
  { args: ['nginx-debug'] },
  { command: ['nginx'] },
  { command: ['/docker-entrypoint.sh'] },
])('%j: the container exits with code 0', async (program) => {
  const cluster = await startNginx(program);
  expect(cluster.pod('web')?.status.containerStatuses?.[0]?.state?.terminated).toMatchObject({
    exitCode: 0,
    reason: 'Completed',
  });
});

test('nginx rejects a -g directive without a semicolon', async () => {
  const cluster = await startNginx({ args: ['nginx', '-g', 'daemon off'] });
  expect(cluster.pod('web')?.status.containerStatuses?.[0]?.state?.terminated?.exitCode).toBe(1);
  expect((await cluster.kubectl('logs web')).stdout).toContain(
    'unexpected end of parameter, expecting ";" in command line',
  );
});

test('nginx keeps running in the background when a shell starts it', async () => {
  const cluster = await startNginx({ command: ['sh', '-c', 'nginx; sleep 1000'] });
  expect(await fetchPage(cluster)).toContain('Welcome to nginx!');
});

const PORT = `\${PORT:-8090}`;

test.each([
  [`server { listen ${PORT}; }`, `invalid port in "${PORT}" of the "listen" directive`],
  [`server { listen [::]:${PORT}; }`, `invalid port in "[::]:${PORT}" of the "listen" directive`],
  [`upstream app { server app:${PORT}; }`, `invalid port in upstream "app:${PORT}"`],
  [
    `server { location / { proxy_pass http://app:${PORT}; } }`,
    'the closing bracket in "PORT" variable is missing',
  ],
  [`keepalive_timeout ${PORT};`, '"keepalive_timeout" directive invalid value'],
])(
  'envsubst leaves a variable with a default unexpanded, and nginx rejects it: %s',
  async (text, message) => {
    const { stdout } = await (await startNginx({}, text)).kubectl('logs web');
    expect(stdout).toContain(`[emerg] ${message} in /etc/nginx/conf.d/default.conf:1`);
  },
);

test.each([
  ['/5-a.sh', 0o755, /Launching \S+5-a.sh\n.*Launching \S+10-listen/, true],
  ['/40-a.envsh', 0o755, /Sourcing \S+40-a.envsh\n.*Configuration complete/, true],
  ['/40-a.sh', 0o644, /Ignoring \S+40-a.sh, not executable/, false],
  ['/a.txt', 0o755, /Ignoring \S+a.txt\n/, false],
  ['', 0o755, /^\S+ No files found in \S+ skipping configuration\n\d/, false],
])(
  'a mount at /docker-entrypoint.d%s is logged, and a script that would run gets a note',
  async (file, mode, log, hasNote) => {
    const mountPath = `/docker-entrypoint.d${file}`;
    const volumeMounts = [{ name: 'templates', mountPath, ...(file && { subPath: 'notes.txt' }) }];
    const note = vi.spyOn(host, 'note').mockImplementation(() => {});
    onTestFinished(() => note.mockRestore());
    const cluster = await startNginx({ volumeMounts }, template, mode);
    const { stdout } = await cluster.kubectl('logs web');
    expect(stdout).toMatch(log);
    expect(JSON.stringify(note.mock.calls).includes(`your script ${mountPath}`)).toBe(hasNote);
  },
);

test('NGINX_ENTRYPOINT_QUIET_LOGS silences the setup scripts, which still run', async () => {
  const cluster = await startNginx({ env: [{ name: 'NGINX_ENTRYPOINT_QUIET_LOGS', value: '1' }] });
  expect((await cluster.kubectl('logs web')).stdout).not.toContain('.sh:');
  expect(await fetchPage(cluster)).toContain('Today:');
});

test.each([
  ['server { listen tcp://10.96.0.5:80; }', 'invalid host in "tcp://10.96.0.5:80" of the "listen" directive'],
  [
    'server { listen [::]:tcp://10.96.0.5:80; }',
    'invalid host in "[::]:tcp://10.96.0.5:80" of the "listen" directive',
  ],
  ['server { listen 80/tcp; }', 'invalid host in "80/tcp" of the "listen" directive'],
  ['server { listen :80; }', 'no host in ":80" of the "listen" directive'],
  ['upstream app { server tcp://10.96.0.5:80; }', 'invalid host in upstream "tcp://10.96.0.5:80"'],
  [
    'server { location / { proxy_pass http://app:tcp://10.96.0.5:80; } }',
    'invalid port in upstream "app:tcp://10.96.0.5:80"',
  ],
])('nginx refuses a malformed address: %s', async (text, message) => {
  const { stdout } = await (await startNginx({}, text)).kubectl('logs web');
  expect(stdout).toContain(`[emerg] ${message} in /etc/nginx/conf.d/default.conf:1`);
});
