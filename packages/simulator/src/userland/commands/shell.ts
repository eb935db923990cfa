/**
 * The program behind `sh`, `bash` and other shells. It runs a `-c` command, a script file, or standard input.
 */
import { errnoOf } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { isBusybox, type Program } from '../program.ts';
import { builtins } from '../shell/builtins.ts';
import { createExecErrorFormatter, findOptionError, reportUnreadableScript } from '../shell/complaints.ts';
import { readCommandLine } from '../shell/parser.ts';
import { Shell } from '../shell/shell.ts';
import { Leave } from '../shell/state.ts';
import type { Dialect } from '../shell/syntax.ts';
import { noteUnsimulatedUse } from '../simulated-flags.ts';
import { findAccount } from '../user-names.ts';

/** bash's flags for skipping its startup files, which our shell never reads. */
const STARTUP_FILE_FLAGS = ['--noprofile', '--norc'];

export const shell: Program = async (process, args) => {
  // Find where the flags end. The word after `-o`, as in `-euo pipefail`, still belongs to them.
  const end = args.findIndex(
    (argument, at) =>
      !/^(-[a-z]+|--[a-z][a-z-]*)$/i.test(argument) && !/^-[a-z]*o$/i.test(args[at - 1] ?? ''),
  );
  const flags = end < 0 ? args : args.slice(0, end);
  const options = flags.filter((flag) => !flag.startsWith('--'));
  const [first, ...rest] = end < 0 ? [] : args.slice(/^--?$/.test(args[end] ?? '') ? end + 1 : end);
  const name = process.name.split('/').pop() ?? 'sh';
  const isCommand = options.some((option) => /^-.*c/.test(option));
  const dialect = dialectOf(process, name);
  for (const flag of flags)
    if (flag.startsWith('--') && !(dialect === 'bash' && STARTUP_FILE_FLAGS.includes(flag)))
      noteUnsimulatedUse(process, `the flag ${flag} of ${name}`);
  const usageError = findOptionError(dialect, args[end], isCommand && first === undefined);
  if (usageError) return process.fail(`${process.name}: ${usageError}`, 2);
  let script = first;
  if (!isCommand && first !== undefined) {
    const error = errnoOf(() => (script = process.files.read(process.path(first), process.user)));
    if (error) return reportUnreadableScript(process, dialect, first, error.message);
  }
  const scriptName = (isCommand ? rest[0] : first) ?? process.name;
  const runner = new Shell(process, scriptName, dialect, createExecErrorFormatter(dialect, script));
  await builtins.set?.(runner, [...options, '--', ...rest.slice(Number(isCommand))]);
  if (script === undefined) return interact(process, runner, name);
  return runner.runScript(script, isCommand);
};

/** The images whose `sh` is known to be dash. In others, it may be bash. */
const WITH_DASH =
  /^library\/(debian|ubuntu|nginx|httpd|redis|postgres|mongo|mariadb|memcached|rabbitmq|python|node|golang|perl|php|ruby|tomcat|wordpress|eclipse-temurin)$|\/nginx-unprivileged$/;

function dialectOf(process: LinuxProcess, name: string): Dialect {
  if (name === 'bash' || name === 'dash') return name;
  if (isBusybox(process)) return 'ash';
  return WITH_DASH.test(process.group.image.repository) ? 'dash' : 'bash';
}

/** Runs an interactive shell, which reads commands from standard input. Only shows a prompt on a terminal. */
async function interact(process: LinuxProcess, runner: Shell, name: string): Promise<number> {
  for (let script = ''; ;) {
    if (process.isTerminal(0)) await process.print(script ? '> ' : prompt(process, name));
    const line = await process.input.line(process.wait);
    if (line === undefined) {
      if (process.isTerminal(0)) await process.print(name === 'bash' ? 'exit\n' : '\n');
      return runner.runScript('exit');
    }
    script += `${line}\n`;
    if (!readCommandLine(script, runner.dialect)) continue;
    try {
      await runner.evaluate(script);
    } catch (error) {
      if (!(error instanceof Leave)) throw error;
      // Only stop if the whole shell exits. An error just aborts the current line.
      if (error.what === 'shell') {
        if (process.isTerminal(0) && name === 'bash') await process.print('exit\n');
        return error.status;
      }
    }
    script = '';
  }
}

function prompt({ cwd, user, group, files }: LinuxProcess, name: string): string {
  const sign = user.uid === 0 ? '#' : '$';
  if (name === 'bash')
    return `${findAccount(files, 'passwd', user.uid)?.name ?? 'I have no name!'}@${group.hostname}:${cwd}${sign} `;
  return group.files.exists('/bin/busybox') ? `${cwd} ${sign} ` : `${sign} `;
}
