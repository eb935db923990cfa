/** Network clients: wget, curl, nc and ping. Source: busybox 1.37, curl 8.14. */

import { readChunks } from '../../api/client/open-body.ts';
import { errnoOf } from '../../linux/errno.ts';
import { ConnectionError, type HttpResponse } from '../../linux/network.ts';
import { waitUntil } from '../../linux/open-requests.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind, openClientSocket, openPingSocket, serve } from '../../linux/sockets.ts';
import type { Output, Wait } from '../../linux/streams.ts';
import { optionOf, type ParsedOptions, readOptions } from '../options.ts';
import { printf } from '../printf.ts';
import { type Program, resolveHost } from '../program.ts';
import { type ParsedUrl, parseUrl } from '../url.ts';
import { parseSeconds } from './dates.ts';

interface Fetched {
  readonly address: string;
  readonly response: HttpResponse;
  /** The wait function for reading the rest of the response. It enforces the client's timeout. */
  readonly wait: Wait;
}

interface RequestOptions {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Whether the client accepts the server's certificate. */
  readonly trustsServer: boolean;
  /** How long the client waits before it gives up. */
  readonly timeoutSeconds: number;
  /** The timeout for just opening the connection, as in `curl --connect-timeout`. */
  readonly connectSeconds?: number;
  /** Whether the DNS lookup is exempt from the timeout. */
  readonly dnsIgnoresTimeout?: true;
}

const NEEDS_TLS = { status: 400, headers: {}, body: 'Client sent an HTTP request to an HTTPS server.\n' };

/** The server accepted the connection, but didn't answer in time. */
class AnswerTimeout extends ConnectionError {
  bytesReceived = 0;
}

/** Sends an HTTP request. Rejects with a ConnectionError. */
async function fetchUrl(process: LinuxProcess, target: ParsedUrl, options: RequestOptions): Promise<Fetched> {
  const { host, port, path, secure } = target;
  const { network } = process;
  openClientSocket(process);
  const wait = waitUntil(process, options.timeoutSeconds);
  const connecting = options.connectSeconds
    ? waitUntil({ sim: process.sim, wait }, options.connectSeconds)
    : wait;
  const address = (await network.resolve(host, options.dnsIgnoresTimeout ? process.wait : connecting))
    ?.addresses[0];
  if (address === undefined) throw new ConnectionError('unknown host');
  const listener = await network.connect(address, port, connecting);
  if (!listener.http) throw new ConnectionError('refused');
  if (secure && !listener.tls) throw new ConnectionError('not TLS');
  if (listener.tls === true && secure && !options.trustsServer)
    throw new ConnectionError('unknown authority');
  if (listener.tls === true && !secure) return { address, response: NEEDS_TLS, wait };
  const request = {
    method: options.method,
    path,
    headers: { host: port === 80 ? host : `${host}:${port}`, ...options.headers },
    body: options.body,
    client: address.startsWith('127.') ? address : network.address,
  };
  try {
    return { address, response: await listener.http(request, wait), wait };
  } catch (error) {
    throw error instanceof ConnectionError && error.reason === 'timeout'
      ? new AnswerTimeout('timeout')
      : error;
  }
}

/** Writes the rest of a response that stays open, such as a watch, as it arrives. */
async function writeRest(
  process: LinuxProcess,
  { response: { open }, wait }: Fetched,
  to: Output,
): Promise<void> {
  if (!open) return;
  const timeout = new AnswerTimeout('timeout');
  const read = (): Promise<string | undefined> =>
    wait('more of the answer', (wake) => process.sim.spawn('response', () => open.read().then(wake)));
  try {
    for await (const text of readChunks(open, read)) {
      timeout.bytesReceived += text.length;
      await to.write(text, process.wait);
    }
  } catch (error) {
    throw error instanceof ConnectionError ? timeout : error;
  }
}

const REDIRECTS_MAX = 20;

/** Like `fetchUrl`, but follows redirects. */
async function fetchWithRedirects(
  process: LinuxProcess,
  target: ParsedUrl,
  options: RequestOptions,
  hops = 0,
): Promise<Fetched> {
  const fetched = await fetchUrl(process, target, options);
  const { status, headers } = fetched.response;
  const location = status >= 300 && status < 400 && headers['Location'];
  if (!location || hops === REDIRECTS_MAX) return fetched;
  const next = location.startsWith('/') ? { ...target, path: location } : parseUrl(location);
  return fetchWithRedirects(process, next, options, hops + 1);
}

