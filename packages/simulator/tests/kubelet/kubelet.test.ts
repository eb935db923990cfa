/**
 * Compares the kubelet with recordings of a real one. It gets each recorded Pod just after binding, and must
 * make the same CRI calls and API writes. Values that vary between runs are ignored.
 */
import { describe, expect, test } from 'vitest';
import { boundPod, TestNode } from './node.ts';
import { loadRecording, maskVaryingValues, type RecordedEntry, type Recording } from './recording.ts';

const requests = ({ timeline }: Recording, verb: string, resource: string): RecordedEntry[] =>
  timeline.filter(
    (entry) =>
      entry.actor === 'kubelet' &&
      entry.kind === 'api-request' &&
      entry.verb === verb &&
      entry.resource === resource,
  );

/** Removes the huge memory limit that the recorded machine's cgroup v1 reported for "no limit". */
const withoutArtefact = (patch: unknown): unknown => {
  const copy = structuredClone(patch) as { status: { resources?: { limits?: { memory?: string } } } };
  if (copy.status.resources?.limits?.memory === '9007199254740988Ki') delete copy.status.resources;
  return copy;
};
const recordedPatches = (recording: Recording): unknown[] =>
  maskVaryingValues(
    requests(recording, 'patch', 'pods/status').map(({ request }) => withoutArtefact(request)),
  );
/** Removes `lastTransitionTime`, because whether a patch includes it depends on sub-second timing. */
const withoutTransitions = (patches: unknown[]): unknown[] =>
  JSON.parse(JSON.stringify(patches, (key, value) => (key === 'lastTransitionTime' ? undefined : value)));

