import { Cluster } from '#engine';
import { RBAC } from '../../../packages/simulator/src/apiserver/authorizers/rbac.ts';

const cluster = new Cluster({ authorizers: [RBAC] });
for (const command of [
  'create role reader --verb=get --resource=pods',
  'create rolebinding readers --role=reader --user=jane',
])
  await cluster.kubectl(command);

const questions = ['get pods', 'delete pods', 'get secrets'];
for (const question of questions) {
  const command = `auth can-i ${question} --as jane`;
  const { stdout } = await cluster.kubectl(command);
  console.log(`${question}: ${stdout.trim()}`);
}