export const wget: Program = async (process, args) => {
  const long = ['timeout', 'header', 'post-data', 'tries', 'output-document'];
  const { flags, operands } = readOptions(args, 'qO:T:ScP:t:U:', long);
  const [url = ''] = operands;
  const target = parseUrl(url);
  const quiet = flags.has('q') || flags.has('quiet');
  const output =
    flags.get('O') ??
    flags.get('output-document') ??
    (target.path.split('/').pop()?.split('?')[0] || 'index.html');
  const fail = (message: string): Promise<number> => process.fail(`wget: ${message}`);
  try {
    const fetched = await fetchWithRedirects(process, target, {
      method: flags.has('post-data') ? 'POST' : 'GET',
      headers: { 'user-agent': 'Wget', connection: 'close', ...headersOf(args) },
      body: flags.get('post-data') ?? '',
      trustsServer: true,
      dnsIgnoresTimeout: true,
      timeoutSeconds: parseSeconds(flags.get('T') ?? flags.get('timeout') ?? '900') ?? 900,
    });
    const { address, response } = fetched;
    if (!quiet)
      await process.printError(`Connecting to ${target.host}:${target.port} (${address}:${target.port})`);
    if (response.status >= 400) return fail(`server returned error: ${statusLine(response)}`);
    if (response.headers['Location']) return fail('too many redirections');
    if (flags.has('spider')) return quiet ? 0 : process.fail('remote file exists', 0);
    if (output === '-') {
      if (!quiet) await process.printError('writing to stdout');
      await process.print(response.body);
      await writeRest(process, fetched, process.output);
    } else {
      process.files.write(process.path(output), process.user, response.body);
      if (!quiet) await process.printError(`saving to '${output}'`);
      await writeRest(process, fetched, process.files.create(process.path(output), process.user, true));
    }
    if (quiet) return 0;
    const bar = '*'.repeat(32);
    await process.printError(
      `${output.padEnd(20)} 100% |${bar}| ${String(response.body.length).padStart(5)}  0:00:00 ETA`,
    );
    await process.printError(output === '-' ? 'written to stdout' : `'${output}' saved`);
    return 0;
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    if (error.reason === 'unknown host') return fail(`bad address '${target.host}'`);
    if (error.reason === 'timeout') return fail('download timed out');
    if (error.reason === 'reset') return fail('error getting response');
    return fail(
      `can't connect to remote host (${await resolveHost(process, target.host)}): ${error.message}`,
    );
  }
};

export const curl: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'sSfLkvIiX:d:H:o:O:m:w:u:A:4', [
    'max-time',
    'connect-timeout',
    'request',
    'data',
    'header',
    'output',
    'retry',
    'write-out',
    'cacert',
    'resolve',
    'user-agent',
  ]);
  const [url = ''] = operands;
  if (!url) return process.fail("curl: try 'curl --help' or 'curl --manual' for more information", 2);
  const target = parseUrl(url);
  const timeoutSeconds = Number(flags.get('m') ?? flags.get('max-time')) || 3_600;
  const body = flags.get('d') ?? flags.get('data') ?? '';
  const method =
    flags.get('X') ??
    flags.get('request') ??
    (flags.has('I') || flags.has('head') ? 'HEAD' : body ? 'POST' : 'GET');
  const began = process.sim.now;
  const isVerbose = flags.has('v') || flags.has('verbose');
  const agent = flags.get('A') ?? flags.get('user-agent') ?? 'curl/8.14.1';
  const fetch = flags.has('L') || flags.has('location') ? fetchWithRedirects : fetchUrl;
  const headers = { 'user-agent': agent, accept: '*/*', ...headersOf(args) };
  let fetched: Fetched | undefined;
  let failure: readonly [status: number, message: string] | undefined;
  try {
    fetched = await fetch(process, target, {
      method,
      headers,
      body,
      trustsServer: ['k', 'insecure', 'cacert'].some((name) => flags.has(name)),
      timeoutSeconds,
      connectSeconds: Number(flags.get('connect-timeout')) || 135,
    });
    if (isVerbose) await process.printError(formatVerboseLog(target, method, headers, fetched));
    const { status } = fetched.response;
    if (status >= 400 && (flags.has('f') || flags.has('fail')))
      failure = [22, `The requested URL returned error: ${status}`];
    else await showResponse(process, fetched, method, flags);
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    failure = curlFailure(error, target, Math.floor((process.sim.now - began) / 1_000));
    if (isVerbose) await process.printError(`* ${failure[1]}`);
  }
  const [exitCode = 0, errorMessage = ''] = failure ?? [];
  const silent = (flags.has('s') || flags.has('silent')) && !flags.has('S') && !flags.has('show-error');
  if (failure && !silent) await process.printError(`curl: (${exitCode}) ${errorMessage}`);
  const code = String(fetched?.response.status ?? '000');
  await writeOut(process, flags.get('w') ?? flags.get('write-out') ?? '', {
    content_type: fetched?.response.headers['Content-Type'] ?? '',
    errormsg: errorMessage,
    exitcode: String(exitCode),
    http_code: code,
    remote_ip: fetched?.address ?? '',
    response_code: code,
    size_download: String(failure || method === 'HEAD' ? 0 : fetched?.response.body.length),
    time_total: ((process.sim.now - began) / 1_000_000).toFixed(6),
    url,
  });
  return exitCode;
};

