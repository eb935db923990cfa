import { type Authorizer, Cluster } from '#engine';

const KeepDatabase: Authorizer = {
  name: 'KeepDatabase',
  authorize({ verb, resource, name }) {
    const question = `${verb} ${resource} ${name}`;
    if (question === 'delete pods database')
      return { decision: 'Deny', reason: 'the database stays' };
    return { decision: 'NoOpinion', reason: '' };
  },
};

const cluster = new Cluster({ authorizers: [KeepDatabase] });
const admin = '--clusterrole=cluster-admin --user=jane';
for (const command of [
  `create clusterrolebinding jane ${admin}`,
  'run database --image nginx',
  'delete pod database --as jane',
  'delete pod database',
]) {
  const { stdout, stderr } = await cluster.kubectl(command);
  console.log(`$ kubectl ${command}\n${stdout}${stderr}`);
}
