/**
 * The child process that prerender-node.ts forks. It runs one program as `node FILE` would, and sends back
 * the output.
 */

import { isBuiltin } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import * as engine from '#engine';
import { yamlFilesOf } from '../../runtime/card-text.ts';
import { withReaderCodePlace } from '../../runtime/errors/reader-code-place.ts';
import { startCellHost } from '../../runtime/host/cell-host.ts';
import { outputLimits } from '../../runtime/host/limited-output.ts';
import { virtualizePorts } from '../../runtime/host/own-ports.ts';
import { link } from '../../runtime/link/link.ts';
import type { LinkedModule } from '../../runtime/link/linked-module.ts';
import { withSyntaxErrorPlace } from '../../runtime/link/syntax-error-in-node.ts';
import type { RunMessage } from '../../runtime/protocol.ts';
import type { NodeProgram } from './prerender-node.ts';

virtualizePorts();
process.once('message', async ({ root, program, types }: NodeProgram) => {
  // Unref the channel, so that the process exits if the program awaits a promise that can never settle.
  process.channel?.unref();
  let modules: readonly LinkedModule[] = [];
  const pathOf = (url: string): string =>
    relative(root, url.startsWith('file:') ? fileURLToPath(url) : url).replaceAll('\\', '/');
  const cellHost = startCellHost({
    host: engine.host,
    locate: (url) => (pathOf(url) in program.files ? pathOf(url) : undefined),
    post(message) {
      const located = withReaderCodePlace(withSyntaxErrorPlace(message, modules), program);
      process.send?.(located satisfies RunMessage);
    },
    now: () => performance.now(),
  });
  engine.host.files = yamlFilesOf(program.files);
  Error.stackTraceLimit = 50;
  process.on('uncaughtException', cellHost.fail);
  process.on('unhandledRejection', cellHost.fail);
  await cellHost.run(async () => {
    // Node.js loads the files itself. Linking first gives better messages for import and syntax errors.
    modules = link(program, { engine: { values: Object.keys(engine), types }, allows: canImport });
    await import(pathToFileURL(`${root}/${program.entry}`).href);
  });
  const rest = { from: outputLimits.events, to: Number.MAX_SAFE_INTEGER };
  await cellHost.command(0, { kind: 'trace', ...rest, untraced: true });
});

function canImport(specifier: string): boolean {
  if (isBuiltin(specifier)) return true;
  try {
    import.meta.resolve(specifier);
    return true;
  } catch {
    return false;
  }
}
