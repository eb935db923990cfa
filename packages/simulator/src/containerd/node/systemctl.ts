/**
 * The `systemctl` and `service` commands, for the kubelet and containerd. Source: systemctl(1), systemd 257.
 */
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../../userland/options.ts';
import { formatColumns, joinLines } from '../../userland/program.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';
import { startAllProcesses } from '../tasks/container-processes.ts';
import { type Node, nodeNameOf } from '../tasks/task.ts';
import { nodeFiles } from './node-files.ts';
import { parseInteger, readToolFlags, type ToolFlags } from './tool-flags.ts';
import { dropInsOf, setEnabled, unitPath } from './unit-files.ts';
import { fileStateOf, findUnits, formatUnitStatus, propertiesOf, stateOf } from './unit-status.ts';
import { serviceOf, startOrStopUnit, units } from './units.ts';

const FLAGS =
  'now quiet,q all,a failed state: type,t: lines,n: property,p: value no-legend no-pager no-block full,l plain force,f system';
const NOT_RUNNING = 3;
const NO_SUCH_UNIT = 4;
const NOT_INSTALLED = 5;

interface Call {
  readonly node: Node;
  readonly process: LinuxProcess;
  readonly flags: ToolFlags;
}

/** A subcommand that acts on one unit, such as `start`. Returns the exit status. */
type UnitCommand = (call: Call, unit: string) => Promise<number>;

const startStopCommand =
  (...verbs: readonly ('start' | 'stop')[]): UnitCommand =>
  async ({ node, process }, unit) => {
    process.user.onChange?.();
    for (const verb of verbs) await startOrStopUnit(node, verb, unit);
    startAllProcesses(node);
    return 0;
  };

const enableCommand =
  (isWanted: boolean): UnitCommand =>
  async (call, unit) => {
    call.process.user.onChange?.();
    const message = setEnabled(nodeFiles(call.node), unit, isWanted);
    if (message && !call.flags.has('quiet')) await call.process.printError(message);
    return call.flags.has('now') ? startStopCommand(isWanted ? 'start' : 'stop')(call, unit) : 0;
  };

const queryCommand =
  (answerOf: (node: Node, unit: string) => string, successValue: string, statusIfNot: number): UnitCommand =>
  ({ node, process, flags }, unit) => {
    const answer = answerOf(node, unit);
    return process.finish(flags.has('quiet') ? '' : `${answer}\n`, answer === successValue ? 0 : statusIfNot);
  };

const activeState = (node: Node, unit: string): string => stateOf(node, unit)[0];

const unitCommands: ReadonlyMap<string, UnitCommand> = new Map(
  Object.entries({
    start: startStopCommand('start'),
    stop: startStopCommand('stop'),
    restart: startStopCommand('stop', 'start'),
    'reload-or-restart': startStopCommand('stop', 'start'),
    reload: ({ process }, unit) =>
      process.fail(
        `Failed to reload ${unit}.service: Job type reload is not applicable for unit ${unit}.service.`,
        NOT_RUNNING,
      ),
    enable: enableCommand(true),
    disable: enableCommand(false),
    'is-active': queryCommand(activeState, 'active', NOT_RUNNING),
    'is-failed': queryCommand(activeState, 'failed', 1),
    'is-enabled': queryCommand(fileStateOf, 'enabled', 1),
    status: ({ node, process, flags }, unit) =>
      process.finish(
        formatUnitStatus(node, unit, parseInteger(flags.get('lines') ?? '10')),
        activeState(node, unit) === 'active' ? 0 : NOT_RUNNING,
      ),
    cat: ({ node, process }, unit) =>
      process.finish(
        [unitPath(unit), ...dropInsOf(nodeFiles(node), unit)]
          .map((path) => `# ${path}\n${process.files.read(path, process.user)}`)
          .join('\n'),
      ),
    show: ({ node, process, flags }, unit) => {
      const all = propertiesOf(node, unit);
      const names = flags.get('property') ? flags.all('property').join().split(',') : Object.keys(all);
      const other = names.find((name) => !Object.hasOwn(all, name));
      if (other)
        throw new UsageError(`${describeUnsimulated(`The property ${other}`)} Try systemctl cat ${unit}.`);
      return process.finish(
        joinLines(names.map((name) => `${flags.has('value') ? '' : `${name}=`}${all[name]}`)),
      );
    },
  } satisfies Record<string, UnitCommand>),
);

