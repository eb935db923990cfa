#!/usr/bin/env node
/** The `one-pod` command. It loads a subcommand and runs it, and prints the user's mistakes without a stack trace. */
import manifest from '../../package.json' with { type: 'json' };
import { checkNodeVersion } from '../runtime/node-version.ts';
import { UsageError, UserError } from './user-error.ts';

interface Command {
  readonly summary: string;
  /**
   * Imports the subcommand. Its `run` may resolve to an exit code, and rejects with a UserError for a problem
   * that the user can fix.
   */
  load(): Promise<{ readonly help: string; run(args: string[]): Promise<unknown> }>;
}

const commands: Readonly<Record<string, Command>> = {
  book: {
    summary: 'Serve the book, for yourself or for a class',
    load: () => import('./book/command.ts'),
  },
  serve: {
    summary: "Run the book's cluster as an API server for your own kubectl",
    load: () => import('./serve/command.ts'),
  },
  webhook: {
    summary: "Serve a program's admission hooks to a real cluster",
    load: () => import('./webhook/command.ts'),
  },
  extender: {
    summary: "Serve a program's scheduler plugins to a real kube-scheduler",
    load: () => import('./extender/command.ts'),
  },
  trace: {
    summary: 'Run a program, and print what happened in its cluster',
    load: () => import('./trace/command.ts'),
  },
  why: {
    summary: 'Explain why a Pod in your own cluster is pending',
    load: () => import('./why/command.ts'),
  },
  rehearse: {
    summary: 'Try a manifest in a rollout, a drain and the loss of a node',
    load: () => import('../extras/rehearsal/cli/command.ts'),
  },
  mystery: {
    summary: "Check a mystery that you've written, and try its fixes",
    load: () => import('../extras/mysteries/cli/command.ts'),
  },
};

const help = `Usage: one-pod COMMAND [OPTIONS]

Commands:
${Object.entries(commands)
  .map(([name, { summary }]) => `  ${name.padEnd(10)}${summary}`)
  .join('\n')}

Run "one-pod COMMAND --help" to see a command's options.`;

const asksForHelp = (arg: string): boolean => arg === '--help' || arg === '-h';

async function main([name = '--help', ...args]: readonly string[]): Promise<number> {
  if (name === 'help') return main([...args, '--help']);
  if (asksForHelp(name) || name === '--version') {
    console.log(name === '--version' ? manifest.version : help);
    return 0;
  }
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (!command) {
    console.error(`one-pod: There's no command "${name}".\n\n${help}`);
    return 2;
  }
  const tooOld = checkNodeVersion('one-pod', process.versions.node);
  if (tooOld) {
    console.error(tooOld);
    return 1;
  }
  try {
    const loaded = await command.load();
    const result = args.some(asksForHelp) ? console.log(loaded.help) : await loaded.run(args);
    return typeof result === 'number' ? result : 0;
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    const isUsage = error instanceof UsageError || String(code).startsWith('ERR_PARSE_ARGS');
    if (!isUsage && !syscall && code !== 'ERR_CERTIFICATE' && !(error instanceof UserError)) throw error;
    console.error(`one-pod ${name}: ${message}`);
    if (isUsage) console.error(`Run "one-pod ${name} --help" to see the options.`);
    return isUsage ? 2 : 1;
  }
}

// In `one-pod trace FILE | head`, head closes the pipe when it has seen enough.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
});

const exitCode = await main(process.argv.slice(2));
// Flush and exit explicitly, because the user's program may have left a timer or a server running.
for (const stream of [process.stdout, process.stderr])
  await new Promise((flushed) => stream.write('', flushed));
process.exit(exitCode);
