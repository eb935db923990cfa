/** `kubectl create configmap` and `create secret`. Source: k8s.io/kubectl/pkg/cmd/create/create_{configmap,secret*}.go. */
import { base64 } from '../../api/encoding/base64.ts';
import { listFlag } from '../cmd/shared-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { Files } from '../load-kubeconfig.ts';
import type { Session } from '../session.ts';
import { dataFlags, readDataSources, readSourceFile } from './data-sources.ts';
import type { ObjectGenerator } from './generator.ts';

export const configMap: ObjectGenerator = {
  flags: dataFlags,
  failure: 'failed to create configmap: ',
  build(session, name) {
    const data = readDataSources(session, { kind: 'ConfigMap', name });
    return Object.keys(data).length > 0 ? { data } : {};
  },
};

const encodeValues = (data: Readonly<Record<string, string>>): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(data).map(([key, text]) => [key, base64(text)]));

const FAILURE = 'failed to create secret ';

export const genericSecret: ObjectGenerator = {
  flags: { ...dataFlags, type: { kind: 'string' } },
  failure: FAILURE,
  build(session, name) {
    const data = readDataSources(session, { kind: 'Secret', name });
    const type = session.flags.get('type');
    return { ...(Object.keys(data).length > 0 && { data: encodeValues(data) }), ...(type && { type }) };
  },
};

function readPemFile(session: Session, path: string): string {
  if (new Files(session.environment.files).has(path)) return readSourceFile(session, path);
  throw new CommandError(`Cannot read file ${path}, open ${path}: no such file or directory`);
}

export const tlsSecret: ObjectGenerator = {
  flags: { 'append-hash': { kind: 'bool' }, cert: { kind: 'string' }, key: { kind: 'string' } },
  failure: FAILURE,
  build(session) {
    const [cert, key] = [session.flags.get('cert'), session.flags.get('key')];
    if (!cert || !key) throw new CommandError('key and cert must be specified');
    const [certificate, secret] = [readPemFile(session, cert), readPemFile(session, key)];
    if (!certificate.includes('-----BEGIN CERTIFICATE-----'))
      throw new CommandError('tls: failed to find any PEM data in certificate input');
    if (!/-----BEGIN [A-Z ]*PRIVATE KEY-----/.test(secret))
      throw new CommandError('tls: failed to find any PEM data in key input');
    return { data: encodeValues({ 'tls.crt': certificate, 'tls.key': secret }), type: 'kubernetes.io/tls' };
  },
};

const DOCKER_CONFIG_KEY = '.dockerconfigjson';

export const registrySecret: ObjectGenerator = {
  flags: {
    'append-hash': { kind: 'bool' },
    'docker-email': { kind: 'string' },
    'docker-password': { kind: 'string' },
    'docker-server': { kind: 'string', initial: 'https://index.docker.io/v1/' },
    'docker-username': { kind: 'string' },
    'from-file': { kind: 'strings' },
  },
  failure: FAILURE,
  build(session, name) {
    const { flags } = session;
    const files = listFlag(flags, 'from-file').map((file) =>
      file.includes('=') ? file : `${DOCKER_CONFIG_KEY}=${file}`,
    );
    const type = 'kubernetes.io/dockerconfigjson';
    if (files.length > 0)
      return { data: encodeValues(readDataSources(session, { kind: 'Secret', name }, files)), type };
    const [username, password, email, server] = ['username', 'password', 'email', 'server'].map((part) =>
      flags.get(`docker-${part}`),
    );
    if (!username || !password || !server)
      throw new CommandError(
        'either --from-file or the combination of --docker-username, --docker-password and --docker-server is required',
      );
    const entry = { username, password, ...(email && { email }), auth: base64(`${username}:${password}`) };
    return {
      data: encodeValues({ [DOCKER_CONFIG_KEY]: JSON.stringify({ auths: { [server]: entry } }) }),
      type,
    };
  },
};
