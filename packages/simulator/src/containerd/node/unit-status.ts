/** What systemctl reports about a node's services. Source: systemctl(1), systemd 257. */
import { baseName, parentOf } from '../../linux/files.ts';
import { type Micros, micros } from '../../sim/time.ts';
import { formatDate } from '../../userland/commands/dates.ts';
import { joinLines } from '../../userland/program.ts';
import type { Node } from '../tasks/task.ts';
import { buildJournal, formatJournalEntry } from './journal.ts';
import { kernelOf } from './kernel.ts';
import { nodeFiles } from './node-files.ts';
import { takeLast } from './tool-flags.ts';
import { dropInsOf, isEnabled, unitPath } from './unit-files.ts';
import { failureOf, isStopped, serviceOf, units } from './units.ts';

/** The services that a name such as `kubelet`, `kubelet.service` or `kube*` stands for. */
export function findUnits(name: string): string[] {
  const pattern = new RegExp(`^${name.replace(/[^\w*-]/g, '.').replace(/\*+/g, '.*')}(\\.service)?$`);
  return [...units.keys()].filter((unit) => pattern.test(`${unit}.service`));
}

export function stateOf(node: Node, unit: string): readonly [active: string, detail: string] {
  if (failureOf(node, unit)) return ['activating', 'auto-restart'];
  return isStopped(node, unit) ? ['inactive', 'dead'] : ['active', 'running'];
}

export const fileStateOf = (node: Node, unit: string): string =>
  isEnabled(nodeFiles(node), unit) ? 'enabled' : 'disabled';

/** Returns the properties that `systemctl show` prints. */
export function propertiesOf(node: Node, unit: string): Readonly<Record<string, string>> {
  const [ActiveState, SubState] = stateOf(node, unit);
  return {
    MainPID: String(ActiveState === 'active' ? kernelOf(node).daemons.get(unit)?.hostPid : 0),
    Id: `${unit}.service`,
    Description: units.get(unit) ?? '',
    LoadState: 'loaded',
    ActiveState,
    SubState,
    FragmentPath: unitPath(unit),
    DropInPaths: dropInsOf(nodeFiles(node), unit).join(' '),
    UnitFileState: fileStateOf(node, unit),
  };
}

/** Formats the output of `systemctl status`, which ends with the service's last `lineCount` journal lines. */
export function formatUnitStatus(node: Node, unit: string, lineCount: number): string {
  const [active, detail] = stateOf(node, unit);
  const journal = buildJournal(node).filter((entry) => entry.unit === unit);
  const failure = failureOf(node, unit);
  const state = `${active} (${detail})${failure ? ' (Result: exit-code)' : ''}`;
  const since = failure?.at ?? journal.findLast(({ program }) => program === 'systemd')?.at ?? micros(0);
  const main = active === 'active' ? kernelOf(node).daemons.get(unit) : undefined;
  const field = (name: string, text: string): string => `${(name && `${name}:`).padStart(12)} ${text}`;
  const log = takeLast(journal, lineCount).map((entry) => formatJournalEntry(node, entry));
  return joinLines([
    `${active === 'inactive' ? '○' : '●'} ${unit}.service - ${units.get(unit)}`,
    field('Loaded', `loaded (${unitPath(unit)}; ${fileStateOf(node, unit)}; preset: enabled)`),
    ...dropInsOf(nodeFiles(node), unit).flatMap((path, index) => [
      field(index === 0 ? 'Drop-In' : '', parentOf(path)),
      field('', `└─${baseName(path)}`),
    ]),
    field('Active', `${state} since ${formatDate(since, '%a %F %T %Z')}; ${formatAge(node, since)}`),
    ...(failure
      ? [
          field(
            'Process',
            `ExecStart=${serviceOf(node, unit)?.commandLine} (code=exited, status=${failure.status})`,
          ),
        ]
      : []),
    ...(main
      ? [
          field('Main PID', `${main.hostPid} (${main.command})`),
          field('CGroup', main.group.cgroup.path),
          field('', `└─${main.hostPid} ${main.argv.join(' ')}`),
        ]
      : []),
    ...(log.length > 0 ? ['', ...log] : []),
  ]);
}

function formatAge({ sim }: Node, then: Micros): string {
  const seconds = Math.floor((sim.now - then) / 1e6);
  const minutes = Math.floor(seconds / 60);
  if (minutes >= 60) return `${Math.floor(minutes / 60)}h ${minutes % 60}min ago`;
  if (minutes >= 5) return `${minutes}min ago`;
  return `${minutes > 0 ? `${minutes}min ` : ''}${seconds % 60}s ago`;
}
