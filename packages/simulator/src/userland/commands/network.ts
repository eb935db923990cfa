/** Network clients: wget, curl, nc and ping. Source: busybox 1.37, curl 8.14. */

import { CLUSTER_CA, hasCertificates, parseCaBundle } from '../../api/ca-bundle.ts';
import { readChunks } from '../../api/client/open-body.ts';
import { errnoOf } from '../../linux/errno.ts';
import { ConnectionError, type HttpResponse } from '../../linux/network.ts';
import { waitUntil } from '../../linux/open-requests.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { bind, openClientSocket, openPingSocket, serve } from '../../linux/sockets.ts';
import type { Output, Wait } from '../../linux/streams.ts';
import type { ParsedOptions } from '../options.ts';
import { printf } from '../printf.ts';
import { type Program, readAll, resolveHost } from '../program.ts';
import { noteUnsimulatedUse, readOptions } from '../simulated-flags.ts';
import { type ParsedUrl, parseUrl } from '../url.ts';
import { parseSeconds } from './dates.ts';

interface Fetched {
  readonly address: string;
  readonly response: HttpResponse;
  /** The redirects that led to the response. */
  readonly redirects?: readonly HttpResponse[];
  /** The wait function for reading the rest of the response. It enforces the client's timeout. */
  readonly wait: Wait;
}

interface RequestOptions {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  /** Whether the client accepts any certificate. */
  readonly isInsecure: boolean;
  /** The file in `curl --cacert`. */
  readonly caFile?: string | undefined;
  /** How long the client waits before it gives up. */
  readonly timeoutSeconds: number;
  /** The timeout for just opening the connection, as in `curl --connect-timeout`. */
  readonly connectSeconds?: number;
  /** Whether the DNS lookup is exempt from the timeout. */
  readonly dnsIgnoresTimeout?: true;
}

const NEEDS_TLS = { status: 400, headers: {}, body: 'Client sent an HTTP request to an HTTPS server.\n' };

const PUBLIC_CAS = '/etc/ssl/certs/ca-certificates.crt';
const CURL_USAGE = "curl: try 'curl --help' or 'curl --manual' for more information";
/** What curl prints after the error 60. */
const CERTIFICATE_ADVICE = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the webpage mentioned above.`;

/** The server accepted the connection, but didn't answer in time. */
class AnswerTimeout extends ConnectionError {
  bytesReceived = 0;
}

/** curl's CA file is missing, is damaged, or has no certificate. */
class CaFileError extends ConnectionError {
  constructor(file: string) {
    super('unknown authority');
    this.message = `error setting certificate file: ${file}`;
  }
}

/** Whether curl's CA file has the cluster's certificate. Throws a CaFileError if the file is unusable. */
function hasClusterCa(process: LinuxProcess, flag: string | undefined): boolean {
  const { environment } = process;
  const file = flag || environment.get('CURL_CA_BUNDLE') || environment.get('SSL_CERT_FILE') || PUBLIC_CAS;
  // Our images leave out the bundle of public CAs, but a reader can add to it.
  let text = file === PUBLIC_CAS ? 'subject=CN=Public CA\n' : '';
  errnoOf(() => (text += process.files.read(process.path(file), process.user)));
  const bundle = parseCaBundle(text);
  if (bundle.isDamaged || !hasCertificates(bundle)) throw new CaFileError(file);
  return bundle.names.includes(CLUSTER_CA);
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
  const verifies = secure && !options.isInsecure;
  const trustsCluster = verifies && hasClusterCa(process, options.caFile);
  if (secure && !listener.tls) throw new ConnectionError('not TLS');
  if (verifies && listener.isSelfSigned) throw new ConnectionError('self-signed');
  if (verifies && listener.tls === true && !trustsCluster) throw new ConnectionError('unknown authority');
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
  const last = await fetchWithRedirects(process, next, options, hops + 1);
  return { ...last, redirects: [fetched.response, ...(last.redirects ?? [])] };
}

export const wget: Program = async (process, args) => {
  const { flags, operands, all } = readOptions('wget', args);
  const [url = ''] = operands;
  if (operands.length > 1) process.notSimulated('wget with several URLs', 'It only gets the first one.');
  const target = parseUrl(url);
  const quiet = flags.has('q');
  const output = flags.get('O') ?? (target.path.split('/').pop()?.split('?')[0] || 'index.html');
  const fail = (message: string): Promise<number> => process.fail(`wget: ${message}`);
  try {
    const fetched = await fetchWithRedirects(process, target, {
      method: flags.has('post-data') ? 'POST' : 'GET',
      headers: {
        'user-agent': flags.get('U') ?? 'Wget',
        connection: 'close',
        ...parseHeaders(all('header')),
      },
      body: flags.get('post-data') ?? '',
      isInsecure: true,
      dnsIgnoresTimeout: true,
      timeoutSeconds: parseSeconds(flags.get('T') ?? '900') ?? 900,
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
    if (flags.has('t') && flags.get('t') !== '1')
      process.notSimulated('retries with wget -t', 'It only tries once here.');
    if (error.reason === 'unknown host') return fail(`bad address '${target.host}'`);
    if (error.reason === 'timeout') return fail('download timed out');
    if (error.reason === 'reset') return fail('error getting response');
    return fail(
      `can't connect to remote host (${await resolveHost(process, target.host)}): ${error.message}`,
    );
  }
};

