/** Programs that serve a folder's files: `python3 -m http.server 8080` and busybox's `httpd -p 80 -h /www`. */

import type { HttpResponse } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind } from '../../linux/sockets.ts';
import { formatDate } from '../commands/dates.ts';
import { readOptions } from '../options.ts';
import { type Program, reportErrno } from '../program.ts';

export const httpd: Program = async (process, args) => {
  const { flags } = readOptions(args, 'fvp:h:c:r:u:');
  const port = Number((flags.get('p') ?? '80').replace(/^.*:/, ''));
  const status = await reportErrno(
    process,
    () => bind(process, port),
    ({ message }) => `bind: ${message}`,
  );
  return status || serveFolder(process, process.path(flags.get('h') ?? '.'), port);
};

export const python: Program = async (process, args) => {
  if (args[0] === '-m' && /^(http\.server|SimpleHTTPServer)$/.test(args[1] ?? '')) {
    const port = Number(args.slice(2).find((argument) => /^\d+$/.test(argument)) ?? 8000);
    await process.print(`Serving HTTP on 0.0.0.0 port ${port} (http://0.0.0.0:${port}/) ...\n`);
    return serveFolder(process, process.cwd, port, (line) => process.complain(line));
  }
  if (args[0] === '-c') {
    const text = /^\s*print\((["'])(.*)\1\);?\s*$/.exec(args[1] ?? '')?.[2];
    if (text !== undefined) {
      await process.print(`${text}\n`);
      return 0;
    }
  }
  if (args.length === 0) return 0;
  await process.complain("This page's Python only runs `-m http.server` and `print('…')`.");
  return 1;
};

async function serveFolder(
  process: LinuxProcess,
  folder: string,
  port: number,
  log: (line: string) => Promise<void> = async () => {},
): Promise<number> {
  const { network, files } = process.group;
  bind(process, port);
  network.ports.set(port, {
    http: async ({ method, path, client }): Promise<HttpResponse> => {
      const file = `${folder === '/' ? '' : folder}${path.replace(/\?.*/, '')}`;
      const named = file.endsWith('/') && files.exists(`${file}index.html`) ? `${file}index.html` : file;
      const found = files.exists(named);
      const node = found ? files.find(named).node : undefined;
      const body =
        node?.kind === 'directory'
          ? `<ul>\n${[...node.entries.keys()].map((name) => `<li><a href="${name}">${name}</a></li>\n`).join('')}</ul>\n`
          : found
            ? files.read(named, process.user)
            : 'Not found\n';
      const status = found ? 200 : 404;
      await log(
        `${client} - - [${formatDate(process.group.now, '%d/%b/%Y %T')}] "${method} ${path} HTTP/1.1" ${status} -`,
      );
      return { status, headers: { 'Content-Type': 'text/html' }, body };
    },
  });
  try {
    return await process.wait<number>('a signal', () => {});
  } finally {
    network.ports.delete(port);
  }
}
