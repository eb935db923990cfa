/**
 * Adapts a reader's manifest to the simulated cluster, by replacing what only works in their own pipeline or
 * cluster: placeholders, images and IP addresses.
 */
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import type { Container, Service, ServiceSpec } from '@one-pod/simulator/api/generated/core-v1.ts';
import { fullImageName, imageReference, parseReference } from '@one-pod/simulator/api/image-reference.ts';
import { parseAddress } from '@one-pod/simulator/api/ip-address.ts';
import { deepCopy, type KubeObject } from '@one-pod/simulator/api/object.ts';
import {
  imageExists,
  isMistypedHost,
  isPlausibleDigest,
} from '@one-pod/simulator/internal/containerd/images/image-names.ts';
import { PRIVATE } from '@one-pod/simulator/internal/containerd/images/registry-errors.ts';
import { code, formatNamed } from '../words.ts';
import { type Assume, type Assumption, createAssumptionList } from './assumption.ts';
import { valueAt } from './lines.ts';
import { fillPlaceholders, guessesIn, type PlaceholderGuess } from './placeholders.ts';
import { findUnseparatedParts, type Manifest } from './read.ts';
import { isLocalImage, isMistypedImage } from './stand-in-programs.ts';
import { findWellFormed, templatesOf } from './templates.ts';

/** A manifest with adapted `objects`. `text` and the line numbers still refer to the original. */
export interface AdaptedManifest extends Manifest {
  /** The YAML to pass to `kubectl apply`. */
  readonly applied: string;
  readonly guesses: readonly PlaceholderGuess[];
  readonly assumptions: readonly Assumption[];
}

interface AdaptOptions {
  /** The ids of the assumptions that the reader has turned off. */
  readonly without?: readonly string[] | undefined;
  readonly namespace?: string | undefined;
  /** Whether to leave a misspelled public image such as `nginx:latets` unchanged, so that its pull fails. */
  readonly keepsTypos?: boolean;
}

export function adaptManifest(manifest: Manifest, options: AdaptOptions = {}): AdaptedManifest {
  const [assumptions, assume] = createAssumptionList(options.without);
  const filled = fillPlaceholders(manifest.objects, options.namespace);
  const hasPlaceholders = filled.guesses.length > 0 || manifest.parts.some(({ isRespelled }) => isRespelled);
  const isFilled =
    hasPlaceholders && assume('placeholders', describeGuesses(filled.guesses), filled.guesses[0]?.place);
  const objects = (isFilled ? filled : manifest).objects.map((each) => deepCopy<KubeObject>(each));
  const guesses = isFilled ? filled.guesses : [];
  const changes = [
    isFilled,
    replaceImages(objects, guesses, options, assume),
    dropAddresses(objects, assume),
    findUnseparatedParts(manifest).length > 0,
  ];
  const applied = changes.includes(true) ? objects.map((each) => toYaml(each)).join('---\n') : manifest.text;
  return { ...manifest, objects, applied, guesses, assumptions };
}

function describeGuesses(guesses: readonly PlaceholderGuess[]): string {
  const variables = [...new Set(guesses.flatMap((each) => each.variables))];
  const replicas = guesses.find(({ place }) => place.path.at(-1) === 'replicas');
  const which = variables.length > 0 ? formatNamed('placeholder', variables) : 'the placeholders';
  const example = replicas ? `, such as ${code(`replicas: ${replicas.value}`)}` : '';
  return `Your pipeline fills in ${which}. We made up ${variables.length === 1 ? 'a value' : 'values'}${example}.`;
}

function isInOurRegistry(image: string): boolean {
  const [reference, digest] = [parseReference(image), image.split('@')[1]];
  return (
    imageReference.test(image) &&
    imageExists(reference) &&
    !isMistypedHost(reference.registry) &&
    reference.registry !== PRIVATE.registry &&
    (!digest || isPlausibleDigest(digest))
  );
}

/**
 * Whether an image is a misspelling of a public one, whose tags we know. Capitals indicate a placeholder
 * instead.
 */
const isPublicTypo = (image: string): boolean =>
  imageReference.test(image) &&
  !/[A-Z]/.test(image) &&
  isMistypedImage(image) &&
  /^docker\.io\/library\/|samples\/|bootcamp/.test(fullImageName(image));

/**
 * Replaces images that the simulated registry lacks with stand-ins, in place. Leaves empty names for the API
 * server to reject. Returns whether it replaced any image that didn't come from a placeholder.
 */
