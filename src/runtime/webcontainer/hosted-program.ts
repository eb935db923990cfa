/**
 * One program in WebContainer's Node.js, in a thread or in a process of its own. It's linked as in the sandbox, so that a
 * mistake gets the same message. After it has ended, it answers commands until it's killed.
 */

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { host } from '#engine';
import { yamlFilesOf } from '../card-text.ts';
import { CellException } from '../errors/errors.ts';
import { type CellHost, startCellHost } from '../host/cell-host.ts';
import { forbidGlobals } from '../host/forbidden-globals.ts';
import { virtualizePorts } from '../host/own-ports.ts';
import type { ExportedNames } from '../link/exported-names.ts';
import { type LinkedModule, withOriginalPosition } from '../link/linked-module.ts';
import { withSyntaxErrorPlace } from '../link/syntax-error-in-node.ts';
import { exitCodes, type RunMessage } from '../protocol.ts';
import { type FromNode, folderOf, type ToNode } from './lines.ts';
import { linkProgram, sourceOf } from './linked-program.ts';
import { hideNodeGlobals, refuseNodeImports } from './without-node.ts';

/** The names that the engine exports. The build defines this constant. */
declare const ENGINE_NAMES: ExportedNames;

type Send = (message: FromNode) => void;

/** Returns the handler for the page's messages. Replies go to `send`. */
export function hostProgram(send: Send): (message: ToNode) => void {
  let cellHost: CellHost | undefined;
  return (message) => {
    if (message.type === 'run') cellHost = start(message, send);
    else if (message.type === 'command') void cellHost?.command(message.id, message.request);
    else if (cellHost) send({ type: 'pong', run: message.run, activity: cellHost.activity() });
  };
}

function start(
  { run, files, entry, isBeside, isLikeSandbox }: Extract<ToNode, { type: 'run' }>,
  send: Send,
): CellHost {
  if (isBeside) virtualizePorts();
  const folder = resolve(folderOf(run));
  let modules: LinkedModule[] = [];
  const sendRunMessage = (message: RunMessage): void => send({ type: 'message', run, message });
  const cellHost = startCellHost({
    host,
    locate: (url) => sourceOf(folder, url),
    post: (message) => sendRunMessage(withSyntaxErrorPlace(withOriginalPosition(message, modules), modules)),
    now: () => performance.now(),
  });
  if (isLikeSandbox) {
    forbidGlobals();
    hideNodeGlobals((url) => url.includes(`/${folderOf(run)}/`), cellHost.fail);
    host.send = null;
  }
  Error.stackTraceLimit = 50;
  // Silence Node's warnings. They're about the engine's files, but would seem to come from the program.
  process.removeAllListeners('warning');
  process.on('uncaughtException', cellHost.fail);
  process.on('unhandledRejection', cellHost.fail);
  send({ type: 'started', run });
  const texts = Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), 'utf8')]));
  host.files = yamlFilesOf(texts);
  try {
    const linked = linkProgram(folder, { files: texts, entry }, ENGINE_NAMES);
    modules = linked.modules;
    if (isLikeSandbox) refuseNodeImports(modules);
    void cellHost.run(() => import(linked.entryUrl));
  } catch (error) {
    if (!(error instanceof CellException)) throw error;
    sendRunMessage({ type: 'output', output: { kind: 'error', error: error.cellError } });
    sendRunMessage({ type: 'ended', exitCode: exitCodes.failed });
  }
  return cellHost;
}
