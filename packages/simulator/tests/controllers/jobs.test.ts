/** Tests the Job and CronJob controllers. */
import { expect, test } from 'vitest';
import type { Cluster, Pod } from '#engine';
import type { CronJob, Job } from '../../src/api/generated/batch-v1.ts';
import { formatIndexes, parseIndexes } from '../../src/controllers/job/job-indexes.ts';
import { controllerWrites, createClusterWith, eventsAbout, get, list, patch } from './test-cluster.ts';

/** Returns a Job's YAML. `spec` has extra lines for the Job's spec, indented by two spaces. */
const job = (command: string, spec = '', restartPolicy = 'Never'): string => `
apiVersion: batch/v1
kind: Job
metadata: {name: task}
spec:
  template:
    spec:
      restartPolicy: ${restartPolicy}
      containers: [{name: c, image: busybox, command: [sh, -c, "${command}"]}]
${spec}`;

const path = '/apis/batch/v1/namespaces/default/jobs/task';
const task = (cluster: Cluster): Promise<Job> => get<Job>(cluster, path);
const pods = (cluster: Cluster): Promise<readonly Pod[]> => list<Pod>(cluster, '/api/v1/pods');
const conditions = ({ status }: Job): string[] =>
  (status?.conditions ?? []).map(({ type, status, reason }) => `${type}=${status} ${reason}`);
const creationSeconds = (cluster: Cluster): number[] =>
  cluster.trace
    .ofKind('etcd.put')
    .filter(({ data }) => data.key.startsWith('/registry/pods/') && data.version === 1)
    .map(({ at }) => Math.round(at / 1_000_000));

test('a Job runs a Pod, counts it, and removes its finalizer', async () => {
  const cluster = await createClusterWith(job('sleep 1'));
  await cluster.sleep('10s');
  const { status } = await task(cluster);
  expect(status).toMatchObject({ succeeded: 1, ready: 0, terminating: 0, uncountedTerminatedPods: {} });
  expect(status?.active).toBeUndefined();
  expect(conditions(await task(cluster))).toEqual([
    'SuccessCriteriaMet=True CompletionsReached',
    'Complete=True CompletionsReached',
  ]);
  const [pod] = await pods(cluster);
  expect(pod?.metadata.finalizers).toBeUndefined();
  expect(eventsAbout(cluster, 'Job')).toEqual([
    `SuccessfulCreate: Created pod: ${pod?.metadata.name}`,
    'Completed: Job completed',
  ]);
  expect(controllerWrites(cluster).slice(-3)).toEqual([
    'PUT jobs/task/status 200',
    `PATCH pods/${pod?.metadata.name} 200`,
    'PUT jobs/task/status 200',
  ]);
});

test('a Job retries a failed Pod after 10 and 20 seconds, and fails at its backoffLimit', async () => {
  const cluster = await createClusterWith(job('exit 1', '  backoffLimit: 2'));
  await cluster.sleep('80s');
  const [first = 0, second = 0, third = 0, ...more] = creationSeconds(cluster);
  expect(second - first).toBeGreaterThanOrEqual(10);
  expect(second - first).toBeLessThan(14);
  expect(third - second).toBeGreaterThanOrEqual(20);
  expect(third - second).toBeLessThan(24);
  expect(more).toEqual([]);
  const { status } = await task(cluster);
  expect(status).toMatchObject({ failed: 3 });
  expect(conditions(await task(cluster))).toEqual([
    'FailureTarget=True BackoffLimitExceeded',
    'Failed=True BackoffLimitExceeded',
  ]);
  expect(eventsAbout(cluster, 'Job').at(-1)).toBe(
    'BackoffLimitExceeded: Job has reached the specified backoff limit',
  );
});

test('with restartPolicy OnFailure, container restarts count toward backoffLimit', async () => {
  const cluster = await createClusterWith(job('exit 1', '  backoffLimit: 2', 'OnFailure'));
  await cluster.sleep('2m');
  expect(creationSeconds(cluster)).toHaveLength(1);
  expect(conditions(await task(cluster))).toContain('Failed=True BackoffLimitExceeded');
});

