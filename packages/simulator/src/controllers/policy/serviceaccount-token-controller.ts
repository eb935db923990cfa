/**
 * Adds a token that doesn't expire to each Secret of the type `kubernetes.io/service-account-token`. Deletes
 * the Secret when its service account is gone.
 * Source: pkg/controller/serviceaccount/tokens_controller.go, 1.36.4.
 */
import { base64 } from '../../api/encoding/base64.ts';
import type { Secret, ServiceAccount } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { rootCaConfigMap } from '../../api/root-ca.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { pathOf } from '../object-requests.ts';

const TYPE = 'kubernetes.io/service-account-token';
const ACCOUNT_NAME = 'kubernetes.io/service-account.name';
const ACCOUNT_UID = 'kubernetes.io/service-account.uid';
/** The longest lifetime that a TokenRequest allows: 2^32 seconds, or 136 years. */
const FOREVER_SECONDS = 4_294_967_296;

interface TokenRequest extends KubeObject {
  status?: { token: string };
}

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const enqueue = (secret: Secret): void => {
    if (secret.type === TYPE) work.enqueue(secret);
  };
  const secrets = watch<Secret>('/api/v1/secrets', onAddOrUpdate(enqueue));
  const accounts = watch<ServiceAccount>('/api/v1/serviceaccounts', {
    deleted({ metadata }) {
      for (const secret of secrets.values())
        if (secret.metadata.annotations?.[ACCOUNT_UID] === metadata.uid) enqueue(secret);
    },
  });

  async function sync(key: string): Promise<void> {
    const secret = secrets.get(key);
    if (!secret) return;
    const { namespace = '', uid, annotations = {} } = secret.metadata;
    const path = pathOf(secret);
    const account = accounts.get(`${namespace}/${annotations[ACCOUNT_NAME]}`);
    const accountUid = annotations[ACCOUNT_UID];
    if (!account || (accountUid && accountUid !== account.metadata.uid)) {
      await client.delete(path, { kind: 'DeleteOptions', apiVersion: 'v1', preconditions: { uid } });
      return;
    }
    const { data = {} } = secret;
    if (data['token'] && data['namespace'] && data['ca.crt']) return;
    const token = data['token'] ?? base64(await requestToken(account, secret));
    await client.update(path, {
      ...secret,
      metadata: {
        ...secret.metadata,
        annotations: { ...annotations, ...(account.metadata.uid && { [ACCOUNT_UID]: account.metadata.uid }) },
      },
      data: {
        ...data,
        'ca.crt': base64(rootCaConfigMap(namespace).data?.['ca.crt'] ?? ''),
        namespace: base64(namespace),
        token,
      },
    });
  }

  /** Asks the API server for a token. A real controller signs the token itself, with the same key. */
  async function requestToken(account: ServiceAccount, secret: Secret): Promise<string> {
    const { name, uid } = secret.metadata;
    const request = {
      kind: 'TokenRequest',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: {},
      spec: {
        audiences: null,
        expirationSeconds: FOREVER_SECONDS,
        boundObjectRef: { kind: 'Secret', apiVersion: 'v1', name, uid },
      },
    };
    const { status } = await client.create<TokenRequest>(`${pathOf(account)}/token`, request);
    return status?.token ?? '';
  }
}
