/**
 * Decides which of a manifest's images, volumes and webhooks the engine replaces with stand-ins, and records
 * each decision as an assumption.
 */

import type { Container, PersistentVolume } from '@one-pod/simulator/api/generated/core-v1.ts';
import { imageReference, parseReference } from '@one-pod/simulator/api/image-reference.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { imageExists } from '@one-pod/simulator/internal/containerd/images/image-names.ts';
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { isInCatalog } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import { typosOf } from '@one-pod/simulator/internal/containerd/images/typos.ts';
import { needsDriver } from '@one-pod/simulator/internal/kubelet/volumes/missing-drivers.ts';
import type { ClusterOptions } from '#engine';
import { code, formatList, formatNamed } from '../words.ts';
import type { Assume, AssumptionId } from './assumption.ts';
import type { FieldPlace } from './lines.ts';
import { isLikelyTypo, nameDistance } from './near-names.ts';
import type { PodReference } from './references.ts';
import { findWellFormed, type WorkloadTemplate } from './templates.ts';
import { findUndeclaredPorts, portsByContainer } from './undeclared-ports.ts';

type Need = { readonly value: string; readonly place: FieldPlace };

/**
 * Records one assumption for all `needs`, and returns their distinct values. Returns `[]` if there are none,
 * or if the reader has turned the assumption off.
 */
function assumeNeeds(
  assume: Assume,
  id: AssumptionId,
  needs: readonly Need[],
  text: (values: string[]) => string,
): string[] {
  const values = [...new Set(needs.map(({ value }) => value))];
  return values.length > 0 && assume(id, text(values), needs[0]?.place) ? values : [];
}

const containersOf = (templates: readonly WorkloadTemplate[]) =>
  templates.flatMap((template) =>
    template.containers.map((each) => ({ ...each, template, value: each.container.image ?? '' })),
  );

/** Formats a list of image names without their registry, path, tag and digest. */
const formatImageNames = (images: readonly string[]): string =>
  formatList([
    ...new Set(
      images.map((image) =>
        code(
          image
            .replace(/@.*|:[^/]*$/g, '')
            .split('/')
            .at(-1),
        ),
      ),
    ),
  ]);

/** Builds the cluster's `standIns` option. `assumed` has the references to objects that we generate. */
export function buildStandInOptions(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
  assumed: readonly PodReference[],
  assume: Assume,
): NonNullable<ClusterOptions['standIns']> {
  const containers = containersOf(templates);
  const unknown = containers.filter(({ value }) => isStandIn(value));
  const healthy = assumeNeeds(
    assume,
    'healthy',
    unknown,
    (images) =>
      `We can't run ${formatImageNames(images)}, so a stand-in acts like a healthy app. It passes its probes, listens on the declared ports, and finishes as an init container or in a Job.`,
  );
  const mustNotBeRoot = unknown.filter(({ template, container }) => {
    const { runAsNonRoot, runAsUser } = { ...template.spec.securityContext, ...container.securityContext };
    return runAsNonRoot && runAsUser === undefined;
  });
  const nonRoot = assumeNeeds(
    assume,
    'non-root',
    mustNotBeRoot,
    (images) =>
      `The user in ${formatImageNames(images)} has a number other than 0, as \`runAsNonRoot\` requires.`,
  );
  const services = findWellFormed(objects, 'Service').map(([{ metadata }]) => String(metadata.name));
  const cannotRun = containers
    .filter(
      ({ container, isInit, template }) =>
        (isInit && hasExternalDependency(container, services)) ||
        lacksConfiguration(container, template, assumed),
    )
    .map(({ container: { name, image }, place }) => ({ value: `${name}=${image}`, place }));
  const replaced = assumeNeeds(
    assume,
    'replaced',
    cannotRun,
    (values) =>
      `The command of ${formatNamed('container', [...new Set(values.map((value) => value.replace(/=.*/, '')))])} succeeds. We skip it, because it needs a server, a setting or a file that we don't have.`,
  );
  const volumes = volumesOf(objects, templates);
  const foreign = volumes.filter(({ source }) => needsDriver(source));
  const drivers = assumeNeeds(
    assume,
    'volumes',
    foreign,
    (names) => `The nodes can mount ${formatNamed('volume', names)}. We use an empty folder for each.`,
  );
  const hostPaths = hostPathsOf(volumes);
  const paths = assumeNeeds(
    assume,
    'paths',
    hostPaths,
    (values) => `The nodes have ${formatList(values.map(code))}.`,
  );
  const hooks = findWellFormed<
    KubeObject & { webhooks?: { name: string; clientConfig?: { service?: object } }[] }
  >(objects, ({ kind }) => /^(?:Mutating|Validating)WebhookConfiguration$/.test(kind)).flatMap(
    ([{ webhooks = [] }, document]) =>
      webhooks.map(({ name }, index) => ({ value: name, place: { document, path: ['webhooks', index] } })),
  );
  const webhooks = assumeNeeds(
    assume,
    'webhooks',
    hooks,
    (names) => `Every request passes ${formatNamed('webhook', names)} unchanged.`,
  );
  const undeclared = findUndeclaredPorts(objects, templates).filter(({ container }) =>
    isStandIn(container.image ?? ''),
  );
  const ports = assumeNeeds(
    assume,
    'ports',
    undeclared.map(({ port, place }) => ({ value: String(port), place })),
    (values) => `Your app listens on ${formatNamed('port', values)}, which it doesn't declare.`,
  );
  return {
    ...(ports.length > 0 && { ports: portsByContainer(undeclared) }),
    // Enable this even if all images are known, because a known image may run a program that isn't simulated.
    ...((healthy.length > 0 || unknown.length === 0) && { healthy: true }),
    ...(nonRoot.length > 0 && { nonRoot }),
    ...(replaced.length > 0 && { replaced }),
    ...(drivers.length > 0 && { volumes: true }),
    ...(paths.length > 0 && {
      hostPaths: Object.fromEntries(hostPaths.map(({ value, type }) => [value, type])),
    }),
    ...(webhooks.length > 0 && { webhooks: true }),
  };
}

