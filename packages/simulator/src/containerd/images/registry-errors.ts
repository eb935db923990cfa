/** The ways in which an image pull can fail. Source: containerd 2.1, core/remotes/docker/resolver.go. */

import { formatReference, parseReference } from '../../api/image-reference.ts';
import { type AuthConfig, CriError } from '../../api/types/cri-v1.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { millis, seconds } from '../../sim/time.ts';
import type { Emit } from '../../trace/trace.ts';
import { imageExists, isMistypedHost, isPlausibleDigest } from './image-names.ts';
import { type Descriptor, digestOf, type Registry, type RegistryImage } from './registry.ts';

/** A node's connection to the registry. */
export interface Puller {
  readonly sim: Simulation;
  /** The runtime's name, such as `containerd/node-1`. */
  readonly name: string;
  readonly registry: Registry;
  readonly emit: Emit;
  readonly emitAsRegistry: Emit;
}

/** The only simulated registry that asks for credentials. The user name can be anything. */
export const PRIVATE = { registry: 'private.example.com', password: 'open-sesame' };

/** How long containerd waits for a connection. Source: core/remotes/docker/config/hosts.go, `DialContext`. */
const DIAL_TIMEOUT_MICROS = seconds(30);
/** The registry's address in error messages. It's from a range that's reserved for documentation. */
const ADDRESS = '192.0.2.1:443';
const RETRY_MICROS = millis(9);

/** Returns the image with this name, or undefined. If the name has both a tag and a digest, the digest wins. */
export function resolveImage(registry: Registry, name: string): RegistryImage | undefined {
  const reference = parseReference(name);
  const tagged =
    (registry.lists(reference) ?? imageExists(reference)) ? registry.image(reference) : undefined;
  const [, digest] = name.split('@');
  if (!digest) return tagged;
  const known = [...registry.images.values()].find(
    (image) =>
      image.index.digest === digest &&
      image.reference.registry === reference.registry &&
      image.reference.repository === reference.repository,
  );
  return (
    known ?? (isPlausibleDigest(digest) && tagged ? registry.image({ ...reference, digest }) : undefined)
  );
}

/** Answers the HEAD request that starts a pull. Returns the image, or rejects with a CriError. */
export async function answerHead(
  puller: Puller,
  name: string,
  uri: string,
  auth: AuthConfig | undefined,
): Promise<RegistryImage> {
  const { sim, emit, emitAsRegistry } = puller;
  const reference = parseReference(name);
  const { registry, repository } = reference;
  const [, digest] = name.split('@');
  const wanted = digest ? `${registry}/${repository}@${digest}` : formatReference(reference);
  const url = `https://${registry === 'docker.io' ? 'registry-1.docker.io' : registry}${uri.split('?')[0]}`;
  const traceErrorResponse = (status: number): unknown =>
    emitAsRegistry('registry.answered', { uri, status, bytes: 0 });
  const failure = (code: CriError['code'], why: string): CriError =>
    new CriError(code, `failed to pull and unpack image "${wanted}": failed to resolve image: ${why}`);
  const dialFailure = (code: CriError['code'], why: string): CriError =>
    failure(code, `failed to do request: Head "${url}": dial ${why}`);
  if (sim.outages.has('registry stopped') && !sim.outages.has(puller.name))
    throw dialFailure('Unknown', `tcp ${ADDRESS}: connect: connection refused`);
  if (sim.outages.has(`registry ${registry}`) || sim.outages.has(puller.name)) {
    await sim.sleep(DIAL_TIMEOUT_MICROS);
    throw dialFailure('DeadlineExceeded', `tcp ${ADDRESS}: i/o timeout`);
  }
  if (isMistypedHost(registry)) throw dialFailure('Unknown', `tcp: lookup ${registry}: no such host`);
  if (registry === PRIVATE.registry) {
    // The first request has no credentials, so it always gets a 401.
    traceErrorResponse(401);
    if (!auth?.username)
      throw failure(
        'Unknown',
        'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials',
      );
    emit('registry.requested', { method: 'HEAD', uri });
    await sim.sleep(RETRY_MICROS);
    if (auth.password !== PRIVATE.password) {
      traceErrorResponse(401);
      throw failure('Unknown', `unexpected status from HEAD request to ${url}: 401 Unauthorized`);
    }
  }
  const image = resolveImage(puller.registry, name);
  if (image) return image;
  traceErrorResponse(404);
  throw failure('NotFound', `${wanted}: not found`);
}

/** The error for content that doesn't match the requested digest. Source: plugins/content/local/writer.go. */
export function digestMismatchError(
  image: RegistryImage,
  { digest, mediaType }: Descriptor,
  content: string,
): CriError {
  const kind = /image\.(\w+)/.exec(mediaType)?.[1];
  return new CriError(
    'FailedPrecondition',
    `failed to pull and unpack image "${formatReference(image.reference)}": failed commit on ref "${kind}-${digest}": unexpected commit digest ${digestOf(content)}, expected ${digest}: failed precondition`,
  );
}

/** Damages or repairs an image's last layer in the registry. */
export function setDamaged(registry: Registry, name: string, isDamaged: boolean): void {
  const { digest } = registry.image(parseReference(name)).layers.at(-1) as Descriptor;
  registry.blobs.set(digest, (registry.blobs.get(digest) ?? '').replace(/\0?$/, isDamaged ? '\0' : ''));
}
