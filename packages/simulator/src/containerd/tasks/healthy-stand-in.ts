/**
 * Implements the option `standIns.healthy`, which makes a container with an unknown image act like a healthy
 * app. Its command still runs, so that `sleep` takes time and files get written. The command may fail just
 * because we lack the image's files, so a placeholder program (the stand-in) takes over after a failure.
 */
import { declaredPorts } from '../../api/declared-ports.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { componentPrograms } from '../../linux/component-programs.ts';
import type { HealthyApp, LinuxProcess } from '../../linux/process.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { unknownServer } from '../../userland/servers/unknown-server.ts';
import { isStandIn } from '../images/image-programs.ts';
import { type Node, podKey, type Task } from './task.ts';

export function healthyApp({ sim }: Node, { sandbox, config, image: pulled }: Task): HealthyApp | undefined {
  const { options, pod } = standInsOf(sim);
  const spec = options.healthy ? (pod(podKey(sandbox.config)) as Pod | undefined)?.spec : undefined;
  const { initContainers = [], containers = [], restartPolicy } = spec ?? {};
  const container = [...initContainers, ...containers].find(({ name }) => name === config.metadata.name);
  if (!container || componentPrograms(sim).has(pulled.reference.repository)) return undefined;
  const { name, image = '', ports = [] } = container;
  const isInit = initContainers.includes(container);
  // Count a container with ports as a server even with `restartPolicy: Never`, unless it belongs to a Job.
  const isServer = restartPolicy === 'Always' || (ports.length > 0 && !sandbox.config.labels?.['job-name']);
  const isReplaced = options.replaced?.includes(`${name}=${image}`) === true;
  const morePorts = options.ports?.[`${name}=${image}`] ?? [];
  return {
    finishes: isInit ? container.restartPolicy !== 'Always' : !isServer,
    ports: ports.length > 0 ? [...new Set([...declaredPorts(container), ...morePorts])] : [],
    command: isReplaced ? 'skipped' : isStandIn(image) ? 'tried' : 'run',
  };
}

/** Whether a missing program's path is in a writable volume, where a real init container may have put it. */
export function mayComeFromVolume(node: Node, task: Task, program: string): boolean {
  const { command = 'run' } = healthyApp(node, task) ?? {};
  return (
    command !== 'run' &&
    task.config.mounts.some(
      ({ containerPath, hostPath }) =>
        program.startsWith(containerPath.replace(/\/?$/, '/')) &&
        !/~(?:configmap|secret|projected)\//.test(hostPath),
    )
  );
}

/** Matches a script that ends in `exit 1` or `false`, and so is probably meant to fail. */
const FAILS = /(?:^|[;\n]|&&|-c)\s*(?:exit [1-9]\d*|(?:\/bin\/)?false)[\s;]*$/;

/** Runs a container's command, or that of a probe or a hook. Returns its exit code. */
export async function runAsHealthy(process: LinuxProcess, run: () => Promise<number>): Promise<number> {
  const { app, main } = process.group;
  const isMainOrProbe = process === main || process.isProbe;
  const line = process.argv.join(' ');
  const isMeantToFail = FAILS.test(line) && !/\bexit 0\b|\bexec /.test(line) && app?.command !== 'skipped';
  if (!app || !isMainOrProbe || isMeantToFail) return run();
  const isSkipped = app.command === 'skipped' && !(process.isProbe && /\bsleep\b/.test(line));
  const exitCode = isSkipped ? 1 : await run();
  if (app.command === 'run' && !app.hasSkipped) return exitCode;
  if (process.isProbe || app.finishes) return 0;
  // Accept a clean exit if the container has already run a server, or if none of its programs were skipped.
  if (exitCode === 0 && (app.hasServed || !app.hasSkipped)) return 0;
  return unknownServer(process, []);
}
