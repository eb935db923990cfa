/** Tests that an error in scheduler.yaml is reported with the right line number. */
import { afterEach, expect, test } from 'vitest';
import { compareSchedulers, host } from '#engine';
import { fileOf, node, pod } from './objects.ts';

const validConfig = `# The weight and the type of NodeResourcesFit, by name: see below.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
percentageOfNodesToScore: 50
podMaxBackoffSeconds: 10
leaderElection:
  leaseDuration: 10m0s
profiles:
- schedulerName: default-scheduler
  percentageOfNodesToScore: 40
  plugins:
    score:
      enabled:
      - name: NodeResourcesFit
        weight: 2
      - name: TaintToleration
        weight: 3
  pluginConfig:
  - args:
      scoringStrategy:
        type: MostAllocated
        resources:
        - { name: cpu, weight: 4 }
        - { name: memory, weight: 5 }
        - { name: pods, weight: 6 }
    name: NodeResourcesFit
  - name: InterPodAffinity
    args:
      hardPodAffinityWeight: 7
- schedulerName: second
`;

const { files } = host;
afterEach(() => {
  host.files = files;
});

function compare(config: string, plugins: { plugin: { name: string } }[] = []) {
  host.files = { 'scheduler.yaml': config };
  return compareSchedulers({
    cluster: fileOf([node('a1'), pod('a')]),
    scheduler: { config, plugins },
    days: 1,
  });
}

test.for([
  ['config.k8s.io/v1', 'config.k8s.io/v2'],
  ['kind: KubeSchedulerConfiguration', 'kind: Scheduler'],
  ['Score: 50', 'Score: 500'],
  ['Score: 40', 'Score: 400'],
  ['Seconds: 10', 'Seconds: 0'],
  ['name: TaintToleration', 'name: TaintTolerations'],
  ['name: TaintToleration', 'name: NodeName'],
  ['name: TaintToleration', 'name: NodeResourcesFit'],
  ['weight: 2', 'weight: high'],
  ['weight: 3', 'wieght: 3'],
  ['weight: 3', 'type: 3'],
  ['type: MostAllocated', 'type: Most'],
  ['type: MostAllocated', 'name: MostAllocated'],
  ['weight: 5 }', 'weight: 500 }'],
  ['Weight: 7', 'Weight: 700'],
  ['schedulerName: second', 'schedulerName: default-scheduler'],
  ['weight: 3', 'name: again'],
])('changing “%s” to “%s” is reported as an error on that line', async ([before = '', after = '']) => {
  const line = validConfig.slice(0, validConfig.indexOf(before)).split('\n').length;
  const config = validConfig.replace(before, after);
  await expect(compare(config)).rejects.toMatchObject({ file: 'scheduler.yaml', line });
  const inConfigMap = `kind: ConfigMap\ndata:\n  config.yaml: |\n${config.replace(/^(?=.)/gm, '    ')}`;
  if (!before.startsWith('kind'))
    await expect(compare(inConfigMap.replaceAll('\n', '\r\n'))).rejects.toMatchObject({ line: line + 3 });
});

test('an error in the reader’s plugin isn’t blamed on the file', async () => {
  const create = (): never => {
    throw new RangeError('Mine');
  };
  const plugin = { name: 'Mine', defaultArgs: {}, create };
  await expect(compare(validConfig, [{ plugin }])).rejects.toBeInstanceOf(RangeError);
});
