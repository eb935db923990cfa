/**
 * Small web servers that tutorials use, keyed by their image's repository. Source: kubernetes/kubernetes
 * test/images/agnhost, GoogleCloudPlatform/kubernetes-engine-samples, hashicorp/http-echo.
 */

import { ownValue } from '../../api/own-value.ts';
import type { HttpRequest, HttpResponse, Listener } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SERVER_STOP_SIGNALS } from '../../linux/signals.ts';
import { bind, hostAndPort, serve } from '../../linux/sockets.ts';
import { type Micros, millis } from '../../sim/time.ts';
import { formatDate } from '../commands/dates.ts';
import type { Program } from '../program.ts';

/** A response, or only its body. */
type AppResponse = string | Partial<HttpResponse>;

interface App {
  readonly port: number;
  /** The environment variable that overrides `port`. */
  readonly portVariable?: string;
  /** The path of the real app's configuration. The simulated app ignores it. */
  readonly configuration?: string;
  /** The command-line flags that are simulated. Any other flag triggers a "not simulated" note. */
  readonly flags?: readonly string[];
  /** True if the app has no SIGTERM handler, which is the default in Node.js. */
  readonly lacksHandler?: true;
  /** Returns the app's startup log message. */
  readonly started?: (process: LinuxProcess, address: string) => string;
  /** The CPU time that each request needs. */
  readonly work?: Micros;
  answer(process: LinuxProcess, request: HttpRequest, args: readonly string[]): AppResponse;
}

const bootcamp: App = {
  port: 8080,
  lacksHandler: true,
  started: ({ group }) =>
    `Kubernetes Bootcamp App Started At: ${formatDate(group.now, '%Y-%m-%dT%T.000Z')} | Running On:  ${group.hostname} \n`,
  answer: ({ group }) =>
    `Hello Kubernetes bootcamp! | Running on: ${group.hostname} | v=${group.image.tag.replace('v', '').replace('latest', '1')}\n`,
};

const hostnameOnly = (port: number): App => ({ port, answer: ({ group }) => group.hostname });

/** The HTTP paths of `agnhost netexec` that aren't simulated. */
const AGNHOST_GAPS = /^\/(clientip|dial|envvar|exit|header|redirect|serverport|shell|shutdown|upload)$/;

const agnhost: App = {
  port: 8080,
  flags: ['http-port'],
  answer: (process, { path }) => {
    const [route = '', query = ''] = path.split('?');
    const parameter = (name: string): string => new RegExp(`(?:^|&)${name}=([^&]*)`).exec(query)?.[1] ?? '';
    if (route === '/hostname' || route === '/hostName') return process.group.hostname;
    if (route === '/healthz' || route === '/readyz') return '';
    if (route === '/echo')
      return {
        status: Number(parameter('code')) || 200,
        body: decodeURIComponent(parameter('msg').replaceAll('+', ' ')),
      };
    if (!AGNHOST_GAPS.test(route)) return `NOW: ${formatDate(process.group.now, '%F %T')} +0000 UTC`;
    process.notSimulated(`the path ${route} of agnhost`, 'It answers with 501 here.');
    return { status: 501 };
  },
};

const httpd: App = {
  configuration: '/usr/local/apache2/conf',
  port: 80,
  started: ({ group }) =>
    `AH00558: httpd: Could not reliably determine the server's fully qualified domain name, using ${group.network.address}. Set the 'ServerName' directive globally to suppress this message\n`,
  answer: ({ group, user }, { path }) => {
    const file = `/usr/local/apache2/htdocs${path.replace(/\?.*/, '')}${path.endsWith('/') ? 'index.html' : ''}`;
    if (group.files.exists(file)) return group.files.read(file, user);
    return { status: 404, body: '404 Not Found\n' };
  },
};

/** An app that starts failing after 10 seconds, from Kubernetes' example of an HTTP liveness probe. */
const liveness: App = {
  port: 8080,
  answer: ({ group, startedAt }) => {
    const age = ((group.now - startedAt) / 1_000_000) as Micros;
    return age > 10 ? { status: 500, body: `error: ${age}` } : 'ok';
  },
};

