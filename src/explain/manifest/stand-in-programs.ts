/** What we assume about a manifest's images, and about the files and servers that its containers use. */
import type { ClusterOptions } from '#engine';
import type { Container, PersistentVolume } from '../../engine/api/generated/core-v1.ts';
import { imageReference, parseReference } from '../../engine/api/image-reference.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { exists } from '../../engine/containerd/images/image-names.ts';
import { isStandIn } from '../../engine/containerd/images/image-programs.ts';
import { isInCatalog } from '../../engine/containerd/images/registry.ts';
import { typosOf } from '../../engine/containerd/images/typos.ts';
import { needsDriver } from '../../engine/kubelet/volumes/missing-drivers.ts';
import { code, named, series } from '../words.ts';
import type { Assume, AssumptionId } from './assumption.ts';
import type { Place } from './lines.ts';
import { distance, isNear } from './near-names.ts';
import type { Reference } from './references.ts';
import { type Template, wellFormed } from './templates.ts';
import { portsByContainer, undeclaredPorts } from './undeclared-ports.ts';

type Need = { readonly value: string; readonly place: Place };

/** Returns the values, unless there are none or the reader has taken the assumption away. */
function granted(
  assume: Assume,
  id: AssumptionId,
  needs: readonly Need[],
  text: (values: string[]) => string,
): string[] {
  const values = [...new Set(needs.map(({ value }) => value))];
  return values.length > 0 && assume(id, text(values), needs[0]?.place) ? values : [];
}

const containersOf = (templates: readonly Template[]) =>
  templates.flatMap((template) =>
    template.containers.map((each) => ({ ...each, template, value: each.container.image ?? '' })),
  );