function replaceImages(
  objects: KubeObject[],
  guesses: readonly PlaceholderGuess[],
  { keepsTypos }: AdaptOptions,
  assume: Assume,
): boolean {
  const unknown = templatesOf(objects)
    .flatMap(({ containers }) => containers)
    .flatMap(({ container, place: containerPlace }) => {
      const { image = '' } = container;
      const place = { ...containerPlace, path: [...containerPlace.path, 'image'] };
      const isGuess = guessesIn(guesses, [place]).length > 0;
      if (!image || image !== image.trim() || isInOurRegistry(image)) return [];
      if (!isGuess && (isLocalImage(container) || (keepsTypos && isPublicTypo(image)))) return [];
      return { image, place, isGuess, container: valueAt(objects, containerPlace) as Container };
    });
  const written = unknown.filter(({ isGuess }) => !isGuess);
  const names = [...new Set(written.map(({ image }) => image))];
  const text = `Your nodes can pull ${formatNamed('image', names)}, or your pipeline puts in another name.`;
  const isAssumed = written.length > 0 && assume('registry', text, written[0]?.place);
  for (const { container, image, isGuess } of unknown) {
    const name = /[a-z\d]+(?:-[a-z\d]+)*/.exec(image.toLowerCase().split('/').at(-1) ?? '')?.[0];
    const standIn = `example.com/stand-in/${name}`;
    if (isGuess || isAssumed)
      container.image = name && isInOurRegistry(standIn) ? standIn : 'example.com/stand-in';
  }
  return isAssumed;
}

const addressesOf = ({ clusterIP, clusterIPs }: ServiceSpec): string[] =>
  [clusterIPs ?? clusterIP ?? []].flat().filter((each) => each !== 'None' && each !== '');

const needsIpv6 = (spec: ServiceSpec): boolean =>
  spec.ipFamilyPolicy === 'RequireDualStack' ||
  String(spec.ipFamilies).includes('IPv6') ||
  String(addressesOf(spec)).includes(':');

function familyOf(address: string): string | undefined {
  try {
    return `IPv${parseAddress(address).family}`;
  } catch {
    return undefined;
  }
}

/**
 * Whether a Service's IP addresses, families and policy are consistent. If not, they're left for the API
 * server to reject.
 */
function hasValidAddresses(spec: ServiceSpec): boolean {
  const ofAddresses = addressesOf(spec).map((each) => familyOf(String(each)));
  const { ipFamilies = ofAddresses, ipFamilyPolicy = 'SingleStack' } = spec;
  if (!Array.isArray(ipFamilies) || spec.type === 'ExternalName') return false;
  const allowed = [
    '',
    'IPv4',
    'IPv6',
    ...(ipFamilyPolicy === 'SingleStack' ? [] : ['IPv4,IPv6', 'IPv6,IPv4']),
  ];
  return (
    allowed.includes(ipFamilies.join()) &&
    ofAddresses.every((family, index) => family && family === (ipFamilies[index] ?? family))
  );
}

/**
 * Removes fixed cluster IPs and IPv6 settings from Services, in place, because the simulated cluster has a
 * single IPv4 range. Returns whether anything changed.
 */
function dropAddresses(objects: KubeObject[], assume: Assume): boolean {
  const services = findWellFormed<Service>(objects, 'Service').filter(
    ([{ spec = {} }]) => (needsIpv6(spec) || addressesOf(spec).length > 0) && hasValidAddresses(spec),
  );
  const names = formatNamed(
    'Service',
    services.map(([{ metadata }]) => String(metadata.name)),
  );
  const text = services.some(([{ spec = {} }]) => needsIpv6(spec))
    ? `Your cluster is dual-stack, with the addresses for ${names}. Ours only uses IPv4.`
    : `Your cluster's range has the \`clusterIP\` of ${names}.`;
  if (!services[0] || !assume('addresses', text, { document: services[0][1], path: ['spec'] })) return false;
  for (const [service, document] of services) {
    const { ipFamilies, clusterIPs, clusterIP = clusterIPs?.[0], ...spec } = service.spec ?? {};
    if (spec.ipFamilyPolicy === 'RequireDualStack') spec.ipFamilyPolicy = 'PreferDualStack';
    objects[document] = Object.assign(service, {
      spec: clusterIP === 'None' ? { ...spec, clusterIP } : spec,
    });
  }
  return true;
}
