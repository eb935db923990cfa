/** Installs the npm packages that a program imports. They stay in the page's WebContainer until the page is closed. */
import type { WebContainer } from '@webcontainer/api';
import { readUntilExit } from './process-output.ts';

/** Node's own modules, which can also be imported without `node:`. */
const builtinModules = new Set(
  [
    'assert async_hooks buffer child_process cluster console constants crypto dgram diagnostics_channel dns domain',
    'events fs http http2 https inspector module net os path perf_hooks process punycode querystring readline repl',
    'stream string_decoder sys timers tls trace_events tty url util v8 vm wasi worker_threads zlib',
  ].flatMap((line) => line.split(' ')),
);

const installed = new WeakMap<WebContainer, Set<string>>();

/** The packages behind these imports: `yaml` for `yaml/util`, `@scope/name` for `@scope/name/part`. */
export function packagesOf(imports: readonly string[]): string[] {
  const names = imports
    .filter((specifier) => !specifier.includes(':'))
    .map((specifier) => /^(?:@[^/]+\/)?[^/]+/.exec(specifier)?.[0] ?? specifier);
  return [...new Set(names)].filter((name) => !builtinModules.has(name));
}

/**
 * Runs `npm install` for the imported packages that are missing. On failure, rejects with a message for the
 * reader.
 */
export async function installPackages(
  container: WebContainer,
  imports: readonly string[],
  onStatus: (message: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const known = installed.get(container) ?? new Set();
  installed.set(container, known);
  const missing = packagesOf(imports).filter((name) => !known.has(name));
  if (missing.length === 0) return;
  const listed = missing.join(' and ');
  onStatus(`Installing ${listed} from npm.`);
  const process = await container.spawn('npm', ['install', '--no-audit', '--no-fund', ...missing]);
  signal.addEventListener('abort', () => process.kill(), { once: true });
  let printed = '';
  const exitCode = await readUntilExit(process, (text) => {
    printed = `${printed}${text}`.slice(-4_000);
  });
  if (exitCode === 0) return missing.forEach((name) => void known.add(name));
  const why = /npm (?:error|ERR!) (?!code\b)(.+)/.exec(printed)?.[1]?.trim();
  throw new Error(`npm couldn’t install ${listed}${why ? `: ${why}` : ''}.`);
}