/** Prints the format of `curl -w` with its variables filled in. curl does this even if the request failed. */
function writeOut(
  process: LinuxProcess,
  format: string,
  variables: Readonly<Record<string, string>>,
): Promise<void> {
  const filled = (whole: string, name: string | undefined): string => {
    if (name === undefined) return whole === '%%' ? '%' : printf('%b', [whole]);
    if (Object.hasOwn(variables, name)) return variables[name] ?? '';
    process.notSimulated(`the variable ${name} of curl -w`, 'It stays empty here.');
    return '';
  };
  return process.print(format.replace(/%\{([^}]*)\}|%%|\\[nrt]/g, filled));
}

/** Formats the request and response headers as `curl -v` prints them. */
function formatVerboseLog(
  { host, port, path }: ParsedUrl,
  method: string,
  headers: RequestOptions['headers'],
  { address, response }: Fetched,
): string {
  const capitalized = (name: string): string => name.replace(/\b[a-z]/g, (letter) => letter.toUpperCase());
  const lines = (mark: string, first: string, all: RequestOptions['headers']): string[] => {
    const fields = Object.entries(all).map(([name, value]) => `${capitalized(name)}: ${value}`);
    return [first, ...fields, ''].map((line) => `${mark} ${line}`);
  };
  return [
    `*   Trying ${address}:${port}...`,
    `* Connected to ${host} (${address}) port ${port}`,
    ...lines('>', `${method} ${path} HTTP/1.1`, { host: port === 80 ? host : `${host}:${port}`, ...headers }),
    ...lines('<', statusLine(response), response.headers),
  ].join('\n');
}

async function showResponse(
  process: LinuxProcess,
  fetched: Fetched,
  method: string,
  flags: ParsedOptions['flags'],
): Promise<void> {
  const { response } = fetched;
  const fields = Object.entries(response.headers).map(([name, value]) => `${name}: ${value}\r\n`);
  const head = `${statusLine(response)}\r\n${fields.join('')}\r\n`;
  const shown =
    (flags.has('I') || flags.has('i') || flags.has('head') ? head : '') +
    (method === 'HEAD' ? '' : response.body);
  const output = flags.get('o') ?? flags.get('output');
  const file = output === undefined ? undefined : process.files.create(process.path(output), process.user);
  await (file ? file.write(shown, process.wait) : process.print(shown));
  await writeRest(process, fetched, file ?? process.output);
}

function curlFailure(error: ConnectionError, { host, port }: ParsedUrl, millis: number): [number, string] {
  const { reason } = error;
  if (error instanceof AnswerTimeout)
    return [
      28,
      `Operation timed out after ${millis + 1} milliseconds with ${error.bytesReceived} bytes received`,
    ];
  if (reason === 'unknown host') return [6, `Could not resolve host: ${host}`];
  if (reason === 'timeout') return [28, `Connection timed out after ${millis + 1} milliseconds`];
  if (reason === 'reset') return [52, 'Empty reply from server'];
  if (reason === 'unknown authority')
    return [60, 'SSL certificate problem: unable to get local issuer certificate'];
  if (reason === 'not TLS')
    return [35, 'TLS connect error: error:0A0000C6:SSL routines::packet length too long'];
  return [7, `Failed to connect to ${host} port ${port} after ${millis} ms: Could not connect to server`];
}

