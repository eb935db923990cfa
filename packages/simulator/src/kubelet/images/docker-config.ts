/** Decodes the logins in a pull Secret. Source: pkg/credentialprovider/{config,secrets/secrets}.go, 1.36.4. */
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import type { Secret } from '../../api/generated/core-v1.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { illegalBase64 } from '../../api/go-json/own-forms.ts';
import { goStruct } from '../../api/go-types/go-struct.ts';
import type { GoType } from '../../api/go-types/go-types.ts';

type Entry = Partial<Record<'username' | 'password' | 'auth', string>>;

const entryFields = { username: 'string', password: 'string', email: 'string', auth: 'string' };
const auths: GoType = {
  kind: 'map',
  name: 'credentialprovider.DockerConfig',
  value: goStruct('credentialprovider.dockerConfigEntryWithAuth', entryFields),
};
const configJson = goStruct('credentialprovider.DockerConfigJSON', { auths });

/** Lists a Secret's servers, each with its `user:password`. Throws a DecodeError if any entry is malformed. */
export function decodeLogins({ type = '', data = {} }: Secret): [server: string, login: string][] {
  const [, format] = /^kubernetes\.io\/(dockerconfigjson|dockercfg)$/.exec(type) ?? [];
  if (!format) return [];
  // The API server has checked that the text is JSON.
  const json: unknown = JSON.parse(textOrBytes(fromBase64(data[`.${format}`] ?? '')));
  const { value } = decodeAs(format === 'dockercfg' ? auths : configJson, json, { ignoresCase: true });
  const entries = (format === 'dockercfg' ? value : Object(value).auths) as Record<string, Entry> | undefined;
  return Object.entries(entries ?? {}).map(([server, entry]) => [server, loginOf(entry)]);
}

function loginOf({ username = '', password = '', auth }: Entry): string {
  if (!auth) return `${username}:${password}`;
  const at = illegalBase64(auth.replace(/[\r\n]/g, ''), auth.trim().endsWith('='));
  if (at !== undefined) throw new DecodeError(`illegal base64 data at input byte ${at}`);
  const login = textOrBytes(fromBase64(auth));
  if (login.includes(':')) return login;
  throw new DecodeError('unable to parse auth field, must be formatted as base64(username:password)');
}
