/**
 * Fits a cluster to a pasted manifest. A reader's own cluster has what their manifest needs, so ours gets that too:
 *
 * - node-labels.ts and node-size.ts fit the nodes, but never their number.
 * - stand-in-objects.ts makes up the objects that the manifest refers to. references.ts holds back likely mistakes.
 * - stand-in-programs.ts says how the engine stands in for images, files and servers.
 *
 * Each of these is an assumption, which the reader can take away.
 */
import type { Cluster, ClusterOptions } from '#engine';
import type { PersistentVolume } from '../../engine/api/generated/core-v1.ts';
import type { KubeObject } from '../../engine/api/object.ts';
import { nodeOptions } from '../../engine/cluster/initial-objects.ts';
import { type Assumption, assuming } from './assumption.ts';
import { inZones, labeled, termsOf } from './node-labels.ts';
import { bigEnough } from './node-size.ts';
import { meantBy, referencesOf, refersTo } from './references.ts';
import { classesFor, namespaceIn, namespacesFor, objectsFor, type StandIn } from './stand-in-objects.ts';
import { localImages, standInsFor } from './stand-in-programs.ts';
import { templatesOf, wellFormed } from './templates.ts';

export interface FitOptions {
  /** The number of equal workers. By default, there are the three different ones of the book's cluster. */
  readonly workers?: number;
  /** By default, workers are in three zones if the manifest mentions zones, and otherwise in none. */
  readonly zones?: number;
  /** For the StorageClasses that we add. By default, a volume is a folder on one node, as in kind. */
  readonly provisioner?: string;
  /** The ids of the assumptions that the reader has taken away. */
  readonly without?: readonly string[] | undefined;
}

/** Plain JSON. */
export interface Fit {
  /** For `new Cluster`. */
  readonly options: Pick<ClusterOptions, 'nodes' | 'standIns'>;
  /** What has to exist before the manifest is applied. */
  readonly objects: readonly StandIn[];
  /** Including those that the reader has taken away. */
  readonly assumptions: readonly Assumption[];
}

export function fitCluster(objects: readonly KubeObject[], options: FitOptions = {}): Fit {
  const { workers, zones, provisioner = 'rancher.io/local-path', without = [] } = options;
  const [assumptions, assume] = assuming(without);
  const templates = templatesOf(objects);
  const demands = [
    ...templates.map((each) => ({
      terms: termsOf(each),
      place: each.at(each.spec.nodeSelector ? 'nodeSelector' : 'affinity'),
    })),
    ...wellFormed<PersistentVolume>(objects, 'PersistentVolume').flatMap(([{ spec }, document]) => {
      const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms?.map(
        (term) => term.matchExpressions ?? [],
      );
      return terms ? [{ terms, place: { document, path: ['spec', 'nodeAffinity'] } }] : [];
    }),
  ];
  const zoned = inZones(nodeOptions(workers), templates, demands, zones, assume);
  const nodes = bigEnough(labeled(zoned, templates, demands, assume), templates, assume);

  const references = templates.flatMap(referencesOf);
  const missing = references.filter(
    (each) =>
      !each.isOptional &&
      !objects.some((object) => refersTo(each, object)) &&
      !meantBy(each, objects, references),
  );
  const namespaces = namespacesFor(objects, assume);
  const madeUp = [...classesFor(objects, templates, provisioner, assume), ...objectsFor(missing, assume)];
  // An object can't be created before its namespace, even if that's the manifest's first document.
  const early = madeUp.flatMap(({ metadata }) => namespaceIn(objects, metadata.namespace) ?? []);
  const assumed = missing.filter(({ kind }) => !without.includes(kind));
  const standIns = standInsFor(objects, templates, assumed, assume);
  const images = localImages(templates, assume);
  return {
    options: { nodes: nodes.map((node) => ({ ...node, images })), standIns },
    objects: [...new Set([...namespaces, ...early, ...madeUp])],
    assumptions,
  };
}

/** Creates a fit's objects. If one has an invalid name, kubectl says so later, about the manifest's own document. */
export async function prepare(cluster: Cluster, { objects }: Fit): Promise<void> {
  if (objects.length === 0) return;
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  await cluster.kubectl('apply -f assumed.json', { files: { 'assumed.json': list } });
  // A controller has to give each namespace its ServiceAccount first.
  await cluster.sleep('1s');
}
