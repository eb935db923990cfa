/** Tests `kubectl config set` with impersonation fields. The expected messages are from kubectl 1.32.4. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

const USER = 'users.kubernetes-admin';

test('config set and unset use the name `act-as` for the kubeconfig’s `as` field', async () => {
  const cluster = new Cluster();
  await cluster.kubectl(`config set ${USER}.act-as dana`);
  await cluster.kubectl(`config set ${USER}.act-as-uid 7`);
  await cluster.kubectl(`config unset ${USER}.as`);
  expect((await cluster.kubectl('config view')).stdout).toContain('    as: dana\n    as-uid: "7"\n');
  expect((await cluster.kubectl('run nginx --image nginx')).stderr).toContain('User "dana" cannot create');
  await cluster.kubectl(`config unset ${USER}.act-as-uid`);
  await cluster.kubectl(`config unset ${USER}.act-as`);
  expect((await cluster.kubectl('run nginx --image nginx')).stdout).toBe('pod/nginx created\n');
});

test.each([
  ['act-as-groups', 'unrecognized slice type. string'],
  ['act-as-user-extra', "can't set a map to a value: map[]"],
  ['act-as-user-extra.team', 'string is not of type struct'],
])("config set can't set %s", async (field, message) => {
  expect((await new Cluster().kubectl(`config set ${USER}.${field} dev`)).stderr).toBe(`error: ${message}\n`);
});
