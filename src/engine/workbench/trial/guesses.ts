/**
 * Records when a rule's answer rests on a guess, which is a value that the reader didn't supply. A guess counts if a
 * policy read it, or if it made a selector or a match condition skip the request.
 */
import type { Namespace } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { matchedBy } from '../../apiserver/admission/policies/bound-policies.ts';
import type { MatchResources } from '../../apiserver/admission/policies/policy.ts';
import type { RequestContext } from '../../apiserver/request/request-context.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import type {
  AdmissionAttributes,
  AdmissionChain,
  AdmissionContext,
} from '../../plugin-api/admission/admission.ts';
import { perSimulation } from '../../sim/per-simulation.ts';
import type { EventData } from '../../trace/events.ts';
import type { Manifest } from './manifest-file.ts';
import type { TrialParts } from './parts.ts';
import type { Rule } from './rules.ts';
import type { SendOptions } from './send-options.ts';
import { createdIn } from './sender.ts';
import type { Guess } from './trace-events.ts';

type Kind = { readonly apiVersion?: string; readonly kind?: string };
type RoleBinding = KubeObject & { readonly subjects?: readonly Readonly<Record<string, string>>[] };
type GuessOutcome = EventData['admission.guessed']['outcome'];

/** This outlives a trial, because policy.yaml may supply a namespace for objects.yaml. */
const factsOf = perSimulation(() => ({
  suppliedNamespaces: new Set<string>(),
  /** Such as `shop env`. */
  assumedLabels: new Set<string>(),
  /** Such as `example.com Widget`. */
  assumedDefinitions: new Set<string>(),
}));

const kindKey = ({ apiVersion = '', kind }: Kind): string => `${apiVersion.split('/')[0]} ${kind}`;

/** Where the reads of a policy may have gone after they were cut off, by the word that its expressions would have. */
const PATHS_BY_WORD: readonly (readonly [RegExp, readonly string[]])[] = [
  [/namespaceObject/, ['namespaceObject', 'metadata', 'labels']],
  [/userInfo.*username/, ['request', 'userInfo', 'username']],
  [/userInfo.*groups/, ['request', 'userInfo', 'groups']],
  [/userInfo.*extra/, ['request', 'userInfo', 'extra']],
  [/status/, ['oldObject', 'status']],
  [/object/i, ['object', 'spec']],
  [/params/, ['params', 'spec']],
];

export class Guesses {
  /** The rules to watch. */
  rules: readonly Rule[] = [];
  /** One line for each guess that counted. */
  readonly notes = new Set<string>();
  readonly #parts: TrialParts;
  readonly #given: SendOptions;
  readonly #facts: ReturnType<typeof factsOf>;
  /** The uids of the objects that have the status that they were pasted with. */
  readonly #withStatus = new Set<string | undefined>();

  constructor(parts: TrialParts, given: SendOptions) {
    this.#parts = parts;
    this.#given = given;
    this.#facts = factsOf(parts.sim);
    for (const path of createdIn(parts.trace).keys()) {
      const name = /^\/api\/v1\/namespaces\/([^/]+)$/.exec(path)?.[1];
      if (name) this.#facts.suppliedNamespaces.add(name);
    }
  }

  /** What a file has is no longer a guess. */
  settleWith(manifests: readonly Manifest[]): void {
    const { suppliedNamespaces, assumedDefinitions } = this.#facts;
    for (const { object } of manifests) {
      const { spec } = Object(object);
      if (object.kind === 'Namespace') suppliedNamespaces.add(object.metadata.name ?? '');
      if (object.kind === 'CustomResourceDefinition')
        assumedDefinitions.delete(`${spec?.group} ${spec?.names?.kind}`);
    }
  }

