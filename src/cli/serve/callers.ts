/** Authenticates callers by their client certificate or a static token. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { TLSSocket } from 'node:tls';
import type { ClientCertificate } from '@one-pod/simulator/api/client/client.ts';
import type { IdentifyCaller } from '../../runtime/bridge/caller.ts';
import { decodeLikeKubectl } from '../../runtime/bridge/decoded-text.ts';
import { UserError } from '../user-error.ts';

/** Users, keyed by the hash of their token, so that a lookup's timing can't leak a token. */
export type StaticTokens = ReadonlyMap<string, ClientCertificate>;

const hashOf = (token: string): string => createHash('sha256').update(token).digest('hex');

/**
 * Splits a line of CSV into fields. A quoted field may contain commas, and `""` for a quote. Returns `[]` if
 * a quote is misplaced.
 */
function parseCsvLine(line: string): string[] {
  const matches = [...`${line},`.matchAll(/(?:"((?:[^"]|"")*)"|([^",]*)),/gy)];
  if (matches.map(([all]) => all).join('') !== `${line},`) return [];
  return matches.map(([, quoted, plain = '']) => quoted?.replaceAll('""', '"') ?? plain);
}

/** Reads kube-apiserver's --token-auth-file. */
export function readTokenFile(path: string): StaticTokens {
  const tokens = new Map<string, ClientCertificate>();
  for (const [index, line] of decodeLikeKubectl(readFileSync(path))
    .split(/\r\n?|\n/)
    .entries()) {
    if (line.trim() === '') continue;
    const [token, commonName, uid, groups = '', ...more] = parseCsvLine(line.trim());
    if (!token || !commonName || uid === undefined || more.some(Boolean))
      throw new UserError(`${path}:${index + 1}: A line must look like token,user,uid,"group1,group2".`);
    tokens.set(hashOf(token), { commonName, organizations: groups.split(',').filter(Boolean) });
  }
  return tokens;
}

/**
 * Returns a function that identifies a caller by client certificate or static token. It never rejects a
 * request: the API server checks other tokens itself, and treats a request without credentials as anonymous.
 */
export function createTlsAuthenticator(tokens: StaticTokens = new Map()): IdentifyCaller {
  const subjects = new WeakMap<object, ClientCertificate | undefined>();
  return (request) => {
    const connection = ('stream' in request && request.stream.session) || request.socket;
    if (!subjects.has(connection)) subjects.set(connection, subjectOf(request.socket as TLSSocket));
    const subject = subjects.get(connection);
    const [, token] = /^bearer (\S+)/i.exec(request.headers.authorization ?? '') ?? [];
    const isTrusted = subject && !subject.issuer;
    const certificate = (!isTrusted && token && tokens.get(hashOf(token))) || subject;
    return { allowed: true, ...(certificate && { certificate }) };
  };
}

function subjectOf(socket: TLSSocket): ClientCertificate | undefined {
  const { subject, valid_to: validTo } = socket.getPeerCertificate?.() ?? {};
  const commonName = [subject?.CN ?? []].flat().at(-1);
  if (!commonName) return undefined;
  if (!socket.authorized) return { commonName, organizations: [], issuer: 'an unknown authority' };
  return { commonName, organizations: [subject.O ?? []].flat(), notAfter: new Date(validTo).toISOString() };
}
