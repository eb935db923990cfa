/**
 * Lists the components and machines that `cluster.stop` and `cluster.start` accept, with a switch for each.
 */

import { STEP } from '../sim/step.ts';
import { apiServerSwitch } from './api-server-switch.ts';
import { ensureEtcdOperator, etcdMemberNames } from './etcd-members.ts';
import { nodeSwitches } from './node-switches.ts';
import type { ClusterParts, ComponentSwitch } from './parts.ts';

export function switchesOf(parts: ClusterParts): Map<string, ComponentSwitch> {
  const switches = new Map<string, ComponentSwitch>();
  switches.set('kube-scheduler', { step: STEP.filter });
  for (const name of etcdMemberNames(parts.sim))
    switches.set(name, {
      step: STEP.etcd,
      stop: async () => (await ensureEtcdOperator(parts)).stop(name),
      start: async () => (await ensureEtcdOperator(parts)).start(name),
    });

  switches.set('kube-apiserver', apiServerSwitch(parts));
  switches.set('kube-controller-manager', { step: STEP.watch });
  for (const { name } of parts.options.controllers ?? [])
    switches.set(`controller/${name}`, { step: STEP.watch });
  // All registries stop at once.
  switches.set('registry', { step: STEP.imagePull, outages: ['registry stopped'] });
  for (const [name, each] of nodeSwitches(parts)) switches.set(name, each);
  const machine = switches.get('control-plane');
  if (machine && !parts.options.kubeSystem)
    switches.set('control-plane', withControlPlane(machine, apiServerSwitch(parts)));
  if (parts.options.kubeSystem)
    for (const { nodeName } of parts.kubelets) switches.set(`kube-proxy/${nodeName}`, { step: STEP.cniAdd });
  return switches;
}

/**
 * Makes a machine's switch also stop and start the control plane components. This is needed without the
 * `kubeSystem` option, because they then don't run in the machine's containers.
 */
const withControlPlane = (machine: ComponentSwitch, apiServer: ComponentSwitch): ComponentSwitch => ({
  step: machine.step,
  outages: [...(machine.outages ?? []), 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'],
  async stop() {
    await machine.stop?.();
    await apiServer.stop?.();
  },
  async start() {
    await apiServer.start?.();
    await machine.start?.();
  },
});
