/**
 * The graph of owners and dependents. An owner that's only known from a reference stays in the graph until the
 * garbage collector has checked whether it exists.
 * Source: pkg/controller/garbagecollector, graph.go, 1.36.4.
 */
import type { KubeObject, OwnerReference } from '../../api/object.ts';

export interface GraphNode {
  /**
   * Until `isObserved` is true, the apiVersion, kind, namespace and name come from a dependent's owner
   * reference, and may be wrong.
   */
  apiVersion: string;
  kind: string;
  namespace: string;
  name: string;
  readonly uid: string;
  readonly dependents: Set<GraphNode>;
  owners: readonly OwnerReference[];
  /** Whether the object itself has been seen, and not just a reference to it. */
  isObserved: boolean;
  /**
   * Whether this unobserved owner wasn't found where the first reference to it pointed. Another dependent's
   * reference may still be right.
   */
  isDisputed?: boolean;
  isBeingDeleted: boolean;
  /** Whether the object is in foreground deletion, where it waits for its dependents to be deleted first. */
  isDeletingDependents: boolean;
}

/** A reference whose uid leads to an object of another kind, name or namespace. */
export interface OwnerMismatch {
  readonly dependent: GraphNode;
  readonly reference: OwnerReference;
  readonly owner: GraphNode;
}

export interface GraphUpdate {
  readonly node: GraphNode;
  /** The owners whose existence has to be checked. */
  readonly unseen: readonly GraphNode[];
  readonly mismatches: readonly OwnerMismatch[];
}

/** Whether the object is being deleted and still has this finalizer. */
export const isDeletedWith = ({ metadata }: KubeObject, finalizer: string): boolean =>
  metadata.deletionTimestamp !== undefined && (metadata.finalizers?.includes(finalizer) ?? false);

export class OwnerGraph {
  readonly #nodes = new Map<string, GraphNode>();

  get(uid: string): GraphNode | undefined {
    return this.#nodes.get(uid);
  }

  /** Adds or updates an object. */
  put(object: KubeObject): GraphUpdate {
    const { apiVersion, kind, metadata } = object;
    const { uid = '', name = '', namespace = '', ownerReferences = [], deletionTimestamp } = metadata;
    const known = this.#nodes.get(uid);
    const node = known ?? this.#add({ apiVersion, kind, name, uid }, namespace);
    const isFirstSight = !node.isObserved;
    Object.assign(node, { apiVersion, kind, name, namespace, isObserved: true, isDisputed: false });
    const mismatches = isFirstSight ? [...node.dependents].flatMap((each) => mismatchOf(each, node)) : [];
    node.isBeingDeleted ||= deletionTimestamp !== undefined;
    node.isDeletingDependents ||= isDeletedWith(object, 'foregroundDeletion');
    const previousOwners = node.owners;
    node.owners = ownerReferences;
    const isIn = (references: readonly OwnerReference[], uid: string): boolean =>
      references.some((reference) => reference.uid === uid);
    for (const owner of previousOwners)
      if (!isIn(ownerReferences, owner.uid)) this.#nodes.get(owner.uid)?.dependents.delete(node);
    const unseen: GraphNode[] = [];
    for (const reference of ownerReferences) {
      if (isIn(previousOwners, reference.uid)) continue;
      let owner = this.#nodes.get(reference.uid);
      if (!owner) unseen.push((owner = this.#add(reference, namespace)));
      else if (owner.isDisputed) unseen.push(owner);
      owner.dependents.add(node);
      mismatches.push(...mismatchOf(node, owner));
    }
    return { node, unseen, mismatches };
  }

  remove(node: GraphNode): void {
    this.#nodes.delete(node.uid);
    for (const owner of node.owners) this.#nodes.get(owner.uid)?.dependents.delete(node);
  }

  #add({ apiVersion, kind, name, uid }: OwnerReference, namespace: string): GraphNode {
    const state = { isObserved: false, isBeingDeleted: false, isDeletingDependents: false };
    const edges = { dependents: new Set<GraphNode>(), owners: [] };
    const node = { apiVersion, kind, name, uid, namespace, ...edges, ...state };
    this.#nodes.set(uid, node);
    return node;
  }
}

/**
 * Whether the owner is in a different namespace than its dependent, which isn't allowed. False for a
 * cluster-scoped owner.
 */
export const isInOtherNamespace = ({ dependent, owner }: Omit<OwnerMismatch, 'reference'>): boolean =>
  owner.namespace !== '' && owner.namespace !== dependent.namespace;

/**
 * Compares the dependent's owner reference with the actual owner. Returns one mismatch, or none if they
 * agree.
 */
export function mismatchOf(dependent: GraphNode, owner: GraphNode): OwnerMismatch[] {
  const reference = dependent.owners.find(({ uid }) => uid === owner.uid);
  if (!reference) return [];
  const isSame = (['apiVersion', 'kind', 'name'] as const).every(
    (field) => reference[field] === owner[field],
  );
  return isSame && !isInOtherNamespace({ dependent, owner }) ? [] : [{ dependent, reference, owner }];
}

/** The dependents that have to be deleted before this node, because they set `blockOwnerDeletion`. */
export const blockingDependents = (node: GraphNode): GraphNode[] =>
  [...node.dependents].filter(({ owners }) =>
    owners.some(({ uid, blockOwnerDeletion }) => uid === node.uid && blockOwnerDeletion),
  );