/** Without its registry, tag and digest. */
const shortNames = (images: readonly string[]): string =>
  series([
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

/** `assumed` has the references to the objects that we make up. */
export function standInsFor(
  objects: readonly KubeObject[],
  templates: readonly Template[],
  assumed: readonly Reference[],
  assume: Assume,
): NonNullable<ClusterOptions['standIns']> {
  const containers = containersOf(templates);
  const unknown = containers.filter(({ value }) => isStandIn(value));
  const healthy = granted(
    assume,
    'healthy',
    unknown,
    (images) =>
      `We can't run ${shortNames(images)}, so a stand-in acts like a healthy app. It passes its probes, listens on the declared ports, and finishes as an init container or in a Job.`,
  );
  const mustNotBeRoot = unknown.filter(({ template, container }) => {
    const { runAsNonRoot, runAsUser } = { ...template.spec.securityContext, ...container.securityContext };
    return runAsNonRoot && runAsUser === undefined;
  });
  const nonRoot = granted(
    assume,
    'non-root',
    mustNotBeRoot,
    (images) => `The user in ${shortNames(images)} has a number other than 0, as \`runAsNonRoot\` requires.`,
  );
  const services = wellFormed(objects, 'Service').map(([{ metadata }]) => String(metadata.name));
  const cannotRun = containers
    .filter(
      ({ container, isInit, template }) =>
        (isInit && needsOutside(container, services)) || lacksConfiguration(container, template, assumed),
    )
    .map(({ container: { name, image }, place }) => ({ value: `${name}=${image}`, place }));
  const replaced = granted(
    assume,
    'replaced',
    cannotRun,
    (values) =>
      `The command of ${named('container', [...new Set(values.map((value) => value.replace(/=.*/, '')))])} succeeds. We skip it, because it needs a server, a setting or a file that we don't have.`,
  );
  const volumes = volumesOf(objects, templates);
  const foreign = volumes.filter(({ source }) => needsDriver(source));
  const drivers = granted(
    assume,
    'volumes',
    foreign,
    (names) => `The nodes can mount ${named('volume', names)}. An empty folder stands in.`,
  );
  const hostPaths = hostPathsOf(volumes);
  const paths = granted(
    assume,
    'paths',
    hostPaths,
    (values) => `The nodes have ${series(values.map(code))}.`,
  );
  const hooks = wellFormed<
    KubeObject & { webhooks?: { name: string; clientConfig?: { service?: object } }[] }
  >(objects, ({ kind }) => /^(?:Mutating|Validating)WebhookConfiguration$/.test(kind)).flatMap(
    ([{ webhooks = [] }, document]) =>
      webhooks.map(({ name }, index) => ({ value: name, place: { document, path: ['webhooks', index] } })),
  );
  const webhooks = granted(
    assume,
    'webhooks',
    hooks,
    (names) => `Every request passes ${named('webhook', names)} unchanged.`,
  );
  const undeclared = undeclaredPorts(objects, templates).filter(({ container }) =>
    isStandIn(container.image ?? ''),
  );
  const ports = granted(
    assume,
    'ports',
    undeclared.map(({ port, place }) => ({ value: String(port), place })),
    (values) => `Your app listens on ${named('port', values)}, which it doesn't declare.`,
  );
  return {
    ...(ports.length > 0 && { ports: portsByContainer(undeclared) }),
    // An image that the engine knows may still have a program that it doesn't.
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
function needsOutside(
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
    (name) => name.length > 4 && !words.includes(name) && words.some((word) => isNear(word, name)),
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
  { document }: Template,
  assumed: readonly Reference[],
): boolean {
  const isDatabase = /(?:^|\/)(?:postgres|mysql|mariadb)\b/.test(image);
  const reads = ({ place, readers }: Reference): boolean =>
    place.document === document &&
    readers.some((reader) => reader.name === name && (reader.as === 'files' || isDatabase));
  return (isDatabase || !isStandIn(image)) && assumed.some(reads);
}

function volumesOf(objects: readonly KubeObject[], templates: readonly Template[]) {
  return [
    ...templates.flatMap(({ spec: { volumes = [] }, at }) =>
      volumes.map((source, index) => ({ source, value: source.name, place: at('volumes', index) })),
    ),
    ...wellFormed<PersistentVolume>(objects, 'PersistentVolume').map(
      ([{ metadata, spec = {} }, document]) => ({
        source: spec,
        value: String(metadata.name),
        place: { document, path: ['spec'] },
      }),
    ),
  ];
}

/** A path that's nearly one of these is a likely mistake. */
const usualPaths = [
  '/var/log',
  '/var/lib/kubelet',
  '/var/lib/docker',
  '/var/run/docker.sock',
  '/lib/modules',
  '/etc/kubernetes',
];

/** The kubelet checks a path if the volume has a `type`. Some files are usually mounted without one. */
function hostPathsOf(volumes: ReturnType<typeof volumesOf>): (Need & { readonly type: string })[] {
  return volumes.flatMap(({ source, place }) => {
    const local = 'local' in source && source.local && { ...source.local, type: 'Directory' };
    const { path = '', type: asked } = local || source.hostPath || {};
    const type = asked || (/^\/etc\/(?:localtime|machine-id|os-release)$/.test(path) ? 'File' : '');
    const isNeeded =
      /^(?:Directory|File|Socket|\w+Device)$/.test(type) && /^\/(?!(?:proc|sys|dev)?\/?$)/.test(path);
    return isNeeded && !usualPaths.some((usual) => distance(path.replace(/\/$/, ''), usual) === 1)
      ? [{ value: path, type, place }]
      : [];
  });
}

/** Whether the image has other tags, or its name is nearly that of a well-known one. */
export function isMistyped(image: string): boolean {
  const reference = { ...parseReference(image), tag: 'latest' };
  const [, folder = '', name = ''] = /^(.*\/)?(.*)$/.exec(reference.repository) ?? [];
  return (
    exists(reference) ||
    typosOf(name).some((meant) => isInCatalog({ ...reference, repository: folder + meant }))
  );
}

/** Whether no registry has the image, and a kubelet won't pull it if it's on its node, as after `kind load`. */
export function isLocalImage({ image = '', imagePullPolicy }: Container): boolean {
  if (!imageReference.test(image) || image.includes('@')) return false;
  const reference = parseReference(image);
  const policy = imagePullPolicy ?? (reference.tag === 'latest' ? 'Always' : 'IfNotPresent');
  return exists(reference) ? policy === 'Never' : policy !== 'Always' && !isMistyped(image);
}

export function localImages(templates: readonly Template[], assume: Assume): string[] {
  const local = containersOf(templates).filter(({ container }) => isLocalImage(container));
  return granted(assume, 'images', local, (images) => `The nodes already have ${named('image', images)}.`);
}
