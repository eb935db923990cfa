/** What the trace says about a container's image: its full name, the requests for it, and what happened to each layer. */

import type { Secret } from '@one-pod/simulator/api/generated/core-v1.ts';
import { parseReference } from '@one-pod/simulator/api/image-reference.ts';
import type { Pod, TraceEvent } from '#engine';
import {
  type CriCall,
  containersOf,
  findContainer,
  pullRequestOf,
  pullsOf,
} from '../../../../../explain/questions/containers.ts';
import { causeIn, waitingMessage } from '../../../../../explain/questions/pod-state.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { type Backdrop, readBackdrop } from '../node/backdrop.ts';

export interface NamePart {
  readonly role: 'server' | 'folder' | 'name' | 'tag' | 'digest';
  readonly text: string;
  readonly author: 'you' | 'kubelet' | 'containerd';
}

export interface ImageLayer {
  readonly bytes: number;
  readonly fate: 'downloaded' | 'already there' | 'not unpacked';
}

export interface Facts {
  readonly backdrop: Backdrop;
  readonly node: string;
  readonly container: string;
  readonly name: readonly NamePart[];
  readonly isNameInvalid?: true;
  readonly server: string;
  /** The tag or the digest that containerd would ask for. */
  readonly version: string;
  readonly policy: string;
  readonly requests: number;
  /** The pull Secret whose login the kubelet sent, if it sent one. */
  readonly secret?: string | undefined;
  /** The start of the digest that the tag points to, if the node had to download the image. */
  readonly digest?: string | undefined;
  /** The image's layers, starting with the base. */
  readonly layers: readonly ImageLayer[];
  /** The program in the image's `CMD`, once there's a container. */
  readonly program?: string | undefined;
  /** Whether the simulated registry doesn't know this image, and serves a placeholder under its name. */
  readonly isMadeUp: boolean;
  /** Whether the layers' sizes are from a recording. We only recorded nginx, and none of its variants. */
  readonly isSizeRecorded: boolean;
  /** The end of containerd's error message, or the kubelet's message if it didn't ask for a pull. */
  readonly error?: string | undefined;
  /** The seconds between consecutive pull attempts. Empty unless all of them failed. */
  readonly waits: readonly number[];
}

const MAX_TRIES = 4;

interface Pulls {
  readonly pulls: readonly CriCall[];
  /** The pull that the picture draws: the one that worked, or else the last. */
  readonly pull: CriCall | undefined;
  /** The event in which a container was created from the image. */
  readonly created: TraceEvent<'container.state'> | undefined;
}

export function findPulls(run: Run, pod: string, containerName?: string): Pulls {
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  const { name, image } = findContainer(stored, containerName) ?? {};
  const pulls = pullsOf(run, pod, image);
  const pull = pulls.find(({ answer }) => !answer?.error) ?? pulls.at(-1);
  const created = containersOf(run, pod).findLast(({ data }) => data.container === name);
  return { pulls, pull, created };
}

export function read(run: Run, pod: string, _isEdited?: boolean, containerName?: string): Facts | undefined {
  const stored = writesOf(run, pod).at(-1)?.data.value as Pod | undefined;
  const { name = '', image = '', imagePullPolicy = '' } = findContainer(stored, containerName) ?? {};
  const { pulls, pull, created } = findPulls(run, pod, containerName);
  const nameError = pull || created ? undefined : waitingMessage(run, pod, 'InvalidImageName');
  const refusal = nameError ? causeIn(nameError) : waitingMessage(run, pod, 'ErrImageNeverPull');
  if (!pull && !created && !refusal) return undefined;
  const requests = ofKind(pull?.events ?? [], 'registry.requested');
  const { registry, repository, tag } = parseReference(image);
  const pullError = pull?.answer?.error;
  return {
    backdrop: readBackdrop(run, pod),
    node: stored?.spec.nodeName ?? '',
    container: name,
    name: nameError ? [{ role: 'name', text: image, author: 'you' }] : expandImageName(image),
    ...(nameError && { isNameInvalid: true }),
    server: registry,
    version: image.split('@')[1]?.slice(0, 13) ?? tag,
    policy: imagePullPolicy,
    requests: requests.length,
    secret: pull && stored && findSecret(run, stored, pull, registry),
    digest: /sha256:\w{6}/.exec(requests.find(({ data }) => data.method === 'GET')?.data.uri ?? '')?.[0],
    layers: readLayers(pull, pullError ? undefined : created?.data.image?.layerBytes),
    program: created?.data.image?.cmd[0],
    isMadeUp: created?.data.image?.entrypoint[0] === '/stand-in',
    isSizeRecorded: repository === 'library/nginx' && /^(?:latest|stable|[\d.]*)$/.test(tag),
    waits: pullError ? waitsOf(pulls.slice(0, MAX_TRIES)) : [],
    error: refusal ?? (pullError && causeIn(pullError).replace(/(sha256:\w{6})\w+/g, '$1…')),
  };
}

