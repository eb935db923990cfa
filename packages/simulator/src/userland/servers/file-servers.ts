/** Programs that serve a folder's files: `python3 -m http.server 8080` and busybox's `httpd -p 80 -h /www`. */

import type { HttpRequest, HttpResponse } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind, hostAndPort, serve } from '../../linux/sockets.ts';
import { formatDate } from '../commands/dates.ts';
import { parseOptions } from '../options.ts';
import { daemonize, type Program, reportErrno } from '../program.ts';
import { readOptions } from '../simulated-flags.ts';

export const httpd: Program = async (process, args) => {
  const { flags } = readOptions('httpd', args);
  const [host, port] = hostAndPort(flags.get('p') ?? '80');
  const status = await reportErrno(
    process,
    () => bind(process, port, host),
    ({ message }) => `bind: ${message}`,
  );
  if (status) return status;
  const site = { folder: process.path(flags.get('h') ?? '.'), host, port };
  if (flags.has('f')) return serveFolder(process, site);
  daemonize(process, (daemon) => serveFolder(daemon, site));
  return 0;
};

export const python: Program = async (process, all) => {
  const args = all.filter((argument) => argument !== '-u');
  if (args[0] === '-m' && /^(http\.server|SimpleHTTPServer)$/.test(args[1] ?? '')) {
    const { flags, operands, unsimulated } = parseOptions(
      args.slice(2),
      '-b,--bind: -d,--directory: | -p,--protocol:',
    );
    for (const flag of unsimulated) process.notSimulated(`the flag ${flag} of http.server`);
    const host = flags.get('b') ?? '0.0.0.0';
    const port = Number(operands[0] ?? 8000);
    const folder = process.path(flags.get('d') ?? '.');
    bind(process, port, host);
    await process.print(`Serving HTTP on ${host} port ${port} (http://${host}:${port}/) ...\n`);
    return serveFolder(process, { folder, host, port }, (line) => process.printError(line));
  }
  if (args[0] === '-c') {
    const text = /^\s*print\((["'])(.*)\1\);?\s*$/.exec(args[1] ?? '')?.[2];
    if (text !== undefined) return process.finish(`${text}\n`);
  }
  if (args.length === 0) return 0;
  process.notSimulated('Python scripts', 'They fail with exit code 1.');
  return process.fail("This page's Python only runs `-m http.server` and `print('…')`.");
};

async function serveFolder(
  process: LinuxProcess,
  { folder, host, port }: { readonly folder: string; readonly host: string; readonly port: number },
  log: (line: string) => Promise<void> = async () => {},
): Promise<number> {
  const { files, user } = process;
  const contentOf = (path: string): string => {
    const { node } = files.find(path);
    if (node.kind !== 'directory') return files.read(path, user);
    return `<ul>\n${[...node.entries.keys()].map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('')}</ul>\n`;
  };
  const http = async ({ method, path, client }: HttpRequest): Promise<HttpResponse> => {
    const file = `${folder === '/' ? '' : folder}${path.replace(/\?.*/, '')}`;
    const named = file.endsWith('/') && files.exists(`${file}index.html`) ? `${file}index.html` : file;
    const [status, body] = files.exists(named) ? [200, contentOf(named)] : [404, 'Not found\n'];
    const time = formatDate(process.group.now, '%d/%b/%Y %T');
    await log(`${client} - - [${time}] "${method} ${path} HTTP/1.1" ${status} -`);
    return { status, headers: { 'Content-Type': 'text/html' }, body };
  };
  return serve(process, [port], { http, addresses: bind(process, port, host) });
}