/** Collects the headers from every `-H` and `--header` flag, with their names in lowercase. */
function headersOf(args: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [index, argument] of args.entries()) {
    const header =
      /^(-H|--header)/.test(argument) &&
      optionOf(args.slice(index, index + (/^(-H|--header)$/.test(argument) ? 2 : 1)), '-H', '--header');
    if (!header) continue;
    const [name = '', value = ''] = header.split(/:\s*(.*)/s);
    headers[name.toLowerCase()] = value;
  }
  return headers;
}

const reasons: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Moved Temporarily',
  304: 'Not Modified',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  500: 'Internal Server Error',
  501: 'Not Implemented',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
  504: 'Gateway Time-out',
};

const statusLine = ({ status }: HttpResponse): string => `HTTP/1.1 ${status} ${reasons[status] ?? ''}`;

export const nc: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'vznw:lp:u46ke:s:');
  if (flags.has('l'))
    return listen(process, Number(flags.get('p') ?? operands.at(-1) ?? 0), flags.get('s') ?? operands.at(-2));
  const [host = '', port = ''] = operands;
  const address = await resolveHost(process, host);
  if (address === undefined) return process.fail(`nc: bad address '${host}'`);
  try {
    const wait = flags.has('w') ? waitUntil(process, Number(flags.get('w'))) : process.wait;
    const listener = await process.network.connect(address, Number(port), wait);
    if (flags.has('v')) await process.printError(`${host} (${address}:${port}) open`);
    if (flags.has('z')) return 0;
    for await (const line of process.lines()) await process.print(listener.text?.(line) ?? '');
    return 0;
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    if (flags.has('v') || !flags.has('z'))
      await process.printError(`nc: ${host} (${address}:${port}): ${error.message}`);
    return 1;
  }
};

/** Implements `nc -l`: listens on a port, and prints the lines that it receives. */
async function listen(process: LinuxProcess, port: number, host?: string): Promise<number> {
  const addresses = bind(process, port, host);
  const text = (line: string): string => {
    // Print in the background and ignore errors, so that a blocked or closed pipe doesn't affect the client.
    const show = async (): Promise<void> => process.output.write(`${line}\n`, () => new Promise(() => {}));
    show().catch(() => {});
    return '';
  };
  return serve(process, [port], { text, addresses });
}

const TTL = 64;

/**
 * Counts the routers on the way to an address, for ping's TTL. Each node is a router, and its Pods share a
 * /24.
 */
function routersTo({ network }: LinuxProcess, address: string): number {
  const subnetOf = (each: string): string => each.slice(0, each.lastIndexOf('.'));
  if (address === network.address || address.startsWith('127.')) return 0;
  if (subnetOf(address) !== subnetOf(network.address)) return 2;
  return address.endsWith('.1') || !address.startsWith('10.244.') ? 0 : 1;
}

export const ping: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'c:w:W:i:q46');
  const [host = ''] = operands;
  const address = await resolveHost(process, host);
  if (address === undefined) return process.fail(`ping: bad address '${host}'`);
  await process.print(`PING ${host} (${address}): 56 data bytes\n`);
  // The busybox image's ping only uses raw sockets, which need CAP_NET_RAW.
  if (errnoOf(() => openPingSocket(process, process.group.image.repository === 'library/busybox')))
    return process.fail('ping: permission denied (are you root?)');
  const count = Number(flags.get('c') ?? Number.POSITIVE_INFINITY);
  let received = 0;
  for (let turn = 0; turn < count; turn++) {
    if (turn > 0) await process.sleep('1s');
    if (!(await process.network.isReachable(address))) continue;
    received++;
    await process.print(
      `64 bytes from ${address}: seq=${turn} ttl=${TTL - routersTo(process, address)} time=0.${String(112 + ((turn * 37) % 60))} ms\n`,
    );
  }
  const lost = Math.round((100 * (count - received)) / (count || 1));
  await process.print(
    `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${received} packets received, ${lost}% packet loss\n`,
  );
  return received > 0 ? 0 : 1;
};
