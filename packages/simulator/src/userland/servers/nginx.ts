/**
 * nginx in its official image: the master and its workers, files from /usr/share/nginx/html,
 * and both logs. Source: nginxinc/docker-nginx, nginx 1.30.
 */

import type { HttpRequest, HttpResponse } from '../../linux/network.ts';
import { OpenRequests } from '../../linux/open-requests.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SIGINT, SIGTERM, signalNames, signalNumber } from '../../linux/signals.ts';
import { parseListenAddresses } from '../../linux/sockets.ts';
import { seconds } from '../../sim/time.ts';
import { formatDate, noteTimeZone, parseSeconds } from '../commands/dates.ts';
import { daemonize, type Program } from '../program.ts';
import { noteMemoryNeeds } from './memory-needs.ts';
import { type NginxConfiguration, readConfiguration } from './nginx-configuration.ts';
import { filesOf, valuesOf } from './nginx-directives.ts';
import { NginxLogs } from './nginx-logs.ts';
import { type Exchange, respond, versionOf } from './nginx-requests.ts';
import {
  bindPorts,
  findCommandLineError,
  mainConfigPath,
  makeFolders,
  pidFile,
  readMainSetting,
  switchUser,
  workerUser,
  writePidFile,
} from './nginx-startup.ts';

export const nginx: Program = async (process, args) => {
  const usageError = findCommandLineError(args);
  if (usageError) return process.fail(`nginx: ${usageError}`);
  if (args.includes('-v') || args.includes('-V')) {
    await process.printError(`nginx version: ${versionOf(process)}`);
    return 0;
  }
  const logs = new NginxLogs(process);
  const logError = logs.open();
  if (logError) await process.printError(`nginx: [alert] could not open error log file: ${logError}`);
  const file = mainConfigPath(process);
  noteTimeZone(process);
  const isTest = args.includes('-t') || args.includes('-T');
  const fail = async (text: string): Promise<number> => {
    await logs.log('emerg', text);
    await process.printError(`nginx: [emerg] ${text}`);
    if (isTest) await process.printError(`nginx: configuration file ${file} test failed`);
    return 1;
  };
  if (args[0] === '-s') return sendToMaster(process, logs, args[1] ?? '');
  if (process.user.uid !== 0 && readMainSetting(process, 'user'))
    await logs.log(
      'warn',
      'the "user" directive makes sense only if the master process runs with super-user privileges, ignored in /etc/nginx/nginx.conf:2',
    );
  const configuration = await readConfiguration(process, file);
  if (typeof configuration === 'string') return fail(configuration);
  if (isTest) await process.printError(`nginx: the configuration file ${file} syntax is ok`);
  const setupError =
    (isTest ? writePidFile(process, true) : undefined) ??
    makeFolders(process, configuration) ??
    logs.open(configuration.main);
  if (setupError) return fail(setupError);
  if (isTest) {
    await process.printError(`nginx: configuration file ${file} test is successful`);
    const dump = (path: string): string =>
      `# configuration file ${path}:\n${process.files.read(path, process.user)}\n`;
    return process.finish(args.includes('-T') ? filesOf(configuration.main).map(dump).join('') : '');
  }
  const startError = (await bindPorts(process, configuration.servers, fail)) ?? writePidFile(process);
  if (startError) return fail(startError);
  await logs.log('notice', 'using the "epoll" event method');
  await logs.log('notice', versionOf(process));
  await logs.log('notice', 'built by gcc 14.2.0 (Debian 14.2.0-19) ');
  await logs.log('notice', 'OS: Linux 6.18.44');
  await logs.log('notice', 'getrlimit(RLIMIT_NOFILE): 1048576:1048576');
  if (valuesOf(configuration.main, 'daemon')?.[0]?.toLowerCase() === 'off')
    return serve(process, configuration);
  daemonize(process, (master) => {
    writePidFile(master);
    return serve(master, configuration);
  });
  return 0;
};

const SIGHUP = 1;
const SIGQUIT = 3;
const SIGUSR1 = 10;