/** Whether an init container sets up the kernel, or waits for a server that isn't in the manifest. */
function hasExternalDependency(
  { image = '', command = [], args = [], env = [] }: Container,
  services: readonly string[],
): boolean {
  const script = [...command, ...args].join(' ');
  if (/\b(?:sysctl|modprobe|iptables|ulimit)\b/.test(script)) return true;
  if (
    !/\b(?:nc|nslookup|getent|dig|wget|curl|ping|pg_isready|mysqladmin|redis-cli|apk|apt-get)\b/.test(script)
  )
    return false;
  const words: string[] =
    `${script} ${env.map(({ value }) => value).join(' ')}`.match(/[a-z][a-z\d-]*/g) ?? [];
  const isMistyped = services.some(
    (name) => name.length > 4 && !words.includes(name) && words.some((word) => isLikelyTypo(word, name)),
  );
  // Even if the server is in the manifest, a stand-in can't give the answer that a script looks for.
  return (
    !isMistyped &&
    (isStandIn(image) || /\b(?:wget|curl)\b/.test(script) || !services.some((name) => words.includes(name)))
  );
}

/** Whether the engine would run the real program, but with a made-up configuration or without a password. */
function lacksConfiguration(
  { name, image = '' }: Container,
  { document }: WorkloadTemplate,
  assumed: readonly PodReference[],
): boolean {
  const isDatabase = /(?:^|\/)(?:postgres|mysql|mariadb)\b/.test(image);
  const reads = ({ place, readers }: PodReference): boolean =>
    place.document === document &&
    readers.some((reader) => reader.name === name && (reader.as === 'files' || isDatabase));
  return (isDatabase || !isStandIn(image)) && assumed.some(reads);
}

function volumesOf(objects: readonly KubeObject[], templates: readonly WorkloadTemplate[]) {
  return [
    ...templates.flatMap(({ spec: { volumes = [] }, at }) =>
      volumes.map((source, index) => ({ source, value: source.name, place: at('volumes', index) })),
    ),
    ...findWellFormed<PersistentVolume>(objects, 'PersistentVolume').map(
      ([{ metadata, spec = {} }, document]) => ({
        source: spec,
        value: String(metadata.name),
        place: { document, path: ['spec'] },
      }),
    ),
  ];
}

/** Common host paths. A path that's one edit away from one of these is treated as a typo. */
const usualPaths = [
  '/var/log',
  '/var/lib/kubelet',
  '/var/lib/docker',
  '/var/run/docker.sock',
  '/lib/modules',
  '/etc/kubernetes',
];

/**
 * Returns the host paths that must exist on the nodes: those with a `type`, which the kubelet checks, and a
 * few files that are usually mounted without one.
 */
function hostPathsOf(volumes: ReturnType<typeof volumesOf>): (Need & { readonly type: string })[] {
  return volumes.flatMap(({ source, place }) => {
    const local = 'local' in source && source.local && { ...source.local, type: 'Directory' };
    const { hostPath } = source;
    // `FileOrCreate` needs the file's folder.
    const folder = hostPath?.type === 'FileOrCreate' && {
      path: String(hostPath.path).replace(/\/[^/]*$/, ''),
      type: 'Directory',
    };
    const { path = '', type: asked } = local || folder || hostPath || {};
    const type = asked || (/^\/etc\/(?:localtime|machine-id|os-release)$/.test(path) ? 'File' : '');
    const isNeeded =
      /^(?:Directory|File|Socket|\w+Device)$/.test(type) && /^\/(?!(?:proc|sys|dev)?\/?$)/.test(path);
    return isNeeded && !usualPaths.some((usual) => nameDistance(path.replace(/\/$/, ''), usual) === 1)
      ? [{ value: path, type, place }]
      : [];
  });
}

/**
 * Whether a missing image looks like a typo: it exists with the tag `latest`, or its name resembles a known
 * image's.
 */
export function isMistypedImage(image: string): boolean {
  const reference = { ...parseReference(image), tag: 'latest' };
  const [, folder = '', name = ''] = /^(.*\/)?(.*)$/.exec(reference.repository) ?? [];
  return (
    imageExists(reference) ||
    typosOf(name).some((meant) => isInCatalog({ ...reference, repository: folder + meant }))
  );
}

/**
 * Whether an image must have been preloaded on the node, as with `kind load`: the pull policy is `Never`, or
 * it's `IfNotPresent` and no registry has the image. Likely typos don't count.
 */
export function isLocalImage({ image = '', imagePullPolicy }: Container): boolean {
  if (!imageReference.test(image) || image.includes('@')) return false;
  const reference = parseReference(image);
  const policy = imagePullPolicy ?? (reference.tag === 'latest' ? 'Always' : 'IfNotPresent');
  return imageExists(reference) ? policy === 'Never' : policy !== 'Always' && !isMistypedImage(image);
}

export function assumeLocalImages(templates: readonly WorkloadTemplate[], assume: Assume): string[] {
  const local = containersOf(templates).filter(({ container }) => isLocalImage(container));
  return assumeNeeds(
    assume,
    'images',
    local,
    (images) => `The nodes already have ${formatNamed('image', images)}.`,
  );
}