export async function systemctl(node: Node, process: LinuxProcess, args: readonly string[]): Promise<number> {
  const flags = readToolFlags(args, FLAGS);
  // Refresh the node's processes, because a service may have started or failed earlier in this command line.
  startAllProcesses(node);
  const call = { node, process, flags };
  const [verb = 'list-units', ...names] = flags.operands;
  if (verb.startsWith('daemon-re')) {
    process.user.onChange?.();
    serviceOf(node, 'kubelet')?.reload?.();
  }
  if (['daemon-reload', 'daemon-reexec', 'reset-failed'].includes(verb)) return 0;
  if (verb === 'list-units' || verb === 'list-unit-files') return list(call, verb, names);
  if (verb === 'status' && names.length === 0)
    return process.finish(`● ${nodeNameOf(node)}\n    State: running\n   Failed: 0 units\n`);
  const command = unitCommands.get(verb);
  if (!command)
    throw new UsageError(
      `${describeUnsimulated(`systemctl ${verb}`)} Try status, start, stop, restart, enable, cat or list-units.`,
    );
  if (names.length === 0) throw new UsageError('Too few arguments.');
  const statuses: number[] = [];
  for (const name of names) {
    const matches = findUnits(name);
    if (matches.length === 0) statuses.push(await noSuchUnit(process, verb, name));
    for (const unit of matches) {
      if (statuses.length > 0 && ['status', 'cat', 'show'].includes(verb)) await process.print('\n');
      if (/start|stop|status|cat/.test(verb) && serviceOf(node, unit)?.needsReload?.())
        await process.printError(
          `Warning: The unit file, source configuration file or drop-ins of ${unit}.service changed on disk. Run 'systemctl daemon-reload' to reload units.`,
        );
      statuses.push(await command(call, unit));
    }
  }
  // A query such as `is-active` succeeds if any unit passes. Other commands fail if any unit fails.
  return verb.startsWith('is-') ? Math.min(...statuses) : Math.max(...statuses);
}

/** `service kubelet restart` is the older way to say `systemctl restart kubelet`. */
export function service(node: Node, process: LinuxProcess, [name, verb]: readonly string[]): Promise<number> {
  if (name === '--status-all') return systemctl(node, process, ['--all']);
  if (!name || !verb) throw new UsageError('Usage: service NAME start|stop|restart|status');
  return systemctl(node, process, [verb, name]);
}

function noSuchUnit(process: LinuxProcess, verb: string, name: string): Promise<number> {
  process.notSimulated(
    'services other than kubelet and containerd',
    'A real node has a few more, such as ssh.',
  );
  const unit = name.includes('.') ? name : `${name}.service`;
  if (verb.startsWith('is-'))
    return process.finish(verb === 'is-enabled' ? 'not-found\n' : 'inactive\n', NO_SUCH_UNIT);
  if (verb === 'status' || verb === 'show')
    return process.fail(`Unit ${unit} could not be found.`, NO_SUCH_UNIT);
  if (verb === 'cat') return process.fail(`No files found for ${unit}.`);
  return process.fail(`Failed to ${verb} ${unit}: Unit ${unit} not found.`, NOT_INSTALLED);
}

function list({ node, process, flags }: Call, verb: string, patterns: readonly string[]): Promise<number> {
  const isFiles = verb === 'list-unit-files';
  const states = flags.has('failed') ? ['failed'] : flags.get('state')?.split(',');
  const rows = (patterns.length > 0 ? patterns.flatMap(findUnits) : [...units.keys()])
    .filter(() => flags.get('type')?.includes('service') ?? true)
    .map((unit) =>
      isFiles
        ? [`${unit}.service`, fileStateOf(node, unit), 'enabled']
        : [`${unit}.service`, 'loaded', ...stateOf(node, unit), units.get(unit) ?? ''],
    )
    .filter(
      (row) => states?.some((state) => row.includes(state)) ?? (flags.has('all') || !row.includes('dead')),
    );
  if (flags.has('no-legend')) return process.finish(formatColumns(rows));
  const titles = isFiles
    ? ['UNIT FILE', 'STATE', 'PRESET']
    : ['UNIT', 'LOAD', 'ACTIVE', 'SUB', 'DESCRIPTION'];
  const advice =
    isFiles || states || flags.has('all') ? '' : ' Pass --all to see loaded but inactive units, too.';
  const total = `${rows.length} ${isFiles ? 'unit files' : 'loaded units'} listed.${advice}`;
  return process.finish(`${formatColumns([titles, ...rows])}\n${total}\n`);
}
