/**
 * Tests controllers that readers write: what triggers `reconcile`, what it can do, and its error messages.
 */
import { spawnSync } from 'node:child_process';
import { describeNewIdleKinds } from '@one-pod/simulator/internal/cluster/idle-kinds.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { Cluster, type ConfigMap, type Controller, type ControllerApi, host } from '#engine';
import { runCell } from '../../content/run-cell.ts';

const reportedErrors: (Error & { hint?: string })[] = [];
beforeEach(() => {
  reportedErrors.length = 0;
  vi.spyOn(host, 'readerError').mockImplementation(
    (_name, error) => void reportedErrors.push(error as Error),
  );
});
afterEach(() => void vi.restoreAllMocks());

type Reconcile = Controller<ConfigMap>['reconcile'];

const keeper = (reconcile: Reconcile, more: Partial<Controller<ConfigMap>> = {}): Controller<ConfigMap> => ({
  name: 'keeper',
  watch: 'ConfigMap',
  labels: { kept: 'yes' },
  owns: ['Secret'],
  reconcile,
  ...more,
});

/** The cluster from the latest call to `startCluster`. */
let cluster: Cluster;

async function startCluster(...controllers: Controller[]): Promise<Cluster> {
  cluster = new Cluster({ nodes: 1, controllers });
  const metadata = { name: 'blog', labels: { kept: 'yes' } };
  await cluster.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata });
  return cluster;
}

const secret = (name: string) => ({ apiVersion: 'v1', kind: 'Secret', metadata: { name } });
const ensureSecret: Reconcile = async (map, api) => {
  if (!api.get('Secret', 'key')) await api.create(secret('key'), { owner: map });
};
const secrets = async (): Promise<string[]> => {
  await cluster.sleep('1s');
  return (await cluster.kubectl('get secrets -o name')).stdout.match(/(?<=secret\/).+/g) ?? [];
};

describe('a reader’s controller', () => {
  test('reconciles when an owned object changes, and that object is deleted with its owner', async () => {
    await startCluster(keeper(ensureSecret));
    await secrets();
    await cluster.kubectl('delete secret key');
    expect(await secrets()).toEqual(['key']);
    expect(cluster.trace.ofKind('reconcile.queued').map(({ data }) => data.change)).toContainEqual({
      type: 'DELETED',
      kind: 'Secret',
      key: 'default/key',
    });
    await cluster.kubectl('delete configmap blog');
    expect(await secrets()).toEqual([]);
    expect(reportedErrors).toEqual([]);
  });

  test('catches up after it has been stopped', async () => {
    await startCluster(keeper(ensureSecret));
    await secrets();
    await cluster.stop('controller/keeper');
    await cluster.kubectl('delete secret key');
    expect(await secrets()).toEqual([]);
    await cluster.start('controller/keeper');
    expect(await secrets()).toEqual(['key']);
  });

  test('reconciles existing objects at startup, and again when an alsoWatch kind changes', async () => {
    const reconcile: Controller['reconcile'] = (node, api) => {
      const labels = { secrets: String(api.list('Secret').length) };
      return api.patch(node, { metadata: { labels } }).then(() => {});
    };
    await startCluster({ name: 'counter', watch: 'Node', alsoWatch: ['Secret'], reconcile });
    await cluster.sleep('1s');
    expect(cluster.node('node-1')?.metadata.labels?.secrets).toBe('0');
    await cluster.create(secret('key'));
    await cluster.sleep('1s');
    expect(cluster.node('node-1')?.metadata.labels?.secrets).toBe('1');
  });

  test('can watch a custom resource that is defined later, which then isn’t reported as unused', async () => {
    const { shown, events } = await runCell('life/greeter.ts');
    expect(shown).toEqual(['Hello, world!']);
    expect(describeNewIdleKinds({ events }, 0)).toEqual([]);
    expect(reportedErrors).toEqual([]);
  });

  test('can update, delete, write in parallel, and write without await', async () => {
    await startCluster(
      keeper(async (map, api) => {
        if (map.data) return;
        await api.update({ ...map, data: { done: 'yes' } });
        const [first] = await Promise.all([api.create(secret('a')), api.create(secret('b'))]);
        await api.delete(first);
        await api.delete(first);
        void api.create(secret('c'));
      }),
    );
    expect(await secrets()).toEqual(['b', 'c']);
    expect(reportedErrors).toEqual([]);
  });

  test('reconciles again after requeueAfter', async () => {
    await startCluster(keeper(() => ({ requeueAfter: '1s' })));
    await cluster.sleep('99500ms');
    expect(cluster.trace.ofKind('reconcile.finished')).toHaveLength(100);
  });

  test('gives the same trace each time', async () => {
    const [one, other] = [await runCell('life/greeter.ts'), await runCell('life/greeter.ts')];
    expect(one.events).toEqual(other.events);
  });
});

