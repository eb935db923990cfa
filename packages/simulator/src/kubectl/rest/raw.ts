/** `--raw`: a request to a path, with the response printed as it is. Source: k8s.io/kubectl/pkg/rawhttp. */

import type { ApiRequest } from '../../api/client/client.ts';
import { bodyOfWatch, isWatch, readChunks } from '../../api/client/open-body.ts';
import type { OutputStream } from '../../api/client/pod-streams.ts';
import { goJson } from '../../api/encoding/go-values.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError, ExitError, INTERRUPTED, usageError } from '../errors/errors.ts';
import { readFileOrStdin } from '../resource/manifests.ts';
import type { Session } from '../session.ts';
import { showStream } from '../terminal/streaming.ts';
import { accept } from './media-types.ts';

export async function sendRaw(session: Session, method: ApiRequest['method']): Promise<void> {
  const { flags, command } = session;
  const url = flags.get('raw');
  const [file, ...others] = flags.all('filename');
  if (others.length > 0 || (file === undefined && method.startsWith('P')))
    throw usageError(command, '--raw can only use a single local file or stdin');
  if (method !== 'GET' && flags.on('recursive'))
    throw new CommandError('--raw and --recursive are mutually exclusive');
  if (flags.get('output')) throw new CommandError('--raw and --output are mutually exclusive');
  if (!url.startsWith('/'))
    throw new CommandError(`--raw must be a valid URL path: parse ${quote(url)}: invalid URI for request`);
  const [path = '', search = ''] = url.split(/\?(.*)/s);
  const query = Object.fromEntries(search.split('&').filter(Boolean).flatMap(decodeParameter));
  if (isWatch({ method, path, query })) return printWatch(session, path, query);
  const body = await session.request({
    method,
    path,
    query,
    accept: accept.any,
    client: 'stream',
    ...(file !== undefined && { bodyText: readFileOrStdin(session, file) }),
  });
  if (typeof body === 'string') session.stdout += body;
  else if ((body as OutputStream | undefined)?.output)
    await showStream(session, body as OutputStream, (text) => {
      session.stdout += text;
    });
  // Like the real server, indent `/version`, and end other JSON responses with a newline.
  else session.stdout += path === '/version' ? goJson(body, '  ', false) : `${goJson(body, '', false)}\n`;
}

async function printWatch(session: Session, path: string, query: Record<string, string>): Promise<void> {
  const { terminal, interruptAfter } = session.environment;
  const watch = await session.watch(path, query, accept.any);
  const ends =
    terminal || interruptAfter !== undefined || session.config.timeout || Number(query.timeoutSeconds);
  if (!ends && !watch.events.closed) {
    watch.stop();
    throw new CommandError(
      'a watch runs until you interrupt it. To say when to stop, add &timeoutSeconds=10',
    );
  }
  session.streams = true;
  for await (const line of readChunks(bodyOfWatch(watch))) session.stdout += line;
  if (session.interrupted) throw new ExitError(INTERRUPTED);
}

/** Decodes one `name=value` query parameter. Like Go, it drops one that can't be decoded. */
function decodeParameter(pair: string): [string, string][] {
  const [name = '', value = ''] = pair.replaceAll('+', ' ').split(/=(.*)/s);
  try {
    return [[decodeURIComponent(name), decodeURIComponent(value)]];
  } catch {
    return [];
  }
}
