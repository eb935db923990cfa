/** `kubectl create token`. Source: k8s.io/kubectl/pkg/cmd/create/create_token.go. */

import { prefixServerError, sendPost } from '../cmd/requests.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { loadPrinter } from '../printers/output.ts';
import { escapePathSegment } from '../rest/path-segment.ts';
import type { Session } from '../session.ts';

export const createTokenFlags: FlagSpecs = {
  ...outputFlags,
  audience: { kind: 'strings' },
  'bound-object-kind': { kind: 'string' },
  'bound-object-name': { kind: 'string' },
  'bound-object-uid': { kind: 'string' },
  duration: { kind: 'duration' },
};

/** Kinds that a token can be bound to. */
const boundKinds = ['Node', 'Pod', 'Secret'];

export async function createToken(session: Session): Promise<void> {
  const { flags, namespace, command } = session;
  const [name = ''] = flags.args;
  if (flags.args.length !== 1)
    throw usageError(command, `exactly one NAME is required, got ${flags.args.length}`);
  const printer = await loadPrinter(session, {});
  const [kind, bound, uid] = ['kind', 'name', 'uid'].map((part) => flags.get(`bound-object-${part}`));
  if (!kind && bound)
    throw new CommandError('--bound-object-name can only be set if --bound-object-kind is provided');
  if (!kind && uid)
    throw new CommandError('--bound-object-uid can only be set if --bound-object-kind is provided');
  if (kind && !boundKinds.includes(kind))
    throw new CommandError(`supported --bound-object-kind values are ${boundKinds.join(', ')}`);
  if (kind && !bound)
    throw new CommandError('--bound-object-name is required if --bound-object-kind is provided');
  const duration = flags.micros('duration');
  if (duration < 0) throw new CommandError('--duration must be greater than or equal to 0');
  if (duration % 1_000_000 !== 0)
    throw new CommandError('--duration cannot be expressed in units less than seconds');
  const audiences = flags.all('audience');
  if (audiences.includes('')) throw new CommandError('--audience must not be an empty string');
  const spec = {
    audiences: audiences.length > 0 ? audiences : null,
    expirationSeconds: duration > 0 ? duration / 1_000_000 : null,
    boundObjectRef: kind ? { kind, apiVersion: 'v1', name: bound, ...(uid && { uid }) } : null,
  };
  const status = { token: '', expirationTimestamp: null };
  const body = { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', metadata: {}, spec, status };
  const path = `/api/v1/namespaces/${escapePathSegment(namespace)}/serviceaccounts/${escapePathSegment(name)}/token`;
  const answer = await sendPost<typeof body>(session, path, body).catch(
    prefixServerError('failed to create token: '),
  );
  const end = session.environment.terminal ? '\n' : '';
  session.stdout += printer ? printer(answer) : answer.status.token + end;
}
