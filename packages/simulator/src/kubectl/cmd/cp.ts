/**
 * `kubectl cp`, which copies files by running tar in the container. Source: k8s.io/kubectl/pkg/cmd/cp/cp.go.
 */

import type { ProcessStream } from '../../api/client/pod-streams.ts';
import { packTar, unpackTar } from '../../api/encoding/tar.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { absolutePath } from '../load-kubeconfig.ts';
import { pickContainer } from '../resource/pod-targets.ts';
import { findType, resourcePath } from '../resource/resources.ts';
import { upgrade } from '../rest/upgrade.ts';
import type { Session } from '../session.ts';
import { showStream } from '../terminal/streaming.ts';
import { passOnExitCode, throwIfPodEnded } from './exec.ts';

export const cpFlags: FlagSpecs = {
  container: { kind: 'string', short: 'c' },
  'no-preserve': { kind: 'bool' },
  retries: { kind: 'int', isIgnored: true },
};

/** A source or destination, parsed from `[[namespace/]pod:]path`. A local path has no `pod`. */
interface FileSpec {
  readonly namespace: string | undefined;
  readonly pod: string | undefined;
  readonly path: string;
}

export async function cp(session: Session): Promise<void> {
  const [from, to, ...more] = session.flags.args.map(parseFileSpec);
  if (!from || !to || more.length > 0) throw new CommandError('source and destination are required');
  if (from.pod && to.pod) throw new CommandError('one of src or dest must be a local file specification');
  if (!from.path || !to.path) throw new CommandError('filepath can not be empty');
  if (!from.pod && !to.pod) throw new CommandError('one of src or dest must be a remote file specification');
  await (from.pod ? download(session, from, to.path) : upload(session, from.path, to));
}

function parseFileSpec(word: string): FileSpec {
  const [, namespace, pod, path = word] = /^(?:([^/:]*)\/)?([^/:]+):(.*)$/s.exec(word) ?? [];
  if (!pod && word.includes(':'))
    throw new CommandError('filespec must match the canonical format: [[namespace/]pod:]file/path');
  return { namespace, pod, path: path.replace(/(.)\/+$/, '$1') };
}

/** The local files to copy: the file at `path`, or those in that folder. Their names are relative to `path`. */
function filesAt({ environment }: Session, path: string): [rest: string, text: string][] {
  const root = absolutePath(path);
  return Object.entries(environment.files ?? {})
    .filter(([name]) => `${absolutePath(name)}/`.startsWith(`${root}/`))
    .map(([name, text]) => [absolutePath(name).slice(root.length), text]);
}

async function upload(session: Session, path: string, to: FileSpec): Promise<void> {
  const files = filesAt(session, path);
  if (files.length === 0) throw new CommandError(`${path} doesn't exist in local filesystem`);
  const tested = await execInPod(session, to, ['test', '-d', to.path]);
  const isFolder = tested.exitCode === 0 && !tested.error;
  const target = isFolder ? `${to.path}/${path.split('/').at(-1)}` : to.path;
  const slash = target.lastIndexOf('/');
  const archive = packTar(
    files.map(([rest, text]) => ({ name: target.slice(slash + 1) + rest, kind: 'file', mode: 0o644, text })),
  );
  const options = session.flags.on('no-preserve') ? ['--no-same-permissions', '--no-same-owner'] : [];
  const folder = slash < 0 ? '.' : target.slice(0, slash) || '/';
  const result = await execInPod(session, to, ['tar', ...options, '-xmf', '-', '-C', folder], archive);
  session.stderr += result.stderr;
  if (result.error) throw new CommandError(result.error);
  passOnExitCode(session, result.exitCode);
}

/**
 * Copies files out of a container. If a file doesn't exist, tar still writes an archive, so kubectl succeeds.
 */
async function download(session: Session, from: FileSpec, path: string): Promise<void> {
  const { stdout, stderr, error } = await execInPod(session, from, ['tar', 'cf', '-', from.path]);
  session.stdout += stderr;
  if (error) throw new CommandError(error);
  const entries = unpackTar(stdout);
  if (!entries) throw new CommandError('unexpected EOF');
  const prefix = absolutePath(from.path, '').replace(/\/$/, '');
  let advice = ` (consider using "kubectl exec -n ${quote(from.namespace ?? '')} ${quote(from.pod ?? '')} -- tar cf - ${quote(from.path)} | tar xf -")`;
  for (const { name, kind, text } of entries) {
    const inside = absolutePath(name, '');
    if (!`${inside}/`.startsWith(`${prefix}/`)) throw new CommandError('tar contents corrupted');
    const target = (path + inside.slice(prefix.length)).replace(/^\.\//, '');
    if (kind === 'link') {
      session.stderr += `warning: skipping symlink: ${quote(target)} -> ${quote(text)}${advice}\n`;
      advice = '';
    }
    if (kind !== 'file') continue;
    if (target === '.' || filesAt(session, target).some(([rest]) => rest))
      throw new CommandError(`open ${target}: is a directory`);
    session.files = { ...session.files, [target]: text };
  }
}

async function execInPod(session: Session, place: FileSpec, command: readonly string[], stdin?: string) {
  const { namespace, pod: name = '' } = place;
  const path = resourcePath({ type: findType('pods'), name }, namespace || session.namespace);
  const pod = await session.request<Pod>({ method: 'GET', path });
  throwIfPodEnded(pod, 'exec into');
  // During a download, kubectl prints notices such as "Defaulted container" on stdout instead of stderr.
  const notes = { stderr: '' };
  const container = pickContainer(session, pod, session.flags.get('container'), command[0] === 'test', notes);
  session[stdin ? 'stderr' : 'stdout'] += notes.stderr;
  const stream = await upgrade<ProcessStream>(session, {
    path: `${path}/exec`,
    query: { container, ...(stdin && { stdin: 'true' }), stderr: 'true', stdout: 'true' },
    repeatedQuery: { command },
  });
  if (stdin) {
    stream.write(stdin);
    stream.endInput();
  }
  const printed = { stdout: '', stderr: '' };
  await showStream(session, stream, (text, to) => {
    printed[to] += text;
  });
  return { ...printed, exitCode: stream.exitCode, error: stream.error };
}