describe('an error', () => {
  test('is shown once, and retried with a back-off that doubles', async () => {
    await startCluster(
      keeper(() => {
        throw new Error('no luck');
      }),
    );
    await cluster.sleep('200ms');
    const waits = cluster.trace.ofKind('reconcile.failed').map(({ data }) => (data.retryAfter ?? 0) / 1000);
    expect(waits).toEqual([5, 10, 20, 40, 80, 160]);
    expect(reportedErrors).toMatchObject([
      { message: 'no luck', hint: expect.stringContaining('again in 5ms') },
    ]);
  });

  test.each<[string, (api: ControllerApi, map: ConfigMap) => unknown]>([
    ['is invalid', (api) => api.create(secret('NO'))],
    ['already exists', (api) => api.create({ ...secret('blog'), kind: 'ConfigMap' })],
    ["Add 'Pod' to owns or alsoWatch", (api) => api.list('Pod')],
    ['Did you mean Secret?', (api) => api.create({ ...secret('a'), kind: 'Secrt' })],
    ['is apps/v1, not v1', (api) => api.create({ ...secret('a'), kind: 'Deployment' })],
    ['api.delete: object must be an object', (api) => api.delete('key' as never)],
    ['Did you mean owner?', (api, map) => api.create(secret('a'), { owners: map } as never)],
  ])('from the controller API has the caller in its stack: %s', async (message, act) => {
    await (await startCluster(keeper(async (map, api) => void (await act(api, map))))).sleep('1s');
    expect(reportedErrors).toHaveLength(1);
    expect(reportedErrors[0]?.message).toContain(message);
    expect(reportedErrors[0]?.stack).toContain('own-controllers.test.ts');
  });

  test.each([{ requeue: true }, { requeueAfter: '0s' }])(
    'is reported if reconcile returns %j',
    async (result) => {
      await (await startCluster(keeper(() => result as never))).sleep('1s');
      expect(reportedErrors[0]?.message).toContain('requeueAfter');
    },
  );
});

test("Date reads the cluster's clock in reconcile, and the computer's outside", async () => {
  const ages: number[] = [];
  await startCluster(
    keeper(async (map, api) => {
      await api.patch(map, {});
      expect(new Date()).toEqual(new Date(Date.now()));
      ages.push(Math.floor((Date.now() - Date.parse(map.metadata.creationTimestamp ?? '')) / 60_000));
      return { requeueAfter: '1m' };
    }),
  );
  await cluster.sleep('150s');
  expect(ages).toEqual([0, 1, 2]);
  expect(Math.abs(Date.now() - performance.timeOrigin - performance.now())).toBeLessThan(60_000);
});