export const curl: Program = async (process, args) => {
  const options = readOptions('curl', args);
  const { operands, all } = options;
  if (all('cacert').includes(''))
    return process.fail(`curl: option --cacert: blank argument where content is expected\n${CURL_USAGE}`, 2);
  if (!operands[0]) return process.fail(CURL_USAGE, 2);
  const parts: string[] = [];
  for (const data of all('d')) {
    const content = data.startsWith('@') ? await readAll(process, [data.slice(1)]) : undefined;
    if (content?.status) return 26;
    parts.push(content?.text.replaceAll(/[\r\n]/g, '') ?? data);
  }
  if ([...all('H'), ...all('w')].some((value) => value.startsWith('@')))
    noteUnsimulatedUse(process, '@FILE in curl -H and -w');
  // An unknown flag's value would look like another URL, so then only use the likeliest one.
  const urls =
    options.unsimulated.length > 0
      ? [operands.find((word) => word.includes('://')) ?? operands[0]]
      : operands;
  let status = 0;
  for (const [at, url] of urls.entries())
    status = await transferUrl(process, options, url, parts.join('&'), all('o')[at]);
  return status;
};

/** Sends one of curl's requests, and returns its exit code. */
async function transferUrl(
  process: LinuxProcess,
  { flags, all }: ParsedOptions,
  url: string,
  body: string,
  output = '-',
): Promise<number> {
  const target = parseUrl(url);
  const timeoutSeconds = Number(flags.get('m')) || 3_600;
  const method = flags.get('X') ?? (flags.has('I') ? 'HEAD' : flags.has('d') ? 'POST' : 'GET');
  const began = process.sim.now;
  const isVerbose = flags.has('v');
  const agent = flags.get('A') ?? 'curl/8.14.1';
  const fetch = flags.has('L') ? fetchWithRedirects : fetchUrl;
  const headers = {
    'user-agent': agent,
    accept: '*/*',
    ...(flags.has('d') && { 'content-type': 'application/x-www-form-urlencoded' }),
    ...parseHeaders(all('H')),
  };
  let fetched: Fetched | undefined;
  let failure: readonly [status: number, message: string] | undefined;
  try {
    fetched = await fetch(process, target, {
      method,
      headers,
      body,
      isInsecure: flags.has('k'),
      caFile: flags.get('cacert'),
      timeoutSeconds,
      connectSeconds: Number(flags.get('connect-timeout')) || 135,
    });
    if (isVerbose) await process.printError(formatVerboseLog(target, method, headers, fetched));
    const { status } = fetched.response;
    if (status >= 400 && flags.has('f')) failure = [22, `The requested URL returned error: ${status}`];
    else await showResponse(process, fetched, method, flags, output);
  } catch (error) {
    if (!(error instanceof ConnectionError)) throw error;
    failure = curlFailure(error, target, Math.floor((process.sim.now - began) / 1_000));
    if (isVerbose) await process.printError(`* ${failure[1]}`);
  }
  const [exitCode = 0, errorMessage = ''] = failure ?? [];
  const silent = flags.has('s') && !flags.has('S');
  const advice = exitCode === 60 ? CERTIFICATE_ADVICE : '';
  if (failure && !silent) await process.printError(`curl: (${exitCode}) ${errorMessage}${advice}`);
  const code = String(fetched?.response.status ?? '000');
  await writeOut(process, flags.get('w') ?? '', {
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
}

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
  output: string,
): Promise<void> {
  const { response, redirects = [] } = fetched;
  const head = [...redirects, response]
    .flatMap((each) => [
      statusLine(each),
      ...Object.entries(each.headers).map((field) => field.join(': ')),
      '',
    ])
    .map((line) => `${line}\r\n`)
    .join('');
  const shown = (flags.has('I') || flags.has('i') ? head : '') + (method === 'HEAD' ? '' : response.body);
  const file = output === '-' ? undefined : process.files.create(process.path(output), process.user);
  await (file ? file.write(shown, process.wait) : process.print(shown));
  await writeRest(process, fetched, file ?? process.output);
}

function curlFailure(error: ConnectionError, { host, port }: ParsedUrl, millis: number): [number, string] {
  const { reason } = error;
  if (error instanceof CaFileError) return [77, error.message];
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
  if (reason === 'self-signed')
    return [60, 'SSL certificate problem: self-signed certificate in certificate chain'];
  if (reason === 'not TLS')
    return [35, 'TLS connect error: error:0A0000C6:SSL routines::packet length too long'];
  return [7, `Failed to connect to ${host} port ${port} after ${millis} ms: Could not connect to server`];
}

/** Parses lines such as `Host: web`, and puts the names in lowercase. */
function parseHeaders(lines: readonly string[]): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const header of lines) {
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
  const { flags, operands } = readOptions('nc', args);
  if (flags.has('l')) {
    if (!flags.has('k'))
      process.notSimulated('that nc -l ends after one connection', 'It keeps listening here, as with -k.');
    return listen(process, Number(flags.get('p') ?? operands.at(-1) ?? 0), flags.get('s') ?? operands.at(-2));
  }
  const [host = '', port = ''] = operands;
  if (flags.has('p') || flags.has('s') || operands.length > 2 || port.includes('-'))
    noteUnsimulatedUse(process, 'nc with a source address or several ports');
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
  const { flags, operands } = readOptions('ping', args);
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
  // `-W` is how long ping waits for a first answer, after it has sent its last packet.
  const waitSeconds = parseSeconds(flags.get('W') ?? '');
  if (received === 0 && waitSeconds) await process.sleep(`${waitSeconds}s`);
  const lost = Math.round((100 * (count - received)) / (count || 1));
  await process.print(
    `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${received} packets received, ${lost}% packet loss\n`,
  );
  return received > 0 ? 0 : 1;
};
