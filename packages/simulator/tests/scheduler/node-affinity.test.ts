/**
 * Tests invalid values in a preferred node affinity, which the API server accepts but the scheduler can't
 * parse.
 */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { preferring } from './preferring.ts';

async function scheduledCondition(spec: object, nodes = 2): Promise<unknown> {
  const cluster = new Cluster({ nodes });
  await cluster.kubectl(`run app --image nginx --overrides '${JSON.stringify({ spec })}'`);
  await cluster.sleep('1s');
  return cluster.pod('app')?.status.conditions?.find(({ type }) => type === 'PodScheduled');
}

const noInteger = (value: string): string =>
  `[0].matchExpressions[0].values[0]: Invalid value: "${value}": for 'Gt', 'Lt' operators, the value must be an integer`;
const noLabel = (value: string): string =>
  `[0].matchExpressions[0].values[0][memory]: Invalid value: "${value}": a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')`;

test.for([
  ['Gt', '16Gi', noInteger('16Gi')],
  ['Lt', '9223372036854775808', noInteger('9223372036854775808')],
  ['Gt', '-1', noLabel('-1')],
  ['In', 'a,b', noLabel('a,b')],
  ['Lt', '16 GB', `[${noInteger('16 GB')}, ${noLabel('16 GB')}]`],
] as const)(
  'the unparsable preferred affinity %s %s leaves the Pod Pending',
  async ([operator, value, error]) => {
    expect(await scheduledCondition(preferring(operator, value))).toMatchObject({
      reason: 'SchedulerError',
      message: `running PreScore plugin "NodeAffinity": ${error}`,
    });
  },
);

test('a Pod is scheduled if its preferred affinity is valid, or if only one node fits', async () => {
  expect(await scheduledCondition(preferring('Gt', '16'))).toMatchObject({ status: 'True' });
  expect(await scheduledCondition(preferring('Gt', '16Gi'), 1)).toMatchObject({ status: 'True' });
});