describe('the guard against runaway controllers', () => {
  const count = (map: ConfigMap) => ({ data: { count: String(Number(map.data?.count ?? 0) + 1) } });

  test.each<[string, Reconcile]>([
    [
      'has sent 100 requests',
      async (map, api) => {
        for (;;) await api.patch(map, {}).catch(() => {});
      },
    ],
    [
      "still hasn't returned after 3s",
      async (_map, api) => {
        while (!api.get('Secret', 'never')) await cluster.sleep('100ms');
      },
    ],
    [
      'has waited 10000 times',
      async () => {
        for (;;) await cluster.sleep('0s');
      },
    ],
    ['waits for a promise', () => new Promise(() => {})],
    [
      'written more than 500 objects',
      async (map, api) => {
        if (api.get('Secret', 'never')) return;
        await api.create(
          { apiVersion: 'v1', kind: 'Secret', metadata: { generateName: 'a-' } },
          { owner: map },
        );
      },
    ],
    ['hot loop', async (map, api) => void (await api.patch(map, count(map)))],
    [
      'hot loop',
      async ({ metadata: { labels = {} } }, api) => {
        const copy = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { generateName: 'copy-', labels } };
        await api.create(copy);
        await api.create(copy);
      },
    ],
  ])('stops a controller with the message “%s”', async (cause, reconcile) => {
    const run = async (): Promise<void> => {
      await startCluster(keeper(reconcile));
      await cluster.sleep('1m');
    };
    await expect(run()).rejects.toThrow(new RegExp(`^Stopped the controller keeper: .*${cause}`));
  });

  test('stops two controllers that undo each other, and the cluster still works', async () => {
    const setTo = (name: string) =>
      keeper(async (map, api) => void (await api.patch(map, { data: { name } })), { name });
    await startCluster(setTo('one'), setTo('other'));
    await expect(cluster.sleep('1m')).rejects.toThrow('hot loop');
    await cluster.sleep('1s').catch(() => {});
    expect((await cluster.kubectl('get configmap blog')).exitCode).toBe(0);
  });

  test.each([1, 120])('allows a controller that converges, %i objects at a time', async (batch) => {
    await startCluster(
      keeper(async (map, api) => {
        const { length } = api.owned('Secret');
        for (let number = length; number < Math.min(length + batch, 120); number++)
          await api.create(
            { apiVersion: 'v1', kind: 'Secret', metadata: { name: `a-${number}` } },
            { owner: map },
          );
      }),
    );
    await cluster.sleep('1m');
    expect((await cluster.kubectl('get secrets -o name')).stdout.trim().split('\n')).toHaveLength(120);
  });

  test('allows a controller that reacts to many external changes', async () => {
    const copy: Reconcile = async (map, api) =>
      void (await api.patch(map, { data: { round: map.metadata.labels?.round ?? '' } }));
    await startCluster(keeper(copy));
    for (let round = 0; round < 60; round++)
      expect((await cluster.kubectl(`label configmap blog round=${round} --overwrite`)).exitCode).toBe(0);
  });

  test('stops a synchronous infinite loop in Node.js', { tags: ['slow'] }, () => {
    const program = `import { Cluster } from '#engine';
      async function reconcile(node, api) { await api.patch(node, {}); while (true); }
      await new Cluster({ controllers: [{ name: 'spinner', watch: 'Node', reconcile }] }).sleep('1s');`;
    const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], {
      encoding: 'utf8',
      timeout: 50_000,
    });
    expect(stderr).toContain('the controller spinner never returned');
    expect(status).toBe(124);
  });
});

describe('a controller’s options are checked', () => {
  const valid = keeper(() => {});

  test.each([
    [{ ...valid, reconcile: undefined }, 'controllers[0].reconcile must be a function'],
    [{ ...valid, own: [] }, 'Did you mean owns?'],
    [{ ...valid, owns: 'Pod' }, 'owns must be a list'],
    [{ ...valid, watch: 'pods' }, "can't watch 'pods'. Write the kind as it is in an object: 'Pod'."],
    [{ ...valid, name: '' }, "can't be called ''"],
  ])('an invalid option is rejected (%#)', async (wrong, message) => {
    await expect(startCluster(wrong as Controller)).rejects.toThrow(message);
  });

  test('two controllers with the same name are rejected', async () => {
    await expect(startCluster(valid, valid)).rejects.toThrow('Two controllers are called keeper');
  });

  test('a misspelled kind gets a suggestion', async () => {
    await (await startCluster({ ...valid, owns: ['Deploymnet'] })).sleep('2s');
    expect(reportedErrors[0]?.message).toBe('The cluster has no kind Deploymnet. Did you mean Deployment?');
  });
});
