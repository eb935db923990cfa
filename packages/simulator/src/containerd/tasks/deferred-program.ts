/**
 * Puts off simulating an idle server, such as nginx, until something connects to it, inspects it or stops it.
 * That way, the browser doesn't download the simulated Linux kernel (50 kB) for a plain `kubectl run nginx`.
 * Once the server is simulated, it catches up with the time that has passed.
 */

import { deepEqual } from '../../api/object.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { onlyWaitsForRequests } from '../images/registry.ts';
import { IDLE_BYTES, type Node, type Task, tasksIn } from './task.ts';

const ownNamespaces = { pid: 'CONTAINER' };
/** An environment with this many characters is well within the limits of execve. */
const SMALL_ENVIRONMENT = 32_768;

/** Wraps `canDefer` so that tests can replace it, and compare runs with and without deferral. */
export const deferral = { canDefer };

/** Whether the simulator can put off running this container's program until something uses the container. */
function canDefer(node: Node, task: Task): boolean {
  const { image, config, sandbox, spec } = task;
  const { maskedPaths, readonlyPaths, ...security } = config.linux.securityContext;
  const environment = spec.process.env.join();
  return (
    onlyWaitsForRequests(image.reference) &&
    // With `standIns.server`, the trace must show when each port opens, even if nothing connects.
    !standInsOf(node.sim).options.server &&
    !(config.command ?? config.args ?? config.stdin ?? config.devices ?? config.workingDir) &&
    // Only defer a container that has default mounts and security settings, a plain environment and enough memory.
    // Any other container might crash at startup.
    config.mounts.every(({ containerPath, hostPath }) =>
      /^\/var\/run\/secrets.*~projected.kube-api-access-|^\/etc\/hosts.*\/etc-hosts$|^\/dev\/t.*\/pods\/[^/]+\/containers\//.test(
        containerPath + hostPath,
      ),
    ) &&
    deepEqual(security, { namespaceOptions: ownNamespaces, seccomp: { profileType: 'Unconfined' } }) &&
    deepEqual(sandbox.config.linux.securityContext, { namespaceOptions: ownNamespaces, seccomp: {} }) &&
    environment.length < SMALL_ENVIRONMENT &&
    // These variables change what nginx's entrypoint script does.
    !config.envs.some(({ key }) => /^PATH$|^NGINX_/.test(key)) &&
    !environment.includes('\0') &&
    !sandbox.config.linux.sysctls &&
    (spec.linux.resources.memory?.limit ?? Number.POSITIVE_INFINITY) > 2 * IDLE_BYTES &&
    sandbox.state === 'SANDBOX_READY' &&
    // Don't defer if another container in the Pod is running. It might hold a port that this container needs.
    tasksIn(node, sandbox).every(({ state }) => state !== 'CONTAINER_RUNNING')
  );
}
