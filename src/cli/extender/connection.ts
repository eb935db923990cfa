/** A read-only connection to a real API server, with the credentials from a kubeconfig or a Pod's service account. */

import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';
import { readBody } from '@one-pod/simulator/api/client/local-server.ts';
import { isJsonObject } from '@one-pod/simulator/api/object.ts';
import { RequestError } from '../server/body.ts';
import { truncateForLog } from '../service/json.ts';
import { type CurrentContext, loadCurrentContext } from './kubeconfig.ts';
import { Login } from './login.ts';

/** The paths of kubeconfig files, or the service account of the Pod that we run in. */
export type Credentials = readonly string[] | 'in-cluster';

export interface Connection {
  readonly server: string;
  /** Rejects with a RequestError if the status isn't 200. */
  get(path: string, query: Readonly<Record<string, string>>): Promise<IncomingMessage>;
}

/** The idle timeout of a request. For a watch, its `timeoutSeconds` is added. */
const IDLE_TIMEOUT_SECONDS = 30;

export function connect(credentials: Credentials): Connection {
  const context = credentials === 'in-cluster' ? serviceAccountContext() : loadCurrentContext(credentials);
  const login = new Login(context);
  const server = context.cluster.server.replace(/\/$/, '');
  const secure = server.startsWith('https:');
  return {
    server,
    async get(path, query) {
      const options: RequestOptions = {
        headers: { accept: 'application/json', 'user-agent': 'one-pod-extender' },
      };
      // Tokens expire, so they're looked up for each request. Like kubectl, we only send them over TLS.
      if (secure) await login.applyTo(options);
      const seconds = IDLE_TIMEOUT_SECONDS + Number(query['timeoutSeconds'] ?? 0);
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        const url = `${server}${path}?${new URLSearchParams(query)}`;
        const request = (secure ? httpsRequest : httpRequest)(
          url,
          { ...options, timeout: seconds * 1_000 },
          resolve,
        );
        request.on('timeout', () => request.destroy(new Error(`no answer for ${seconds} seconds`)));
        request.on('error', reject).end();
      });
      const { statusCode = 0 } = response;
      if (statusCode === 200) return response;
      if (statusCode === 401) login.clearCredential();
      const body = readBody(await text(response));
      throw new RequestError(
        statusCode,
        truncateForLog(isJsonObject(body) ? body['message'] : body) || `status ${statusCode}`,
      );
    },
  };
}

function serviceAccountContext(): CurrentContext {
  const { KUBERNETES_SERVICE_HOST: host = '', KUBERNETES_SERVICE_PORT: port = '443' } = process.env;
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  return {
    cluster: {
      server: `https://${host.includes(':') ? `[${host}]` : host}:${port}`,
      'certificate-authority': `${folder}/ca.crt`,
    },
    user: { tokenFile: `${folder}/token` },
    userName: undefined,
    userFile: undefined,
    files: [],
  };
}
