/** Types and helpers for crictl's subcommands. */
import { toYaml } from '../../api/encoding/yaml.ts';
import { CriError } from '../../api/types/cri-v1.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { UsageError } from '../../userland/options.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';
import type { Node } from '../tasks/task.ts';
import type { ToolFlags } from './tool-flags.ts';

export interface CrictlCommand {
  /** The accepted flags, in the format of `readToolFlags`, such as `output,o: quiet,q`. */
  readonly flags: string;
  /** Runs the command, and returns any output that's left to print. Throws a UsageError or a CriError. */
  run(node: Node, flags: ToolFlags, process: LinuxProcess): string | Promise<string>;
}

/** Finds the container or sandbox whose ID starts with `prefix`. Throws unless there's exactly one. */
export function findByIdPrefix<T>(node: Node, all: ReadonlyMap<string, T>, prefix = ''): T {
  if (!prefix) throw new UsageError('ID cannot be empty');
  const [match, ...others] = [...all].filter(([id]) => id.startsWith(prefix));
  const failed = `an error occurred when try to find ${Object.is(all, node.sandboxes) ? 'sandbox' : 'container'} "${prefix}"`;
  if (!match) throw new CriError('NotFound', `${failed}: not found`);
  if (others.length > 0) throw new UsageError(`more than one ID starts with "${prefix}"`);
  return match[1];
}

/** Formats a CRI response as JSON, as YAML or with a Go template, depending on `--output`. */
export function formatOutput(response: object, flags: ToolFlags): string {
  const format = flags.get('output') ?? 'json';
  const json = JSON.stringify(response, null, 2);
  if (format === 'json') return `${json}\n`;
  if (format === 'yaml') return toYaml(JSON.parse(json));
  if (format !== 'go-template')
    throw new UsageError(`${describeUnsimulated(`The format ${format}`)} Use json or yaml.`);
  const filled = (flags.get('template') ?? '').replace(/\{\{(.*?)\}\}/g, (action, inside: string) => {
    if (!/^(\.\w+)+$/.test(inside.trim()))
      throw new UsageError(`${describeUnsimulated(action)} Use a path such as {{.info.pid}}.`);
    let value = JSON.parse(json);
    for (const key of inside.trim().split('.').slice(1)) value = value?.[key];
    return typeof value === 'object' ? JSON.stringify(value) : String(value ?? '<no value>');
  });
  return `${filled}\n`;
}
