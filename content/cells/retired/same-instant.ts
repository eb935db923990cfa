import { Cluster, display } from '#engine';

const cluster = new Cluster();
async function take(who: string): Promise<string> {
  try {
    await cluster.create({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'the-key' },
      data: { holder: who },
    });
    return `${who}: created it`;
  } catch (error) {
    return `${who}: ${(error as Error).message}`;
  }
}

const people = ['ann', 'bea', 'cid'];
const answers = await Promise.all(people.map(take));
display(answers.join('\n'));