const apps: Readonly<Record<string, App>> = {
  'google-samples/kubernetes-bootcamp': bootcamp,
  'jocatalin/kubernetes-bootcamp': bootcamp,
  'google-samples/hello-app': {
    portVariable: 'PORT',
    port: 8080,
    started: ({ group }, address) =>
      `${formatDate(group.now, '%Y/%m/%d %T')} Server listening on port ${address.slice(1)}\n`,
    answer: ({ group }) => `Hello, world!\nVersion: ${group.image.tag}.0\nHostname: ${group.hostname}\n`,
  },
  'google-samples/node-hello': { port: 8080, lacksHandler: true, answer: () => 'Hello Kubernetes!' },
  'e2e-test-images/agnhost': agnhost,
  'library/httpd': httpd,
  // The real image computes a million square roots per request.
  'hpa-example': { port: 80, work: millis(10), answer: () => 'OK!' },
  'dgkanatsios/simpleapp': hostnameOnly(8080),
  serve_hostname: hostnameOnly(9376),
  'library/tomcat': { port: 8080, answer: () => ({ status: 404, body: 'HTTP Status 404 – Not Found' }) },
  'hashicorp/http-echo': {
    port: 5678,
    flags: ['text', 'listen'],
    started: ({ group }, address) =>
      `${formatDate(group.now, '%Y/%m/%d %T')} [INFO] server is listening on ${address}\n`,
    answer: (_, __, args) => `${goFlagValue(args, 'text') ?? 'hello-world'}\n`,
  },
  'nginxdemos/hello': {
    port: 80,
    answer: ({ group }, { path }) =>
      `Server address: ${group.network.address}:80\nServer name: ${group.hostname}\nDate: ${formatDate(group.now, '%d/%b/%Y:%T %z')}\nURI: ${path}\n`,
  },
};

/** Returns the value of a Go-style flag, such as `-text=hi` or `-text hi`. */
function goFlagValue(args: readonly string[], name: string): string | undefined {
  const pattern = new RegExp(`^--?${name}=(.*)$`, 's');
  const pairs = args.map((word, at) => (word.includes('=') ? word : `${word}=${args[at + 1] ?? ''}`));
  return pairs.map((pair) => pattern.exec(pair)?.[1]).find((value) => value !== undefined);
}

export const isApp = (repository: string): boolean => Object.hasOwn(apps, repository);

/** Returns the simulated web server for the process's image, if there is one. */
export function appOf({ group, argv }: LinuxProcess): Program | undefined {
  const { repository } = group.image;
  const isLiveness = argv.includes('liveness') || (repository === 'liveness' && argv.includes('/server'));
  const usual = argv.includes('serve-hostname') ? hostnameOnly(9376) : ownValue(apps, repository);
  const app = isLiveness || argv[0] === '/server' ? liveness : usual;
  return app && ((process, args) => serveApp(process, app, [...argv.slice(0, 1), ...args]));
}

async function serveApp(process: LinuxProcess, app: App, args: readonly string[]): Promise<number> {
  const { repository } = process.group.image;
  for (const [, flag = ''] of args.map((argument) => /^--?([a-z][\w-]*)/.exec(argument) ?? []))
    if (flag && !app.flags?.includes(flag)) process.notSimulated(`the flag -${flag} of ${repository}`);
  const [, command = 'netexec'] = args;
  if (app === agnhost && /^(?!netexec$|pause$)\w/.test(command))
    process.notSimulated(`the command ${command} of agnhost`, 'It runs netexec instead.');
  if (app.configuration && process.files.exists(app.configuration))
    process.notSimulated(`the configuration in ${app.configuration}`);
  const listenAddress =
    goFlagValue(args, 'http-port') ??
    goFlagValue(args, 'listen') ??
    process.environment.get(app.portVariable ?? '');
  const [host, port] = hostAndPort(listenAddress ?? String(app.port));
  const addresses = bind(process, port, host);
  await process.print(app.started?.(process, `${host}:${port}`) ?? '');
  const http: Listener['http'] = async (request, wait) => {
    const throttled = app.work && process.group.cgroup.useCpu(app.work);
    if (throttled) await wait?.<void>('CPU time', (wake) => process.sim.after(throttled, wake));
    const answer = app.answer(process, request, args);
    const response = typeof answer === 'string' ? { body: answer } : answer;
    return { status: 200, headers: { 'Content-Type': 'text/plain' }, body: '', ...response };
  };
  return serve(process, [port], { http, addresses }, app.lacksHandler ? [] : SERVER_STOP_SIGNALS);
}