  settleStatus({ metadata }: KubeObject): void {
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

  /** The same chain, which also emits `admission.guessed`. */
  watched(chain: AdmissionChain): AdmissionChain {
    const watch =
      <T>(
        isValidating: boolean,
        run: (attributes: AdmissionAttributes, context: AdmissionContext) => Promise<T>,
      ) =>
      async (attributes: AdmissionAttributes, context: AdmissionContext): Promise<T> => {
        const start = this.#parts.trace.events.length;
        try {
          return await run(attributes, context);
        } finally {
          for (const rule of this.rules)
            if (rule.isValidating === isValidating) this.#check(rule, start, attributes, context);
        }
      };
    return {
      ...chain,
      admit: watch(false, chain.admit.bind(chain)),
      validate: watch(true, chain.validate.bind(chain)),
    };
  }

  /** @param start where the rule's events begin in the trace */
  #check(rule: Rule, start: number, attributes: AdmissionAttributes, context: AdmissionContext): void {
    const record = (guess: Guess, outcome: GuessOutcome): void => {
      context.emit('admission.guessed', { ...guess, rule: rule.name, outcome });
      if (attributes.resource.resource !== 'events')
        this.notes.add(`Note: For ${rule.name}, we had to guess ${guess.about}. ${guess.advice}`);
    };
    if (this.#isSkippedForLabels(rule, attributes, context))
      record(labelsGuess(attributes.namespace), 'passed');
    for (const { kind, data } of this.#parts.trace.events.slice(start)) {
      if (kind !== 'policy.evaluated' || data.policy !== rule.name) continue;
      if (data.request !== (context as RequestContext).id) continue;
      const { result, reads = [], hasMoreReads } = data;
      const unseen = hasMoreReads ? PATHS_BY_WORD.filter(([word]) => word.test(rule.source)) : [];
      const outcomes = new Map<string, readonly [Guess, GuessOutcome]>();
      for (const read of [...reads, ...unseen.map(([, path]): FieldRead => ({ path }))]) {
        const guess = this.#guessIn(read, rule, attributes);
        if (!guess || outcomes.get(guess.about)?.[1] === 'missing') continue;
        const isPass =
          result === 'allowed' || result === 'not matched' || (result === 'audited' && !data.expression);
        const isMissing =
          read.value === undefined && data.message?.endsWith(`no such key: ${read.path.at(-1)}`);
        outcomes.set(guess.about, [guess, isPass ? 'passed' : isMissing ? 'missing' : 'objected']);
      }
      for (const [guess, outcome] of outcomes.values()) record(guess, outcome);
    }
  }

  /** Whether the rule would get the request, if only the namespace had other labels than the ones we guessed. */
  #isSkippedForLabels(
    { match, bindings }: Rule,
    attributes: AdmissionAttributes,
    context: AdmissionContext,
  ): boolean {
    const { namespace, resource } = attributes;
    if (namespace === '' || resource.resource === 'namespaces' || this.hasNamespace(namespace)) return false;
    const matches = (resources: MatchResources): boolean =>
      matchedBy(resources, attributes, context) !== undefined;
    const isKnown = (key: string): boolean => this.#knowsLabel(namespace, key);
    const mayMatch = (resources: MatchResources): boolean => {
      const { matchLabels = {}, matchExpressions = [] } = resources.namespaceSelector ?? {};
      const namespaceSelector = {
        matchLabels: Object.fromEntries(Object.entries(matchLabels).filter(([key]) => isKnown(key))),
        matchExpressions: matchExpressions.filter(({ key }) => isKnown(key)),
      };
      return matches({ ...resources, namespaceSelector });
    };
    // A webhook has no bindings.
    return (bindings.length > 0 ? bindings : [{}]).some(
      (binding) => mayMatch(match) && mayMatch(binding) && !(matches(match) && matches(binding)),
    );
  }

