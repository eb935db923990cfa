/** Tests the simulated programs in the images that popular tutorials use. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

async function runAndWait(span: string, ...commands: readonly string[]): Promise<Cluster> {
  const cluster = new Cluster();
  for (const command of commands) expect((await cluster.kubectl(command)).stderr).toBe('');
  await cluster.sleep(span);
  return cluster;
}

const output = async (cluster: Cluster, command: string): Promise<string> =>
  (await cluster.kubectl(command)).stdout;

test("kubernetes-bootcamp:v1 prints its Pod's name, and the nonexistent v10 fails to pull", async () => {
  const image = 'gcr.io/google-samples/kubernetes-bootcamp';
  const cluster = await runAndWait('10s', `run app --image ${image}:v1`, `run wrong --image ${image}:v10`);
  expect(await output(cluster, 'logs app')).toMatch(
    /^Kubernetes Bootcamp App Started At: 2026-11-23T.*\| Running On: {2}app \n$/,
  );
  expect(await output(cluster, 'exec app -- curl -s localhost:8080')).toBe(
    'Hello Kubernetes bootcamp! | Running on: app | v=1\n',
  );
  expect(await output(cluster, 'get pod wrong')).toMatch(/ErrImagePull|ImagePullBackOff/);
});

test('the example Job from the Kubernetes docs computes pi', async () => {
  const cluster = await runAndWait(
    '15s',
    "create job pi --image perl:5.34.0 -- perl -Mbignum=bpi -wle 'print bpi(50)'",
  );
  expect(await output(cluster, 'logs job/pi')).toBe('3.1415926535897932384626433832795028841971693993751\n');
});

test('an unreleased nginx version fails to pull', async () => {
  const cluster = await runAndWait('5s', 'run old --image nginx:1.14.2', 'run new --image nginx:1.161');
  expect(await output(cluster, 'get pods --no-headers')).toMatch(/^new .*ImagePull.*\nold +1\/1 +Running/);
});

test('postgres crashes without POSTGRES_PASSWORD', async () => {
  const cluster = await runAndWait(
    '10s',
    'run a --image postgres',
    'run b --image postgres --env POSTGRES_PASSWORD=x',
  );
  expect(await output(cluster, 'get pods --no-headers')).toMatch(
    /^a +0\/1 +(Error|CrashLoopBackOff).*\nb +1\/1 +Running/,
  );
});

test('redis-cli gets the value that it set', async () => {
  const cluster = await runAndWait('10s', 'run redis --image redis');
  expect(await output(cluster, 'exec redis -- redis-cli set color blue')).toBe('OK\n');
  expect(await output(cluster, 'exec redis -- redis-cli get color')).toBe('"blue"\n');
});

test('postgres and mysql answer common health check commands', async () => {
  const cluster = await runAndWait(
    '60s',
    'run pg --image postgres --env POSTGRES_PASSWORD=x',
    'run my --image mysql --env MYSQL_ROOT_PASSWORD=x',
  );
  expect(await output(cluster, 'exec pg -- pg_isready -U postgres')).toBe(
    '/var/run/postgresql:5432 - accepting connections\n',
  );
  expect(await output(cluster, 'exec pg -- pg_isready -h localhost -p 5433')).toBe(
    'localhost:5433 - no response\n',
  );
  expect(await output(cluster, 'exec my -- mysqladmin ping -u root -px')).toBe('mysqld is alive\n');
  expect(await output(cluster, "exec my -- mysql -h 127.0.0.1 -e 'SELECT 1'")).toBe('1\n1\n');
  expect(await output(cluster, "exec pg -- psql -U postgres -c 'select 1'")).toContain('(1 row)');
});

test('a program that uses more memory than its limit is killed', async () => {
  const overrides = JSON.stringify({
    spec: {
      containers: [
        {
          name: 'a',
          image: 'polinux/stress',
          command: ['stress', '--vm', '1', '--vm-bytes', '250M'],
          resources: { limits: { memory: '100Mi' } },
        },
      ],
    },
  });
  const cluster = await runAndWait(
    '10s',
    `run a --image polinux/stress --restart Never --overrides '${overrides}'`,
  );
  expect(cluster.pod('a')?.status.containerStatuses?.[0]?.state?.terminated).toMatchObject({
    reason: 'OOMKilled',
    exitCode: 137,
  });
});

test("Python's http.server serves a folder, and external hosts return a placeholder page", async () => {
  const cluster = await runAndWait(
    '10s',
    "run files --image python -- sh -c 'cd /tmp; echo hi > a.txt; python3 -m http.server 8080'",
    'run tools --image busybox -- sleep 1000',
  );
  const ip = cluster.pod('files')?.status.podIP;
  expect(await output(cluster, `exec tools -- wget -qO- ${ip}:8080/a.txt`)).toBe('hi\n');
  expect(await output(cluster, `exec tools -- sh -c 'wget -qO /dev/null ${ip}:8080/a.txt; echo $?'`)).toBe(
    '0\n',
  );
  expect(await output(cluster, 'exec tools -- wget -qO- http://neverssl.com/online')).toContain(
    'One Pod has no internet',
  );
});
