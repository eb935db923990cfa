/**
 * Tracks the guesses in an admission trial. A guess is a value that the reader didn't supply, and that may be
 * different in their cluster, such as a namespace's labels.
 */
import type { Namespace, Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import type { AdmissionAttributes } from '../../plugin-api/admission/admission.ts';
import { perSimulation } from '../../sim/per-simulation.ts';
import { DefaultClasses } from './default-classes.ts';
import { NAME_LABEL, onlyExemptsNamespaces } from './left-out-namespaces.ts';
import type { Manifest } from './manifest-file.ts';
import type { TrialParts } from './parts.ts';
import type { AdmissionRule } from './rules.ts';
import type { SendOptions } from './send-options.ts';
import { readCreatedPaths } from './sender.ts';
import type { FilledIn, Guess } from './trace-events.ts';
import { podSpecOf } from './workloads.ts';

type Kind = { readonly apiVersion?: string; readonly kind?: string };
type RoleBinding = KubeObject & { readonly subjects?: readonly Readonly<Record<string, string>>[] };

/**
 * What was supplied and what was assumed. It outlives a trial, because policy.yaml may supply a namespace for
 * objects.yaml.
 */
const factsOf = perSimulation(() => ({
  suppliedNamespaces: new Set<string>(),
  /** Each entry is a namespace and a label key, such as `shop env`. */
  assumedLabels: new Set<string>(),
  /** Each entry is a CRD's group and kind, such as `example.com Widget`. */
  assumedDefinitions: new Set<string>(),
  /** Each entry is a kind and a name, such as `PriorityClass high`. */
  assumedClasses: new Set<string>(),
}));

const kindKey = ({ apiVersion = '', kind }: Kind): string => `${apiVersion.split('/')[0]} ${kind}`;

/** The fields of a Pod that admission fills in from each class. */
const POD_CLASSES = [
  { kind: 'PriorityClass', nameField: 'priorityClassName', fields: ['priority', 'preemptionPolicy'] },
  {
    kind: 'RuntimeClass',
    nameField: 'runtimeClassName',
    fields: ['overhead', 'nodeSelector', 'tolerations'],
  },
] as const;

/** A representative `spec` field for each of PriorityClass, RuntimeClass, StorageClass and IngressClass. */
const CLASS_FIELDS = ['priority', 'overhead', 'storageClassName', 'ingressClassName'];

export class Guesses {
  readonly #parts: TrialParts;
  readonly #options: SendOptions;
  readonly #defaults: DefaultClasses;
  readonly #facts: ReturnType<typeof factsOf>;
  /** The UIDs of the objects whose status the reader supplied. */
  readonly #withStatus = new Set<string | undefined>();
  /** Whether each object in `default` names that namespace explicitly. The keys look like `Pod web`. */
  readonly #hasExplicitNamespace = new Map<string, boolean>();
  #workloadLacksNamespace = false;
  readonly #onlyExemptsCache = new Map<AdmissionRule, boolean>();

  constructor(parts: TrialParts, options: SendOptions) {
    this.#parts = parts;
    this.#options = options;
    this.#defaults = new DefaultClasses(parts);
    this.#facts = factsOf(parts.sim);
    for (const path of readCreatedPaths(parts.trace).keys()) {
      const name = /^\/api\/v1\/namespaces\/([^/]+)$/.exec(path)?.[1];
      if (name) this.#facts.suppliedNamespaces.add(name);
    }
  }

  /** Records the objects in the reader's file, so that their values no longer count as guesses. */
  recordSupplied(manifests: readonly Manifest[]): void {
    const { suppliedNamespaces, assumedDefinitions, assumedClasses } = this.#facts;
    for (const { object } of manifests) {
      const { spec } = Object(object);
      const { name = '', namespace } = object.metadata;
      if ((namespace || 'default') === 'default')
        this.#hasExplicitNamespace.set(`${object.kind} ${name}`, !!namespace);
      this.#workloadLacksNamespace ||= !namespace && podSpecOf(object) !== undefined;
      this.#defaults.recordSupplied(object);
      assumedClasses.delete(`${object.kind} ${name}`);
      if (object.kind === 'Namespace') suppliedNamespaces.add(name);
      if (object.kind === 'CustomResourceDefinition')
        assumedDefinitions.delete(`${spec?.group} ${spec?.names?.kind}`);
    }
  }

  recordSuppliedStatus({ metadata }: KubeObject): void {
    this.#withStatus.add(metadata.uid);
  }

  hasNamespace(name: string): boolean {
    return this.#facts.suppliedNamespaces.has(name);
  }

  addLabels(namespace: string, keys: readonly string[]): void {
    for (const key of keys) this.#facts.assumedLabels.add(`${namespace} ${key}`);
  }

  addDefinition(kind: Kind): void {
    this.#facts.assumedDefinitions.add(kindKey(kind));
  }

  addClass(kind: string, name: unknown): void {
    this.#facts.assumedClasses.add(`${kind} ${name}`);
  }

  /**
   * Records a request, before admission changes it. An object inherits from its owner whether its namespace
   * is explicit.
   */
  recordRequest({ namespace, object }: AdmissionAttributes): void {
    if (!object?.metadata) return;
    this.#defaults.recordObject(object);
    if (namespace !== 'default') return;
    const [owner] = object.metadata.ownerReferences ?? [];
    const key = `${object.kind} ${object.metadata.name}`;
    const isExplicit = owner && this.#hasExplicitNamespace.get(`${owner.kind} ${owner.name}`);
    if (isExplicit !== undefined && !this.#hasExplicitNamespace.has(key))
      this.#hasExplicitNamespace.set(key, isExplicit);
  }

  /** Whether the request only goes to `default` because the reader's object names no namespace. */
  lacksNamespace({ namespace, resource, name, object, oldObject }: AdmissionAttributes): boolean {
    if (namespace !== 'default' || resource.resource === 'namespaces') return false;
    const [owner] = (object ?? oldObject)?.metadata?.ownerReferences ?? [];
    const isExplicit =
      this.#hasExplicitNamespace.get(`${resource.kind} ${name}`) ??
      this.#hasExplicitNamespace.get(`${owner?.kind} ${owner?.name}`);
    // Without a known owner, as for a StatefulSet's claims, go by whether any workload lacks a namespace.
    return isExplicit === undefined ? this.#workloadLacksNamespace : !isExplicit;
  }

  /**
   * Whether a namespace's label is known rather than guessed: the reader supplied the namespace, or the API
   * server or kubectl set the label.
   */
  knowsLabel(namespace: string, key: string): boolean {
    if (this.hasNamespace(namespace)) return true;
    const labels =
      this.#parts.server.lookup<Namespace>('', 'namespaces', '', namespace)?.metadata.labels ?? {};
    return Object.hasOwn(labels, key) && !this.#facts.assumedLabels.has(`${namespace} ${key}`);
  }

  /** Returns the guess that a namespace sets no Pod Security level, or undefined if its level is known. */
  levelGuess(namespace: string): Guess | undefined {
    const isKnown = this.knowsLabel(namespace, 'pod-security.kubernetes.io/enforce');
    return isKnown ? undefined : labelsGuess(namespace, 'sets its own level');
  }

  /** Lists all guessed values in a request that a hook receives. */
  listGuessedValues(attributes: AdmissionAttributes): FilledIn {
    const { object, oldObject, user, namespace } = attributes;
    const subject = object?.metadata ? object : oldObject;
    const lacksNamespace = this.lacksNamespace(attributes);
    const guesses = [
      ...CLASS_FIELDS.map((field) => subject && this.#classGuess(subject, field)),
      oldObject && 'status' in oldObject ? this.#statusGuess({ path: [] }, oldObject) : undefined,
      this.#definitionGuess({ path: [] }, subject),
    ];
    const values = [
      lacksNamespace && `the namespace \`${namespace}\``,
      this.#isReader(user.name) && !this.#options.user && `the user \`${user.name}\``,
      ...guesses.map((guess) => guess?.about),
    ];
    return { values: values.flatMap((value) => value || []), ...(lacksNamespace && { namespace }) };
  }

  /**
   * Returns the guess behind a field that a rule read, if any. `reads` has all of the rule's reads for this
   * request.
   */
  findGuess(
    read: FieldRead,
    rule: AdmissionRule,
    attributes: AdmissionAttributes,
    reads: readonly FieldRead[],
  ): Guess | undefined {
    const { object, oldObject, user } = attributes;
    const [root, field, inner, key] = read.path.map(String);
    if (isNamespaceName(root, field, inner, key)) return this.#namespaceGuess(rule, attributes, reads);
    switch (root) {
      case 'namespaceObject':
        return inner === 'labels' || inner === 'annotations'
          ? this.#labelGuess(inner, key, read, attributes)
          : undefined;
      case 'request': {
        const guess = field === 'userInfo' && this.#isReader(user.name) && this.#userGuess(inner);
        return guess ? { ...guess, isUser: true } : undefined;
      }
      case 'authorizer':
        return this.#permissionsGuess(read, attributes);
      case 'params':
        return this.#definitionGuess(read, rule.paramKind);
      default: {
        const subject = object ?? oldObject;
        const ofClass = field === 'spec' && subject && this.#classGuess(subject, inner);
        if (ofClass) return ofClass;
        if (field !== 'status') return this.#definitionGuess(read, subject);
        // The CRD decides whether a new object keeps its status.
        return oldObject
          ? this.#statusGuess(read, oldObject)
          : this.#definitionGuess({ path: read.path }, object);
      }
    }
  }

  #namespaceGuess(
    rule: AdmissionRule,
    attributes: AdmissionAttributes,
    reads: readonly FieldRead[],
  ): Guess | undefined {
    if (!this.lacksNamespace(attributes)) return undefined;
    const onlyExempts = this.#onlyExemptsCache.get(rule) ?? onlyExemptsNamespaces(rule);
    this.#onlyExemptsCache.set(rule, onlyExempts);
    const isDefaultInParams = reads.some(
      ({ path, value }) => path[0] === 'params' && value && /\bdefault\b/.test(`${path.at(-1)} ${value}`),
    );
    return onlyExempts && !isDefaultInParams ? undefined : NAMESPACE_GUESS;
  }

  #labelGuess(
    what: 'labels' | 'annotations',
    key: string | undefined,
    { value }: FieldRead,
    attributes: AdmissionAttributes,
  ): Guess | undefined {
    const { namespace } = attributes;
    if (what === 'labels' && key ? this.knowsLabel(namespace, key) : this.hasNamespace(namespace))
      return this.lacksNamespace(attributes) ? NAMESPACE_GUESS : undefined;
    const has = key ? `${value === undefined ? '' : 'another value for '}\`${key}\`` : `other ${what}`;
    return labelsGuess(namespace, `has ${has}`, what);
  }

  /**
   * Returns a guess if the object's `spec[field]` comes from a class, such as a PriorityClass, that we
   * assumed.
   */
  #classGuess(object: DeepReadonly<KubeObject>, field: string | undefined): Guess | undefined {
    const spec: Pod['spec'] & Record<string, unknown> = Object(Object(object).spec);
    const ofPod =
      object.kind === 'Pod' && POD_CLASSES.find(({ fields }) => fields.some((each) => each === field));
    if (ofPod) {
      const name = `${ofPod.kind} ${spec[ofPod.nameField]}`;
      if (!this.#facts.assumedClasses.has(name)) return undefined;
      const advice = `Paste that ${ofPod.kind} into objects.yaml.`;
      return { about: `the values of the ${name}`, advice, unless: `the ${name} has other values` };
    }
    return this.#defaults.findGuess(object, field);
  }

  /**
   * Whether the user represents the reader. A controller's name and permissions are the same in every
   * cluster, so they aren't guesses.
   */
  #isReader(username: string): boolean {
    return username === this.#options.user || !username.startsWith('system:');
  }

  #userGuess(field: string | undefined): Guess | undefined {
    const { user = '', groups = [], extra = {} } = this.#options;
    if (field === 'extra')
      return Object.keys(extra).length > 0
        ? undefined
        : {
            about: "the user's extra",
            advice: 'Type it into Extra, as key=value.',
            unless: "the user's extra is different",
          };
    if (field === 'uid')
      return {
        about: "the user's uid",
        advice: 'Try it as that user on a test cluster.',
        unless: 'the user has another uid',
      };
    if (field !== 'groups') return user ? undefined : USER_GUESS;
    // A service account's groups follow from its name.
    if (groups.length > 0 || user.startsWith('system:serviceaccount:')) return undefined;
    return {
      about: "the user's groups",
      advice: 'Type them into Groups, or system:authenticated for none.',
      unless: 'the user is in other groups',
    };
  }

  #permissionsGuess(
    { path: [, , account], value }: FieldRead,
    { user }: AdmissionAttributes,
  ): Guess | undefined {
    const { user: typed, groups = [] } = this.#options;
    if (!account && !this.#isReader(user.name)) return undefined;
    if (!account && !typed && groups.length === 0) return USER_GUESS;
    const subjects = account ? [String(account)] : [user.name, ...groups];
    // An allowed check is never a guess, because more role bindings can't take a permission away.
    if (value === 'true' || subjects.some((each) => this.#isBound(each))) return undefined;
    return {
      about: `the permissions of ${subjects[0]}`,
      advice: 'Paste their roles and bindings into policy.yaml.',
      unless: `${subjects[0]} has more permissions`,
    };
  }

  /** Whether one of the reader's RoleBindings or ClusterRoleBindings names this user or group. */
  #isBound(subject: string): boolean {
    return ['rolebindings', 'clusterrolebindings']
      .flatMap((resource) => this.#parts.server.list<RoleBinding>('rbac.authorization.k8s.io', resource))
      .filter(({ metadata }) => !metadata.labels?.['kubernetes.io/bootstrapping'])
      .flatMap(({ subjects = [] }) => subjects)
      .some(
        ({ kind, name, namespace }) =>
          subject === (kind === 'ServiceAccount' ? `system:serviceaccount:${namespace}:${name}` : name),
      );
  }

  #statusGuess(read: FieldRead, stored: DeepReadonly<KubeObject>): Guess | undefined {
    if (this.#withStatus.has(stored.metadata.uid)) return this.#definitionGuess(read, stored);
    const choice = (this.#options.request ?? 'create') === 'create' ? ', and choose the request update' : '';
    const kind = stored.kind === 'Scale' ? 'object' : stored.kind;
    return {
      about: `the ${kind}'s status`,
      advice: `Paste it with its status, from kubectl get -o yaml${choice}.`,
      unless: `the ${kind} has another status`,
    };
  }

  /**
   * Returns a guess if a field is missing and we made up the CRD, because the real CRD may have a default for
   * it.
   */
  #definitionGuess({ path: [, field], value }: FieldRead, kind: Kind | undefined): Guess | undefined {
    if (!kind || value !== undefined || field === 'metadata') return undefined;
    if (!this.#facts.assumedDefinitions.has(kindKey(kind))) return undefined;
    return {
      about: `the definition of ${kind.kind}`,
      advice: 'Paste its CustomResourceDefinition into policy.yaml.',
      unless: `the definition of ${kind.kind} has a default`,
    };
  }
}

const isNamespaceName = (...[root, field, inner, key]: (string | undefined)[]): boolean => {
  if (root === 'namespaceObject') return inner === 'name' || (inner === 'labels' && key === NAME_LABEL);
  if (root === 'request') return field === 'namespace';
  return root !== 'params' && field === 'metadata' && inner === 'namespace';
};

const USER_GUESS: Guess = {
  about: 'the user',
  advice: 'Type a name into User.',
  unless: 'another user sends it',
};

export const NAMESPACE_GUESS: Guess = {
  about: "the object's namespace",
  advice: 'We sent it to default. Set its metadata.namespace.',
  unless: 'it goes to another namespace',
};

/**
 * Creates a guess about a namespace's labels or annotations.
 * @param unless completes "unless the namespace …", such as "has `exempt`"
 */
export const labelsGuess = (namespace: string, unless: string, what = 'labels'): Guess => ({
  about: `the ${what} of the namespace ${namespace}`,
  advice: 'Paste that Namespace into objects.yaml.',
  unless: `the namespace ${unless}`,
});
