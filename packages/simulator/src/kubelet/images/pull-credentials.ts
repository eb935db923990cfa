/**
 * Handles a Pod's `imagePullSecrets`. A Pod may only reuse a private image on the node if it has credentials
 * that the image was pulled with. Otherwise, it has to pull the image again.
 * Source: pkg/credentialprovider, pkg/kubelet/images/pullmanager, 1.36.4.
 */
import type { Secret } from '../../api/generated/core-v1.ts';
import { DecodeError } from '../../api/go-json/decode-error.ts';
import { StatusError } from '../../api/status.ts';
import { CriError, type CriRequest, type CriResponse } from '../../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { StartError } from '../containers/start-error.ts';
import type { WorkerContext } from '../worker-context.ts';
import { decodeLogins } from './docker-config.ts';
import { describePullError } from './image-failures.ts';
import { entriesForImage } from './registry-match.ts';

interface Credential {
  readonly auth: { readonly username: string; readonly password: string };
  /** The credential's identifiers: `user:password`, and its Secret's uid, which survives a new password. */
  readonly marks: readonly string[];
}

/** The credentials that one Pod has for one image. */
export interface Keyring {
  mayUse(imageId: string): boolean;
  /** Pulls with each credential in turn. If all fail, rejects with a CriError that lists their errors. */
  pull(request: CriRequest<'PullImage'>): Promise<CriResponse<'PullImage'>>;
}

/** Rejects with a StartError if one of the Pod's pull Secrets is malformed, whichever registry it's for. */
export async function buildKeyring(
  context: WorkerContext,
  pod: ReadonlyPod,
  image: string,
): Promise<Keyring> {
  const { cri, images } = context;
  const { secrets } = await fetchPullSecrets(context, pod);
  const credentials = entriesForImage(secrets.flatMap(credentialsIn), image);
  return {
    mayUse(imageId) {
      const known = images.pulledWith.get(imageId);
      return credentials.some(({ marks }) => marks.some((mark) => known?.has(mark)));
    },
    async pull(request) {
      const before = (await cri.poll('ImageStatus', request)).image?.id;
      const refusals = new Set<string>();
      for (const { auth, marks } of credentials) {
        try {
          const pulled = await cri.call('PullImage', { ...request, auth });
          const known = images.pulledWith.get(pulled.imageRef);
          const wasPublic = !known && before === pulled.imageRef;
          if (!wasPublic) images.pulledWith.set(pulled.imageRef, new Set([...(known ?? []), ...marks]));
          return pulled;
        } catch (error) {
          if (!(error instanceof CriError)) throw error;
          refusals.add(describePullError(error));
        }
      }
      const all = [...refusals].join(', ');
      if (refusals.size > 0) throw new CriError('Unknown', refusals.size > 1 ? `[${all}]` : all);
      const pulled = await cri.call('PullImage', request);
      images.pulledWith.delete(pulled.imageRef);
      return pulled;
    },
  };
}

async function fetchPullSecrets({ client }: WorkerContext, pod: ReadonlyPod) {
  const secrets: Secret[] = [];
  const missing: string[] = [];
  for (const { name } of pod.spec.imagePullSecrets ?? []) {
    if (!name) continue;
    try {
      secrets.push(await client.get<Secret>(`/api/v1/namespaces/${pod.metadata.namespace}/secrets/${name}`));
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      missing.push(name);
    }
  }
  return { secrets, missing };
}

/** Records a warning Event if any pull Secret is missing. Every sync calls this, even if it pulls nothing. */
export async function checkPullSecrets(context: WorkerContext, pod: ReadonlyPod): Promise<void> {
  const { missing } = await fetchPullSecrets(context, pod);
  if (missing.length === 0) return;
  const message = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`;
  context.events.record(pod, 'Warning', 'FailedToRetrieveImagePullSecret', message);
}

function credentialsIn(secret: Secret): [server: string, Credential][] {
  try {
    return decodeLogins(secret).map(([server, login]) => {
      const [username = '', ...rest] = login.split(':');
      const auth = { username, password: rest.join(':') };
      return [server, { auth, marks: [login, secret.metadata.uid ?? ''] }];
    });
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    // An entry has its own decoder, so Go 1.26 names the outer struct in an error about an entry's field.
    const message = error.message.replace('dockerConfigEntryWithAuth.auths', 'DockerConfigJSON.auths');
    // The error's text is also the container's waiting reason.
    throw new StartError(message, message);
  }
}