async function sendToMaster(process: LinuxProcess, logs: NginxLogs, order: string): Promise<number> {
  const signal = signalNumber({ stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' }[order] ?? '');
  if (signal === undefined) return process.fail(`nginx: invalid option: "-s ${order}"`);
  await logs.log('notice', 'signal process started');
  const masterPid = Number(process.files.read(pidFile(process), process.user));
  process.user.onChange?.();
  process.group.processes.get(masterPid)?.signal(signal);
  return 0;
}

async function serve(process: LinuxProcess, initial: NginxConfiguration): Promise<number> {
  const { group } = process;
  const logs = new NginxLogs(process);
  logs.open(initial.main);
  let configuration = initial;
  await logs.log('notice', 'start worker processes');
  process.argv = ['nginx:', 'master', 'process', ...process.argv];
  group.pids.skip(9);
  const count = Number(valuesOf(initial.main, 'worker_processes')?.[0]);
  const workers = Array.from({ length: Number.isNaN(count) ? WORKERS : count }, () =>
    process.fork({ argv: ['nginx:', 'worker', 'process'], user: workerUser(process) }),
  );
  for (const { pid } of workers) await logs.log('notice', `start worker process ${pid}`);
  const fatal = switchUser(process);
  if (fatal)
    for (const each of workers) {
      await logs.log('emerg', fatal, each.pid);
      await logs.log('alert', `worker process ${each.pid} exited with fatal code 2 and cannot be respawned`);
      each.exit();
    }
  noteMemoryNeeds(process);
  const requests = new OpenRequests(process);
  const worker = fatal ? undefined : workers[0];
  const handle = worker ? createRequestHandler(logs, worker, requests) : neverAnswer;
  const listening = new Set<number>();
  const listen = (): void => {
    for (const port of new Set(configuration.servers.map((server) => server.port))) {
      const servers = configuration.servers.filter((server) => server.port === port);
      const addresses = parseListenAddresses(
        servers.map(({ host }) => host || '*').join(),
        group.network.address,
      );
      const tls = servers.some(({ parameters }) => parameters.includes('ssl'));
      const http = requests.wrapHandler((request, wait) =>
        handle({ process, configuration, port, request, wait }),
      );
      listening.add(port);
      group.network.ports.set(port, {
        hostPid: process.hostPid,
        addresses,
        http,
        ...(tls && { tls }),
      });
    }
  };
  const close = (): void => {
    for (const port of listening) group.network.ports.delete(port);
    listening.clear();
  };
  listen();
  let stop: ((signal: number) => void) | undefined;
  const received: number[] = [];
  for (const signal of [SIGHUP, SIGQUIT, SIGTERM])
    process.handlers.set(signal, () => (stop ? stop(signal) : received.push(signal)));
  process.handlers.set(SIGUSR1, () => logs.open(configuration.main));
  try {
    for (;;) {
      const signal = await process.wait<number>('a signal', (wake) => {
        stop = wake;
        for (const early of received.splice(0)) wake(early);
      });
      const name = `SIG${signalNames[signal - 1]}`;
      await logs.log(
        'notice',
        `signal ${signal} (${name}) received from ${process.pid}, ${reactions[signal]}`,
      );
      if (signal === SIGQUIT && worker) {
        // A graceful shutdown: nginx accepts no new connections, and answers the requests that it has.
        close();
        const limit = parseSeconds(valuesOf(configuration.main, 'worker_shutdown_timeout')?.[0] ?? '');
        await requests.drain([SIGINT, SIGTERM], seconds(limit ?? 0));
      }
      if (signal !== SIGHUP) return 0;
      const read = await readConfiguration(process, mainConfigPath(process));
      const next =
        typeof read === 'string' ? read : (makeFolders(process, read) ?? logs.open(read.main) ?? read);
      if (typeof next === 'string') await logs.log('emerg', next);
      else {
        close();
        configuration = next;
        listen();
      }
    }
  } finally {
    for (const each of workers) each.exit();
    close();
    requests.reset();
  }
}

/**
 * Handles a request when nginx has no workers. The master's ports still accept connections, so the request
 * hangs.
 */
const neverAnswer = ({ wait }: Exchange): Promise<HttpResponse> => wait('an answer', () => {});

/**
 * Concurrent requests beyond this number get a 500. This stops an endless loop if nginx proxies to itself.
 */
const REQUESTS_MAX = 512;

/** Returns a function that answers requests, and logs them. */
function createRequestHandler(
  logs: NginxLogs,
  worker: LinuxProcess,
  open: OpenRequests,
): (exchange: Exchange) => Promise<HttpResponse> {
  let connections = 0;
  return async (exchange) => {
    if (open.size > REQUESTS_MAX) return { status: 500, headers: {}, body: '' };
    const { process, request } = exchange;
    const number = ++connections;
    const { response, error, logFiles } = await respond(exchange);
    if (error)
      await logs.log(
        'error',
        `*${number} ${error}, client: ${request.client}, server: localhost, request: "${request.method} ${request.path} HTTP/1.1", host: "${request.headers.host}"`,
        worker.pid,
        logFiles('error_log'),
      );
    await logs.logAccess(logFiles('access_log'), accessLine(process, request, response));
    return response;
  };
}

/** What nginx logs when it gets SIGHUP, SIGQUIT and SIGTERM. */
const reactions: Readonly<Record<number, string>> = { 1: 'reconfiguring', 3: 'shutting down', 15: 'exiting' };

/** The number of workers for `worker_processes auto`: one for each of the node's CPUs. */
const WORKERS = 4;

function accessLine({ group }: LinuxProcess, request: HttpRequest, { status, body }: HttpResponse): string {
  const { client, method, path, headers } = request;
  const time = formatDate(group.now, '%d/%b/%Y:%T %z');
  const size = method === 'HEAD' ? 0 : body.length;
  return `${client} - - [${time}] "${method} ${path} HTTP/1.1" ${status} ${size} "${headers.referer ?? '-'}" "${headers['user-agent'] ?? '-'}" "${headers['x-forwarded-for'] ?? '-'}"\n`;
}
