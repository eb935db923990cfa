/**
 * Runs commands such as `ssh etcd-1 systemctl status etcd`. Each etcd member has a machine that only runs
 * etcd.
 */
import { systemd } from '../containerd/tasks/task.ts';
import type { CommandResult } from '../kubectl/kubectl.ts';
import type { Simulation } from '../sim/simulation.ts';
import { activeFaults } from './active-faults.ts';

const COMMAND = /^systemctl (status|is-active|start|stop|restart) etcd$/;
const EXIT_NOT_RUNNING = 3;

export async function sshToMember(sim: Simulation, member: string, line: string): Promise<CommandResult> {
  const [, verb] = COMMAND.exec(normalizeCommand(line)) ?? [];
  if (!verb) {
    const stderr = `That isn't simulated on this page. Here, ${member} only has systemctl status, is-active, start, stop and restart: ssh ${member} systemctl status etcd\n`;
    return { stdout: '', stderr, exitCode: 1 };
  }
  if (verb === 'stop' || verb === 'restart') await systemd(sim).change?.({ stop: member });
  if (verb === 'start' || verb === 'restart') await systemd(sim).change?.({ start: member });
  if (verb !== 'status' && verb !== 'is-active') return { stdout: '', stderr: '', exitCode: 0 };
  const isDead = activeFaults(sim).list.some((fault) => 'component' in fault && fault.component === member);
  const [dot, state, detail] = isDead ? ['○', 'inactive', 'dead'] : ['●', 'active', 'running'];
  const stdout =
    verb === 'status' ? `${dot} etcd.service - etcd\n     Active: ${state} (${detail})\n` : `${state}\n`;
  return { stdout, stderr: '', exitCode: isDead ? EXIT_NOT_RUNNING : 0 };
}

/** Rewrites variants such as `sudo service etcd start` to the standard form, `systemctl start etcd`. */
const normalizeCommand = (line: string): string =>
  line
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^sudo |\.service| (--no-pager|--full|-l)\b/g, '')
    .replace(/^service etcd (\S+)/, 'systemctl $1 etcd')
    .replace(/enable (--now etcd|etcd --now)/, 'start etcd')
    .replace(/disable (--now etcd|etcd --now)/, 'stop etcd');
