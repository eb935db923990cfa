/**
 * crictl, a command-line client for the CRI API that the kubelet also uses. Source: cri-tools 1.34,
 * cmd/crictl.
 */

import { CriError } from '../../api/types/cri-v1.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../../userland/options.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';
import { RemoveContainer, RemovePodSandbox, StopContainer, StopPodSandbox } from '../on-demand-methods.ts';
import { pullImage } from '../pull-image.ts';
import type { Node } from '../tasks/task.ts';
import { type CrictlCommand, findByIdPrefix } from './crictl-command.ts';
import { info, inspect, inspectp } from './crictl-inspect.ts';
import { images, pods, ps } from './crictl-lists.ts';
import { logs } from './crictl-logs.ts';
import { parseInteger, readToolFlags } from './tool-flags.ts';
import { isStopped } from './units.ts';

const SOCKET = '/run/containerd/containerd.sock';
/** The flags that come before the command. */
const GLOBAL_FLAGS = 'runtime-endpoint,r: image-endpoint,i: timeout,t: debug,D version,v help,h';

/**
 * Creates a command that calls `act` for each ID, or for all with `--all`. It prints `act`'s result and the
 * ID.
 */
const forEachId = <T>(
  flags: string,
  itemsOf: (node: Node) => ReadonlyMap<string, T>,
  act: (owner: T, ...call: Parameters<CrictlCommand['run']>) => Promise<string>,
): CrictlCommand => ({
  flags: `all,a ${flags}`,
  async run(node, parsedFlags, process) {
    const all = itemsOf(node);
    const ids = parsedFlags.has('all') ? [...all.keys()] : parsedFlags.operands;
    if (ids.length === 0 && !parsedFlags.has('all')) throw new UsageError('ID cannot be empty');
    for (const id of ids) {
      await process.print(`${await act(findByIdPrefix(node, all, id), node, parsedFlags, process)}${id}\n`);
      process.user.onChange?.();
    }
    return '';
  },
});

const containers = ({ tasks }: Node): Node['tasks'] => tasks;
const sandboxes = (node: Node): Node['sandboxes'] => node.sandboxes;

const commands: ReadonlyMap<string, CrictlCommand> = new Map(
  Object.entries({
    ps,
    pods,
    images,
    image: images,
    img: images,
    logs,
    inspect,
    inspectp,
    info,
    stop: forEachId('timeout,t:', containers, async ({ id }, node, flags) => {
      await StopContainer(node, {
        containerId: id,
        timeout: String(parseInteger(flags.get('timeout') ?? '0')),
      });
      return '';
    }),
    stopp: forEachId('', sandboxes, async ({ id }, node) => {
      await StopPodSandbox(node, { podSandboxId: id });
      return 'Stopped sandbox ';
    }),
    rm: forEachId('force,f', containers, async ({ id, state }, node, flags) => {
      if (state === 'CONTAINER_RUNNING' && !flags.has('force'))
        throw new UsageError(`container "${id}" is running, please stop it first`);
      await RemoveContainer(node, { containerId: id });
      return '';
    }),
    rmp: forEachId('force,f', sandboxes, async ({ id, state }, node, flags) => {
      if (state === 'SANDBOX_READY' && !flags.has('force'))
        throw new UsageError(`pod sandbox "${id}" is running, please stop it first`);
      await RemovePodSandbox(node, { podSandboxId: id });
      return 'Removed sandbox ';
    }),
    pull: {
      flags: '',
      async run(node, { operands: [name] }, process) {
        if (!name) throw new UsageError('image name cannot be empty');
        process.user.onChange?.();
        return `Image is up to date for ${(await pullImage(node.images, name)).config.digest}\n`;
      },
    },
  } satisfies Record<string, CrictlCommand>),
);

export async function crictl(node: Node, process: LinuxProcess, args: readonly string[]): Promise<number> {
  const takesValue = /^(-[rit]|--(\w+-endpoint|timeout))$/;
  const at = args.findIndex(
    (word, index) => !word.startsWith('-') && !takesValue.test(args[index - 1] ?? ''),
  );
  const command = commands.get(args[at] ?? '');
  const usage = `The commands here are ${[...commands.keys()].join(', ')}.`;
  if (at < 0 || args[at] === 'help') return process.finish(`${usage}\n`);
  if (!command) return process.fail(`${describeUnsimulated(`crictl ${args[at]}`)} ${usage}`);
  const endpoint = readToolFlags(args.slice(0, at), GLOBAL_FLAGS).get('runtime-endpoint') ?? SOCKET;
  const flags = readToolFlags(args.slice(at + 1), command.flags);
  try {
    const socket = endpoint.replace('unix://', '');
    if (isStopped(node, 'containerd') || !socket.endsWith(SOCKET))
      throw new CriError(
        'Unavailable',
        `connection error: desc = "transport: Error while dialing: dial unix ${socket}: connect: no such file or directory"`,
      );
    return await process.finish(await command.run(node, flags, process));
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof CriError)) throw error;
    return process.fail(`FATA[0000] ${error instanceof CriError ? error : error.message}`);
  }
}