/** The trace has the login of a pull, but not its Secret, so this searches the Secrets' Docker configs. */
function findSecret(run: Run, { metadata, spec }: Pod, pull: CriCall, server: string): string | undefined {
  const { auth } = pullRequestOf(pull);
  if (!auth) return undefined;
  const secrets = objectsOf<Secret>(run, 'Secret', pull.called.id);
  const login = `${auth.username}:${auth.password}`;
  const configOf = (name: string): string => {
    const secret = secrets.find(
      (each) => each.metadata.namespace === metadata.namespace && each.metadata.name === name,
    );
    const config = Object.values(secret?.data ?? {})
      .map(atob)
      .join();
    // An entry's `auth` is its login in base64.
    return config.replace(
      /(?<="auth":\s*")(?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?(?=")/gi,
      (text) => atob(text),
    );
  };
  // Skip a clue that no Secret has, such as the server's name if the config has a wildcard.
  return [[`"${auth.password}"`, `"${login}"`], [`"${auth.username}"`, `"${login}"`], [server]].reduce(
    (names, clues) => {
      const matching = names.filter((name) => clues.some((clue) => configOf(name).includes(clue)));
      return matching.length > 0 ? matching : names;
    },
    spec.imagePullSecrets?.map(({ name = '' }) => name) ?? [],
  )[0];
}

const waitsOf = (pulls: readonly CriCall[]): number[] =>
  pulls.slice(1).map(({ called }, index) => Math.round((called.at - (pulls[index]?.called.at ?? 0)) / 1e6));

/** Expands an image name to its full form, split into parts that record who filled them in. */
function expandImageName(image: string): NamePart[] {
  const [typed = '', digest] = image.split('@');
  const { registry, repository, tag } = parseReference(typed);
  const folder = repository.slice(0, repository.lastIndexOf('/') + 1);
  const parts: NamePart[] = [
    { role: 'server', text: `${registry}/`, author: typed.includes(`${registry}/`) ? 'you' : 'containerd' },
    { role: 'folder', text: folder, author: typed.includes(folder) ? 'you' : 'containerd' },
    { role: 'name', text: repository.slice(folder.length), author: 'you' },
    digest
      ? { role: 'digest', text: `@${digest.slice(0, 13)}…`, author: 'you' }
      : { role: 'tag', text: `:${tag}`, author: typed.endsWith(`:${tag}`) ? 'you' : 'kubelet' },
  ];
  return parts.filter(({ text }) => text);
}

/**
 * Returns the image's layers, and what happened to each one.
 * @param allSizes the size of every layer, which the trace only has once there's a container
 */
function readLayers(pull: CriCall | undefined, allSizes: readonly number[] | undefined): ImageLayer[] {
  const events = pull?.events ?? [];
  const answers = ofKind(events, 'registry.answered').filter(({ data }) => data.mediaType?.includes('layer'));
  // Layers are requested in order, but small ones arrive first.
  const downloaded = ofKind(events, 'registry.requested').flatMap(
    (request) => answers.find(({ data }) => data.uri === request.data.uri)?.data.bytes ?? [],
  );
  const fate = pull?.answer?.error ? 'not unpacked' : 'downloaded';
  return (allSizes ?? downloaded).map((bytes) => ({
    bytes,
    fate: downloaded.includes(bytes) ? fate : 'already there',
  }));
}
