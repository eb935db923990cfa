/** Runs Astro's command in a process of its own, with its telemetry off. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';

const root = resolve(import.meta.dirname, '..');
const astro = join(dirname(createRequire(import.meta.url).resolve('astro/package.json')), 'bin/astro.mjs');

/** Enlarges V8's young generation, so that the build's many short-lived objects cause fewer collections. */
const YOUNG_GENERATION = '--min-semi-space-size=64';

/** Runs Astro and returns its exit code. `onMessage` receives what Astro sends with `process.send`. */
export async function runAstro(
  args: readonly string[],
  onMessage?: (message: unknown) => void,
): Promise<number> {
  const [status, signal] = await run(args, onMessage);
  // Retry once after a crash. V8 sometimes fails when WebAssembly runs alongside threads: "Check failed:
  // jit_page.has_value()" (nodejs/node#64500). The retry reuses what was already prerendered.
  if (!['SIGABRT', 'SIGILL', 'SIGSEGV', 'SIGTRAP'].includes(signal ?? '')) return status ?? 1;
  console.error(`Node has crashed (${signal}); once more.`);
  return (await run(args, onMessage))[0] ?? 1;
}

type Exit = [status: number | null, signal: NodeJS.Signals | null];

async function run(args: readonly string[], onMessage?: (message: unknown) => void): Promise<Exit> {
  const astroProcess = spawn(process.execPath, [YOUNG_GENERATION, astro, ...args], {
    cwd: root,
    stdio: ['inherit', 'inherit', 'inherit', ...(onMessage ? (['ipc'] as const) : [])],
    env: {
      ...process.env,
      ASTRO_TELEMETRY_DISABLED: '1',
      // Cache compiled modules, so that the next run starts faster.
      NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE ?? join(root, '.cache/compiled'),
    },
  });
  if (onMessage) astroProcess.on('message', onMessage);
  const end = (): void => {
    astroProcess.kill();
    process.exit(1);
  };
  process.once('SIGTERM', end);
  return (once(astroProcess, 'exit') as Promise<Exit>).finally(() => process.off('SIGTERM', end));
}
