/**
 * Reads from the trace how a Pod's newest container got its command line: the image's defaults, the Pod's
 * overrides, and what containerd wrote to config.json.
 */
import type { CriRequest } from '@one-pod/simulator/api/types/cri-v1.ts';
import { containersOf } from '../../../../../explain/questions/containers.ts';
import { waitingMessage } from '../../../../../explain/questions/pod-state.ts';
import { causesOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';

export type Words = readonly string[];

export interface Facts {
  /** The image's ENTRYPOINT and CMD. */
  readonly entrypoint: Words;
  readonly cmd: Words;
  /** The container's `command` and `args` in the Pod. */
  readonly command: Words;
  readonly args: Words;
  /** The names of the container's environment variables, except those that the kubelet adds for Services. */
  readonly variables: Words;
  /** The variables for Services, except those for the API server, which every container gets. */
  readonly serviceVariables?: Words;
  /** The command line in config.json. */
  readonly result: Words;
  /**
   * Why the kubelet couldn't build the container's config. If it's set, containerd wasn't called, and all
   * lists are empty.
   */
  readonly configError?: string;
}

export function read(run: Run, pod: string, _isEdited?: boolean, containerName?: string): Facts | undefined {
  const configError = waitingMessage(run, pod, 'CreateContainerConfigError');
  if (configError) {
    return { entrypoint: [], cmd: [], command: [], args: [], variables: [], result: [], configError };
  }
  const created = containersOf(run, pod, containerName).at(-1);
  if (!created?.data.image) return undefined;
  const [call] = ofKind([...causesOf(run, created)], 'cri.called');
  if (!call) return undefined;
  const { config } = call.data.request as CriRequest<'CreateContainer'>;
  const names = config.envs?.map(({ key }) => key) ?? [];
  const variables = withoutServiceLinks(names);
  const serviceVariables = names.filter(
    (name) => !variables.includes(name) && !name.startsWith('KUBERNETES_'),
  );
  return {
    entrypoint: created.data.image.entrypoint,
    cmd: created.data.image.cmd,
    command: config.command ?? [],
    args: config.args ?? [],
    variables,
    ...(serviceVariables.length > 0 && { serviceVariables }),
    result: created.data.args ?? [],
  };
}

/**
 * Removes the variables that the kubelet adds for each Service, such as `WEB_SERVICE_HOST` and
 * `WEB_PORT_80_TCP`.
 */
function withoutServiceLinks(names: Words): Words {
  const starts = names
    .flatMap((name) => /^(.+)_PORT_\d+_[A-Z]+_ADDR$/.exec(name)?.[1] ?? [])
    .flatMap((service) => [`${service}_SERVICE_`, `${service}_PORT`]);
  return names.filter((name) => !starts.some((start) => name.startsWith(start)));
}

export interface Half {
  readonly source: 'pod' | 'image' | 'neither';
  readonly words: Words;
}

/** Splits the command line into its ENTRYPOINT part and its CMD part, each with its source. */
export function halvesOf({ entrypoint, command, args, result }: Facts): readonly [Half, Half] {
  const middle = command.length || entrypoint.length;
  const half = (words: Words, fromPod: Words): Half => {
    if (fromPod.length > 0) return { source: 'pod', words };
    return { source: words.length > 0 ? 'image' : 'neither', words };
  };
  return [half(result.slice(0, middle), command), half(result.slice(middle), args)];
}