describe('the kubelet, after kubectl run nginx --image nginx,', () => {
  const recording = loadRecording('nginx');
  const node = new TestNode();
  const ran = node.run(async () => {
    node.server.put(boundPod('nginx'));
    await node.sim.sleep('2s');
  });

  test('makes the recorded API writes in order', async () => {
    await ran;
    const writes = recording.writes
      .filter(({ user }) => user === 'system:node:node-1')
      .map(({ verb, resource, reason }) => `${verb} ${resource}${reason ? ` ${reason}` : ''}`);
    expect(node.server.writes).toEqual(writes);
  });

  test('makes the recorded CRI calls, apart from polling', async () => {
    await ran;
    const calls = recording.timeline.filter(({ kind, at }) => kind === 'cri-call' && at < 1300);
    expect(node.criMethods).toEqual(calls.map(({ method }) => method));
  });

  test('sends the recorded configuration of sandbox and container', async () => {
    await ran;
    const request = (method: string): Record<string, unknown> =>
      node.trace.ofKind('cri.called').find(({ data }) => data.method === method)?.data.request as Record<
        string,
        unknown
      >;
    const recorded = (method: string): Record<string, unknown> =>
      recording.timeline.find((entry) => entry.method === method)?.request as Record<string, unknown>;
    // Left out by the engine: empty messages (overhead, usernsOptions, runAsUser) and huge pages.
    // `unified` is for cgroup v2, which the recorded node doesn't have.
    const compact = (value: unknown): unknown =>
      JSON.parse(
        JSON.stringify(maskVaryingValues(value), (key, item) =>
          [
            'overhead',
            'usernsOptions',
            'runAsUser',
            'hugepageLimits',
            'unified',
            'envs',
            'oomScoreAdj',
            'io.kubernetes.container.hash',
          ].includes(key)
            ? undefined
            : item,
        ),
      );
    for (const method of ['RunPodSandbox', 'PullImage', 'CreateContainer'])
      expect(compact(request(method))).toEqual(compact(recorded(method)));
  });

  test('patches the status as was recorded', async () => {
    await ran;
    expect(withoutTransitions(maskVaryingValues(node.statusPatches))).toEqual(
      withoutTransitions(recordedPatches(recording)),
    );
  });

  test('asks for a token bound to the pod', async () => {
    await ran;
    const [token] = node.server.requests.filter(({ path }) => path.endsWith('/token'));
    expect(maskVaryingValues(token?.body)).toEqual(
      maskVaryingValues(requests(recording, 'create', 'serviceaccounts/token')[0]?.request),
    );
  });

  test('posts the recorded Events', async () => {
    await ran;
    const posted = node.server.requests
      .filter(({ path, method }) => method === 'POST' && path.endsWith('/events'))
      .map(({ body }) => body);
    const normalize = (event: unknown): unknown =>
      JSON.parse(
        JSON.stringify(maskVaryingValues(event))
          .replace(/nginx\.[0-9a-f]{16}/g, 'NAME')
          .replace(/in \d+ms \(\d+ms/, 'in N (N'),
      );
    expect(posted.map(normalize)).toEqual(
      requests(recording, 'create', 'events').map(({ request }) => normalize(request)),
    );
  });

  test('takes the median times from timings.json for its CRI calls', async () => {
    await ran;
    const micros = (method: string): number =>
      node.trace.ofKind('cri.answered').find(({ data }) => data.method === method)?.data.micros ?? 0;
    expect(micros('PullImage') / 1_000).toBeCloseTo(306, -1);
    expect(micros('CreateContainer') / 1_000).toBeCloseTo(19, 0);
    expect(micros('StartContainer') / 1_000).toBeCloseTo(90.6, -1);
  });

  test('keeps the trace small, and emits only PLEG checks while idle', async () => {
    await ran;
    expect(node.trace.length).toBeLessThan(190);
    const last = node.trace.events.findLast(({ kind }) => kind !== 'pleg.checked')?.at ?? 0;
    expect(last).toBeLessThan(1_300_000);
  });

  test('gives the same trace for the same seed', async () => {
    await ran;
    const again = new TestNode();
    await again.run(async () => {
      again.server.put(boundPod('nginx'));
      await again.sim.sleep('2s');
    });
    expect(String(again.trace)).toBe(String(node.trace));
  });
});

test('for a cached image, Always only resolves the tag, and IfNotPresent skips the registry', async () => {
  const node = new TestNode();
  const named = (name: string, policy: string) =>
    boundPod('nginx', (pod) => {
      pod.metadata = { ...pod.metadata, name, uid: `${name}-uid` };
      for (const container of pod.spec.containers) container.imagePullPolicy = policy;
    });
  await node.run(async () => {
    node.server.put(named('first', 'Always'));
    await node.sim.sleep('3s');
    const before = node.trace.length;
    node.server.put(named('second', 'Always'));
    await node.sim.sleep('3s');
    const second = node.trace.events.slice(before).filter(({ kind }) => kind === 'registry.requested');
    expect(second.map(({ data }) => (data as { method: string }).method)).toEqual(['HEAD']);
    const then = node.trace.length;
    node.server.put(named('third', 'IfNotPresent'));
    await node.sim.sleep('3s');
    expect(node.trace.events.slice(then).filter(({ kind }) => kind === 'registry.requested')).toEqual([]);
  });
  expect(node.server.pods.get('third')?.status).toMatchObject({ phase: 'Running', podIP: '10.244.1.4' });
  const pulled = node.server.requests
    .filter(({ body }) => (body as { reason?: string })?.reason === 'Pulled')
    .at(-1)?.body as { message: string };
  expect(pulled.message).toBe(
    'Container image "nginx" already present on machine and can be accessed by the pod',
  );
});

test('a node pulls images one at a time, so a small one waits for a big one', async () => {
  const node = new TestNode();
  const running = (name: string, image: string) =>
    boundPod('nginx', (pod) => {
      pod.metadata = { ...pod.metadata, name, uid: `${name}-uid` };
      for (const container of pod.spec.containers) container.image = image;
    });
  await node.run(async () => {
    node.server.put(running('big', 'mongo'));
    await node.sim.sleep('100ms');
    node.server.put(running('small', 'busybox'));
    await node.sim.sleep('30s');
  });
  const pulled = node.server.requests.flatMap(({ body }) => {
    const { reason, message } = (body ?? {}) as { reason?: string; message: string };
    return reason === 'Pulled' ? [message] : [];
  });
  const [, small] = pulled.map((message) => / in ([\d.]+)(m?)s \(([\d.]+)s including/.exec(message) ?? []);
  expect(pulled[0]).toContain('"mongo"');
  expect(small?.[2]).toBe('m');
  expect(Number(small?.[3])).toBeGreaterThan(5);
});

test('a failing Pod is synced every 10 to 15 seconds, however many syncs have failed', async () => {
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(
      boundPod('nginx', (pod) => {
        for (const container of pod.spec.containers) container.imagePullPolicy = 'Never';
      }),
    );
    await node.sim.sleep('2m');
  });
  const syncTimes = node.trace.ofKind('sync.started').map(({ at }) => at / 1_000_000);
  const waits = syncTimes.slice(2).map((at, index) => at - (syncTimes[index + 1] ?? 0));
  expect(waits.length).toBeGreaterThan(7);
  expect(Math.min(...waits)).toBeGreaterThan(10);
  expect(Math.max(...waits)).toBeLessThan(16.1);
});

test('a preloaded image runs without a request to the registry', async () => {
  const node = new TestNode(['my-own-image']);
  await node.run(async () => {
    node.server.put(
      boundPod('nginx', (pod) => {
        for (const container of pod.spec.containers) {
          container.image = 'my-own-image';
          container.imagePullPolicy = 'Never';
        }
      }),
    );
    await node.sim.sleep('3s');
  });
  expect(node.server.pods.get('nginx')?.status.phase).toBe('Running');
  const asked = node.trace.ofKind('registry.requested').filter(({ data }) => !data.uri.includes('/pause/'));
  expect(asked).toEqual([]);
});