test('an Indexed Job runs a Pod for each index, and passes the index to it', async () => {
  const spec = '  completions: 5\n  parallelism: 2\n  completionMode: Indexed';
  const cluster = await createClusterWith(job('sleep 1', spec));
  await cluster.sleep('30s');
  expect((await task(cluster)).status).toMatchObject({ succeeded: 5, completedIndexes: '0-4' });
  const createdPods = await pods(cluster);
  expect(createdPods.map(({ metadata }) => metadata.generateName).sort()).toEqual(
    [0, 1, 2, 3, 4].map((index) => `task-${index}-`),
  );
  const third = createdPods.find(({ metadata }) => metadata.generateName === 'task-3-');
  expect(third?.spec.hostname).toBe('task-3');
  expect(third?.spec.containers[0]?.env?.[0]).toEqual({
    name: 'JOB_COMPLETION_INDEX',
    valueFrom: {
      fieldRef: expect.objectContaining({
        fieldPath: "metadata.labels['batch.kubernetes.io/job-completion-index']",
      }),
    },
  });
});

test.each([
  [[], ''],
  [[3], '3'],
  [[0, 1], '0,1'],
  [[7, 4, 5, 6, 1], '1,4-7'],
])('the indexes %j are listed as %j', (indexes, text) => {
  expect(formatIndexes(new Set(indexes))).toBe(text);
  expect([...parseIndexes(text, 10)].sort()).toEqual([...indexes].sort());
});

test('with backoffLimitPerIndex, a Job fails after each index has used up its retries', async () => {
  const spec = '  completions: 3\n  parallelism: 3\n  completionMode: Indexed\n  backoffLimitPerIndex: 1';
  const cluster = await createClusterWith(job('exit 1', spec));
  await cluster.sleep('60s');
  const { status } = await task(cluster);
  expect(status).toMatchObject({ failed: 6, failedIndexes: '0-2' });
  expect(conditions(await task(cluster))).toContain('Failed=True FailedIndexes');
});

test('a failure policy can end a Job at once', async () => {
  const rule = '{action: FailJob, onExitCodes: {operator: In, values: [42]}}';
  const cluster = await createClusterWith(job('exit 42', `  podFailurePolicy: {rules: [${rule}]}`));
  await cluster.sleep('20s');
  const [pod] = await pods(cluster);
  const message = `Container c for pod default/${pod?.metadata.name} failed with exit code 42 matching FailJob rule at index 0`;
  expect((await task(cluster)).status?.conditions?.at(-1)).toMatchObject({
    type: 'Failed',
    reason: 'PodFailurePolicy',
    message,
  });
});

test('a Job that takes longer than activeDeadlineSeconds fails, and its Pod is deleted', async () => {
  const cluster = await createClusterWith(job('sleep 3600', '  activeDeadlineSeconds: 5'));
  await cluster.sleep('60s');
  expect(conditions(await task(cluster))).toContain('Failed=True DeadlineExceeded');
  expect(await pods(cluster)).toEqual([]);
});

test('a suspended Job has no Pods until it’s resumed', async () => {
  const cluster = await createClusterWith(job('sleep 1', '  suspend: true'));
  await cluster.sleep('5s');
  expect(await pods(cluster)).toEqual([]);
  expect(conditions(await task(cluster))).toEqual(['Suspended=True JobSuspended']);
  await patch(cluster, path, { spec: { suspend: false } });
  await cluster.sleep('10s');
  expect(conditions(await task(cluster))).toEqual([
    'Suspended=False JobResumed',
    'SuccessCriteriaMet=True CompletionsReached',
    'Complete=True CompletionsReached',
  ]);
});

