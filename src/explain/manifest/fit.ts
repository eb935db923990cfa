/**
 * Configures a simulated cluster to provide what a pasted manifest needs, as the reader's cluster presumably
 * does:
 *
 * - node-labels.ts and node-size.ts adjust the nodes, but never their number.
 * - stand-in-objects.ts generates the objects that the manifest refers to, except for references that
 * references.ts considers likely mistakes.
 * - stand-in-programs.ts configures the engine's stand-ins for images, files and servers.
 *
 * Each adjustment is recorded as an assumption, which the reader can turn off.
 */

import type { PersistentVolume } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { resolveNodeOptions } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import type { Cluster, ClusterOptions } from '#engine';
import { type Assumption, createAssumptionList } from './assumption.ts';
import { addRequiredLabels, assignZones, nodeSelectorTermsOf } from './node-labels.ts';
import { enlargeNodes } from './node-size.ts';
import { findIntendedObject, referencesOf, refersTo } from './references.ts';
import {
  buildMissingNamespaces,
  buildMissingObjects,
  buildMissingStorageClasses,
  namespaceIn,
  type StandInObject,
} from './stand-in-objects.ts';
import { assumeLocalImages, buildStandInOptions } from './stand-in-programs.ts';
import { findWellFormed, templatesOf } from './templates.ts';

export interface FitOptions {
  /** The number of identical worker nodes. Defaults to the three different workers of the book's cluster. */
  readonly workers?: number;
  /**
   * The number of zones for the workers. Defaults to three if the manifest mentions zones, or else to none.
   */
  readonly zones?: number;
  /**
   * The provisioner of generated StorageClasses. Defaults to local-path, whose volumes are folders on one
   * node.
   */
  readonly provisioner?: string;
  /** The ids of the assumptions that the reader has turned off. */
  readonly without?: readonly string[] | undefined;
}

/** The cluster setup that a manifest needs. It's serializable as JSON. */
export interface ClusterFit {
  /** The options to pass to `new Cluster`. */
  readonly options: Pick<ClusterOptions, 'nodes' | 'standIns'>;
  /** The objects to create before the manifest is applied. */
  readonly objects: readonly StandInObject[];
  /** All assumptions, including those that the reader has turned off. */
  readonly assumptions: readonly Assumption[];
}

export function fitCluster(objects: readonly KubeObject[], options: FitOptions = {}): ClusterFit {
  const { workers, zones, provisioner = 'rancher.io/local-path', without = [] } = options;
  const [assumptions, assume] = createAssumptionList(without);
  const templates = templatesOf(objects);
  const demands = [
    ...templates.map((each) => ({
      terms: nodeSelectorTermsOf(each),
      place: each.at(each.spec.nodeSelector ? 'nodeSelector' : 'affinity'),
    })),
    ...findWellFormed<PersistentVolume>(objects, 'PersistentVolume').flatMap(([{ spec }, document]) => {
      const terms = spec?.nodeAffinity?.required?.nodeSelectorTerms?.map(
        (term) => term.matchExpressions ?? [],
      );
      return terms ? [{ terms, place: { document, path: ['spec', 'nodeAffinity'] } }] : [];
    }),
  ];
  const zoned = assignZones(resolveNodeOptions(workers), templates, demands, zones, assume);
  const nodes = enlargeNodes(addRequiredLabels(zoned, templates, demands, assume), templates, assume);

  const references = templates.flatMap(referencesOf);
  const missing = references.filter(
    (each) =>
      !each.isOptional &&
      !objects.some((object) => refersTo(each, object)) &&
      !findIntendedObject(each, objects, references),
  );
  const namespaces = buildMissingNamespaces(objects, assume);
  const standInObjects = [
    ...buildMissingStorageClasses(objects, templates, provisioner, assume),
    ...buildMissingObjects(missing, assume),
  ];
  // Stand-in objects are created before the manifest is applied, so any of its Namespaces that they're in
  // must be created early too.
  const earlyNamespaces = standInObjects.flatMap(
    ({ metadata }) => namespaceIn(objects, metadata.namespace) ?? [],
  );
  const assumed = missing.filter(({ kind }) => !without.includes(kind));
  const standIns = buildStandInOptions(objects, templates, assumed, assume);
  const images = assumeLocalImages(templates, assume);
  return {
    options: { nodes: nodes.map((node) => ({ ...node, images })), standIns },
    objects: [...new Set([...namespaces, ...earlyNamespaces, ...standInObjects])],
    assumptions,
  };
}

/**
 * Creates the objects that a manifest needs. Ignores errors such as an invalid name, because kubectl reports
 * those later for the manifest itself.
 */
export async function createAssumedObjects(cluster: Cluster, { objects }: ClusterFit): Promise<void> {
  if (objects.length === 0) return;
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  await cluster.kubectl('apply -f assumed.json', { files: { 'assumed.json': list } });
  // Wait for the controller to create each namespace's default ServiceAccount.
  await cluster.sleep('1s');
}