test('a deleted Pod is stopped as recorded, and then removed from the API', async () => {
  const recording = loadRecording('scenarios/delete-grace');
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('scenarios/delete-grace', (pod) => (pod.metadata.name = 'nginx-del')));
    await node.sim.sleep('4s');
    node.server.markDeleted('nginx-del', 30);
    await node.sim.sleep('4s');
  });
  expect(withoutTransitions(maskVaryingValues(node.statusPatches))).toEqual(
    withoutTransitions(recordedPatches(recording)),
  );
  expect(node.server.pods.size).toBe(0);
  const runc = node.trace
    .ofKind('runc.called')
    .map(({ data }) => `${data.operation} ${data.argv.at(-1) === '9' ? 'SIGKILL' : ''}`);
  expect(runc.slice(4)).toEqual([
    'kill ',
    'kill SIGKILL',
    'delete ',
    'kill SIGKILL',
    'kill SIGKILL',
    'delete ',
    'delete ',
  ]);
  const cni = node.trace
    .ofKind('cni.called')
    .filter(({ data }) => data.command === 'DEL')
    .map(({ data }) => data.plugin);
  const recordedDel = recording.timeline
    .filter(({ kind, command }) => kind === 'cni-call' && command === 'DEL')
    .map(({ plugin }) => plugin);
  expect(cni).toEqual(recordedDel);
});

test('a Pod with a missing image gets the recorded statuses and Events, through to its deletion', async () => {
  const recording = loadRecording('scenarios/image-not-found');
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('scenarios/image-not-found'));
    await node.sim.sleep('40s');
    node.server.markDeleted('nope', 30);
    await node.sim.sleep('4s');
  });
  const patches = withoutTransitions(maskVaryingValues(node.statusPatches));
  const recorded = withoutTransitions(recordedPatches(recording));
  expect(patches.slice(0, 4)).toEqual(recorded.slice(0, 4));
  expect(patches.slice(-3)).toEqual(recorded.slice(-3));
  expect(node.server.pods.size).toBe(0);
  const distinctMessages = (entries: readonly unknown[]): unknown[] => [
    ...new Set(entries.map((body) => (body as { reason: string; message: string }).message)),
  ];
  const posted = node.server.requests
    .filter(({ path, method }) => method === 'POST' && path.endsWith('/events'))
    .map(({ body }) => body);
  expect(distinctMessages(posted)).toEqual(
    distinctMessages(requests(recording, 'create', 'events').map(({ request }) => request)),
  );
});

test('a crashing container is restarted at once, and then with back-off', async () => {
  const recording = loadRecording('scenarios/crash-exit1');
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('scenarios/crash-exit1'));
    await node.sim.sleep('40s');
  });
  const state = (patch: unknown): string => {
    const { containerStatuses: [first] = [] } = (
      patch as {
        status: {
          containerStatuses?: { state: Record<string, { reason?: string }>; restartCount: number }[];
        };
      }
    ).status;
    return first
      ? `${first.restartCount} ${Object.keys(first.state)[0]} ${Object.values(first.state)[0]?.reason ?? ''}`
      : 'conditions';
  };
  expect(node.statusPatches.map(state).slice(0, 10)).toEqual(
    recordedPatches(recording).map(state).slice(0, 10),
  );
});

test('a Pod that exits with 0 reaches Succeeded with the recorded status patches', async () => {
  const recording = loadRecording('scenarios/exit0-never');
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('scenarios/exit0-never'));
    await node.sim.sleep('6s');
  });
  expect(withoutTransitions(maskVaryingValues(node.statusPatches))).toEqual(
    withoutTransitions(recordedPatches(recording)),
  );
  expect(node.server.pods.get('job-ok')?.status.phase).toBe('Succeeded');
});

test('two containers start in sequence and stop in parallel', async () => {
  const recording = loadRecording('scenarios/two-containers');
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('scenarios/two-containers'));
    await node.sim.sleep('6s');
    node.server.markDeleted('pair', 2);
    await node.sim.sleep('6s');
  });
  expect(withoutTransitions(maskVaryingValues(node.statusPatches))).toEqual(
    withoutTransitions(recordedPatches(recording)),
  );
  const stops = node.trace.events.filter(
    ({ data }) => (data as { method?: string }).method === 'StopContainer',
  );
  expect(stops.map(({ kind }) => kind)).toEqual(['cri.called', 'cri.called', 'cri.answered', 'cri.answered']);
});

test('the node renews its Lease every ten seconds', async () => {
  const node = new TestNode();
  await node.run(() => node.sim.sleep('35s'));
  const renewals = node.server.requests.filter(
    ({ method, path }) => method !== 'GET' && path.includes('/leases'),
  );
  expect(renewals.map(({ method }) => method)).toEqual(['POST', 'PUT', 'PUT']);
});