  /** The API server sets the name's label, and a program can set others with kubectl. */
  #knowsLabel(namespace: string, key: string): boolean {
    const labels =
      this.#parts.server.lookup<Namespace>('', 'namespaces', '', namespace)?.metadata.labels ?? {};
    return Object.hasOwn(labels, key) && !this.#facts.assumedLabels.has(`${namespace} ${key}`);
  }

  #guessIn(read: FieldRead, rule: Rule, attributes: AdmissionAttributes): Guess | undefined {
    const { namespace, object, oldObject, user } = attributes;
    const [root, field, inner, key] = read.path.map(String);
    switch (root) {
      case 'namespaceObject':
        if (this.hasNamespace(namespace) || (inner !== 'labels' && inner !== 'annotations')) return undefined;
        return inner === 'labels' && key && this.#knowsLabel(namespace, key)
          ? undefined
          : labelsGuess(namespace, inner);
      case 'request':
        return field === 'userInfo' && this.#isReader(user.name) ? this.#userGuess(inner) : undefined;
      case 'authorizer':
        return this.#permissionsGuess(read, attributes);
      case 'params':
        return this.#definitionGuess(read, rule.paramKind);
      default:
        if (field !== 'status') return this.#definitionGuess(read, object ?? oldObject);
        // The definition decides whether a new object keeps its status.
        return oldObject
          ? this.#statusGuess(read, oldObject)
          : this.#definitionGuess({ path: read.path }, object);
    }
  }

  /** A controller's name and permissions are the same on every cluster. */
  #isReader(username: string): boolean {
    return username === this.#given.user || !username.startsWith('system:');
  }

  #userGuess(field: string | undefined): Guess | undefined {
    const { user = '', groups = [], extra = {} } = this.#given;
    if (field === 'extra')
      return Object.keys(extra).length > 0
        ? undefined
        : { about: "the user's extra", advice: 'Type it into Extra, as key=value.' };
    if (field === 'uid') return { about: "the user's uid", advice: 'Try it as that user on a test cluster.' };
    if (field !== 'groups') return user ? undefined : USER_GUESS;
    // A service account's groups follow from its name.
    if (groups.length > 0 || user.startsWith('system:serviceaccount:')) return undefined;
    return { about: "the user's groups", advice: 'Type them into Groups, or system:authenticated for none.' };
  }

  #permissionsGuess(
    { path: [, , account], value }: FieldRead,
    { user }: AdmissionAttributes,
  ): Guess | undefined {
    const { user: typed, groups = [] } = this.#given;
    if (!account && !this.#isReader(user.name)) return undefined;
    if (!account && !typed && groups.length === 0) return USER_GUESS;
    const subjects = account ? [String(account)] : [user.name, ...groups];
    // More bindings can't take a permission away.
    if (value === 'true' || subjects.some((each) => this.#isBound(each))) return undefined;
    return {
      about: `the permissions of ${subjects[0]}`,
      advice: 'Paste their roles and bindings into policy.yaml.',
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
    const choice = (this.#given.request ?? 'create') === 'create' ? ', and choose the request update' : '';
    const kind = stored.kind === 'Scale' ? 'object' : stored.kind;
    return {
      about: `the ${kind}'s status`,
      advice: `Paste it with its status, from kubectl get -o yaml${choice}.`,
    };
  }

  /** The real definition may have a default for a missing field. */
  #definitionGuess({ path: [, field], value }: FieldRead, kind: Kind | undefined): Guess | undefined {
    if (!kind || value !== undefined || field === 'metadata') return undefined;
    if (!this.#facts.assumedDefinitions.has(kindKey(kind))) return undefined;
    return {
      about: `the definition of ${kind.kind}`,
      advice: 'Paste its CustomResourceDefinition into policy.yaml.',
    };
  }
}

const USER_GUESS: Guess = { about: 'the user', advice: 'Type a name into User.' };

const labelsGuess = (namespace: string, what = 'labels'): Guess => ({
  about: `the ${what} of the namespace ${namespace}`,
  advice: 'Paste that Namespace into objects.yaml.',
});