test('a Job’s Pods are removed when it’s deleted or its TTL expires', async () => {
  const cluster = await createClusterWith(job('sleep 3600'));
  await cluster.sleep('5s');
  await cluster.kubectl('delete job task');
  await cluster.sleep('40s');
  expect(await pods(cluster)).toEqual([]);
  const other = await createClusterWith(job('sleep 1', '  ttlSecondsAfterFinished: 30'));
  await other.sleep('20s');
  expect(await pods(other)).toHaveLength(1);
  await other.sleep('30s');
  expect([...(await list(other, '/apis/batch/v1/jobs')), ...(await pods(other))]).toEqual([]);
});

const cronJob = (spec = ''): string => `
apiVersion: batch/v1
kind: CronJob
metadata: {name: hello}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers: [{name: c, image: busybox, command: [sh, -c, "sleep 90"]}]
${spec}`;
const jobs = (cluster: Cluster): Promise<readonly Job[]> => list<Job>(cluster, '/apis/batch/v1/jobs');

test('a CronJob starts a Job each minute, and names it after the minute', async () => {
  const cluster = await createClusterWith(cronJob());
  // The run begins at 21:24:28, so the first full minute comes after 32 seconds.
  await cluster.sleep('31s');
  expect(await jobs(cluster)).toEqual([]);
  await cluster.sleep('62s');
  const [first, second] = await jobs(cluster);
  const minute = Math.floor(Date.UTC(2026, 10, 23, 21, 25) / 60_000);
  expect([first?.metadata.name, second?.metadata.name]).toEqual([`hello-${minute}`, `hello-${minute + 1}`]);
  expect(first?.metadata.annotations).toEqual({
    'batch.kubernetes.io/cronjob-scheduled-timestamp': '2026-11-23T21:25:00Z',
  });
  const { status } = await get<CronJob>(cluster, '/apis/batch/v1/namespaces/default/cronjobs/hello');
  expect(status?.lastScheduleTime).toBe('2026-11-23T21:26:00Z');
  expect(status?.active).toHaveLength(2);
});

test('concurrencyPolicy Forbid skips the next Job, and Replace deletes the running one', async () => {
  const forbid = await createClusterWith(cronJob('  concurrencyPolicy: Forbid'));
  await forbid.sleep('100s');
  expect(await jobs(forbid)).toHaveLength(1);
  expect(eventsAbout(forbid, 'CronJob')).toContain(
    'JobAlreadyActive: Not starting job because prior execution is running and concurrency policy is Forbid',
  );
  const replace = await createClusterWith(cronJob('  concurrencyPolicy: Replace'));
  await replace.sleep('100s');
  expect(await jobs(replace)).toHaveLength(1);
  expect(eventsAbout(replace, 'CronJob').map((event) => event.split(':')[0])).toEqual([
    'SuccessfulCreate',
    'SuccessfulDelete',
    'SuccessfulCreate',
  ]);
});

test('a CronJob deletes old Jobs beyond successfulJobsHistoryLimit', async () => {
  const cluster = await createClusterWith(
    cronJob('  successfulJobsHistoryLimit: 1').replace('sleep 90', 'sleep 1'),
  );
  await cluster.sleep('4m');
  expect(await jobs(cluster)).toHaveLength(1);
});

test("a CronJob's schedule is read in its time zone", async () => {
  // 21:25 UTC is 02:55 in India.
  const cluster = await createClusterWith(
    cronJob('  timeZone: Asia/Kolkata').replace('* * * * *', '55 2 * * tue'),
  );
  await cluster.sleep('40s');
  expect((await jobs(cluster)).map(({ metadata }) => metadata.annotations)).toEqual([
    { 'batch.kubernetes.io/cronjob-scheduled-timestamp': '2026-11-24T02:55:00+05:30' },
  ]);
  const { stderr } = await cluster.kubectl(`patch cronjob hello -p '{"spec":{"timeZone":"Asia/Mumbai"}}'`);
  expect(stderr).toContain('spec.timeZone: Invalid value: "Asia/Mumbai": unknown time zone Asia/Mumbai');
});
