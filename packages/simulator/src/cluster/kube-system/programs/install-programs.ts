/**
 * Registers the programs for images such as kube-scheduler. Each of the engine's components then starts and
 * stops along with its program.
 */
import { parseReference } from '../../../api/image-reference.ts';
import { componentPrograms } from '../../../linux/component-programs.ts';
import { baseName } from '../../../linux/files.ts';
import type { HttpResponse } from '../../../linux/network.ts';
import { Interrupted, type LinuxProcess } from '../../../linux/process.ts';
import { SIGINT, SIGTERM } from '../../../linux/signals.ts';
import { changeFaults } from '../../faults.ts';
import type { ClusterParts } from '../../parts.ts';
import { StartError } from '../flags.ts';
import {
  buildManifests,
  CONTROL_PLANE_ADDRESS,
  type ControlPlaneLayout,
  images,
  type SystemComponent,
} from '../manifests.ts';
import { type ComponentInvocation, logTo, type PortOptions } from './component.ts';
import { coreDns } from './coredns.ts';
import { etcd } from './etcd.ts';
import { kubeApiServer } from './kube-apiserver.ts';
import { kubeProxy } from './kube-proxy.ts';
import { kubeControllerManager, kubeScheduler } from './leaders.ts';

const programs: Readonly<Record<SystemComponent, (run: ComponentInvocation) => Promise<number>>> = {
  coredns: coreDns,
  etcd,
  'kube-apiserver': kubeApiServer,
  'kube-controller-manager': kubeControllerManager,
  'kube-proxy': kubeProxy,
  'kube-scheduler': kubeScheduler,
};

const addOns: readonly SystemComponent[] = ['coredns', 'kube-proxy'];

/** Registers the programs. Returns a live map from each component to its number of running instances. */
export function installPrograms(
  parts: ClusterParts,
  layout: ControlPlaneLayout,
): ReadonlyMap<string, number> {
  const { sim, network } = parts;
  const counts = new Map<string, number>();
  const updateCount = (component: string, change: 1 | -1): void => {
    counts.set(component, (counts.get(component) ?? 0) + change);
    sim.spawn(component, () =>
      changeFaults(counts.get(component) ? { start: component } : { stop: component }, parts),
    );
  };

  for (const name of [...buildManifests(layout).keys(), ...addOns]) {
    const { repository, tag } = parseReference(images[name]);
    componentPrograms(sim).set(repository, (process, args) => {
      if (![name, 'stand-in'].includes(baseName(process.name))) return undefined;
      if (!addOns.includes(name) && process.network.address !== CONTROL_PLANE_ADDRESS) {
        process.notSimulated(`a second ${name}`, 'Only the one on the control plane has an effect.');
        return undefined;
      }
      if (process.group.image.tag !== tag)
        process.notSimulated(`other versions of ${name}`, `It behaves like ${tag}.`);
      const cleanups: (() => void)[] = [];
      const run: ComponentInvocation = {
        process,
        args,
        layout,
        log: logTo(process),
        enableComponent(component) {
          updateCount(component, 1);
          cleanups.push(() => updateCount(component, -1));
        },
        listen: (port, options = {}) => void cleanups.push(listen(process, port, options)),
        isApiServerUp: () => !network.refusal,
      };
      return runToEnd(programs[name], run, cleanups);
    });
  }
  return counts;
}

async function runToEnd(
  program: (run: ComponentInvocation) => Promise<number>,
  run: ComponentInvocation,
  cleanups: readonly (() => void)[],
): Promise<number> {
  const { process } = run;
  for (const signal of [SIGINT, SIGTERM]) process.handlers.set(signal, () => process.interrupt());
  try {
    return await program(run);
  } catch (error) {
    if (error instanceof Interrupted) return 0;
    if (!(error instanceof StartError)) throw error;
    return await reportStartError(run, error.message);
  } finally {
    for (const cleanup of cleanups) cleanup();
  }
}

/** Opens a port that serves health checks. Returns a function that closes the port. */
function listen({ network, hostPid }: LinuxProcess, port: number, options: PortOptions): () => void {
  const { isHealthy = () => true, addresses } = options;
  if (network.ports.has(port))
    throw new StartError(
      `failed to create listener: failed to listen on 0.0.0.0:${port}: listen tcp 0.0.0.0:${port}: bind: address already in use`,
    );
  const http = ({ path }: { readonly path: string }): HttpResponse => {
    const isCheck = /^\/(health|healthz|livez|ready|readyz)\b/.test(path);
    const [status, body] = !isCheck
      ? [404, '404 page not found\n']
      : isHealthy()
        ? [200, 'ok']
        : [500, 'check failed\n'];
    return { status, headers: { 'Content-Type': 'text/plain' }, body };
  };
  network.ports.set(port, { tls: 'either', http, hostPid, addresses });
  return () => network.ports.delete(port);
}

/**
 * Reports a startup error and returns the exit code. Flag errors are plain text, since logging isn't set up
 * yet.
 */
async function reportStartError({ process, log }: ComponentInvocation, err: string): Promise<number> {
  if (/^unknown (shorthand )?flag|does not take any arguments/.test(err))
    return process.fail(`Error: ${err}`);
  await log('E run.go:72', 'command failed', { err });
  return 1;
}
