/**
 * Creates missing prerequisites for a trial's objects, such as their namespaces, so that the objects aren't
 * rejected before the reader's admission rule sees them.
 */
import type { LabelSelector } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { labelSelector } from '../../api/selectors.ts';
import { resourceTypes } from '../../kubectl/resource/resources.ts';
import { isDefault } from './default-classes.ts';
import type { Guesses } from './guesses.ts';
import type { Manifest } from './manifest-file.ts';
import { resourceRulesOf, rulesOf } from './rules.ts';
import type { Sender } from './sender.ts';
import { podSpecOf } from './workloads.ts';

type Kind = Pick<KubeObject, 'apiVersion' | 'kind'>;

export class Assumptions {
  readonly #sender: Sender;
  /** All of the file's objects. One may need another that comes later, or that a rule has denied. */
  readonly #manifests: readonly Manifest[];
  readonly #defaultClasses: readonly Manifest[];
  readonly #guesses: Guesses;

  constructor(sender: Sender, manifests: readonly Manifest[], guesses: Guesses) {
    this.#guesses = guesses;
    this.#sender = sender;
    this.#manifests = manifests;
    this.#defaultClasses = manifests.filter(({ object }) => isDefault(object) && sender.typeOf(object));
  }

  /**
   * Creates an object's missing CRD, namespace, ServiceAccount and classes. Throws a FileError if it can't be
   * sent.
   */
  async createPrerequisites(manifest: Manifest): Promise<void> {
    const { object } = manifest;
    // By convention, a kind such as ClusterIssuer has no namespace.
    await this.ensureDefinition(
      object,
      manifest,
      !!object.metadata.namespace || !/^Cluster[A-Z]/.test(object.kind),
    );
    const { namespace } = this.#sender.locate(manifest);
    if (!namespace) return;
    await this.#ensureExists(manifest, 'namespace', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name: namespace },
    });
    for (const each of this.#defaultClasses) await this.#ensureExists(each, undefined, each.object);
    const pod = podSpecOf(object);
    if (!pod) return;
    const name = String(pod.serviceAccountName || pod.serviceAccount || 'default');
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } };
    // Every namespace has the account `default`, but its controller may be late, or denied by a rule.
    await this.#ensureExists(manifest, name === 'default' ? undefined : 'service account', account);
    // Exported Pods reveal the values of their PriorityClass and RuntimeClass.
    const pods = this.#manifests.flatMap(({ object }) => (object.kind === 'Pod' && podSpecOf(object)) || []);
    const { priorityClassName, runtimeClassName } = pod;
    if (priorityClassName) {
      const { priority, preemptionPolicy } =
        pods.find((each) => each.priorityClassName === priorityClassName && each.priority !== undefined) ??
        {};
      const isAssumed = await this.#ensureExists(manifest, 'PriorityClass', {
        apiVersion: 'scheduling.k8s.io/v1',
        kind: 'PriorityClass',
        metadata: { name: String(priorityClassName) },
        ...{ value: priority ?? 0, ...(preemptionPolicy && { preemptionPolicy }) },
      });
      if (isAssumed && priority === undefined) this.#guesses.addClass('PriorityClass', priorityClassName);
    }
    if (runtimeClassName) {
      const { overhead } =
        pods.find((each) => each.runtimeClassName === runtimeClassName && each.overhead) ?? {};
      const isAssumed = await this.#ensureExists(manifest, 'RuntimeClass', {
        apiVersion: 'node.k8s.io/v1',
        kind: 'RuntimeClass',
        metadata: { name: String(runtimeClassName) },
        ...{ handler: 'runc', ...(overhead && { overhead: { podFixed: overhead } }) },
      });
      if (isAssumed && !overhead) this.#guesses.addClass('RuntimeClass', runtimeClassName);
    }
  }

  /**
   * Stores a prerequisite if it's missing, preferring the file's version. Returns whether it used the
   * placeholder `object`.
   * @param what its kind in the note to the reader, or undefined for no note
   */
  async #ensureExists(manifest: Manifest, what: string | undefined, object: KubeObject): Promise<boolean> {
    const sender = this.#sender;
    const { name, namespace = 'default' } = object.metadata;
    if (sender.findStored({ ...manifest, object })) return false;
    const isMatch = ({ kind, metadata }: KubeObject): boolean =>
      kind === object.kind &&
      metadata.name === name &&
      (kind !== 'ServiceAccount' || (metadata.namespace || 'default') === namespace);
    if (await this.#storeFromFile(isMatch)) return false;
    if (what)
      await sender.assume(manifest, object, `There's no ${what} ${name}, so we assumed one.`, 'aside');
    else await sender.store({ ...manifest, object }, 'assumed');
    return true;
  }

  async #storeFromFile(isMatch: (object: KubeObject) => boolean): Promise<boolean> {
    const declared = this.#manifests.find(({ object }) => isMatch(object) && this.#sender.typeOf(object));
    return declared !== undefined && !(await this.#sender.store(declared, 'assumed')).refusal;
  }

  /**
   * Makes sure that a custom kind has a CRD: the file's, or else one that accepts any fields.
   * @param isNamespaced the scope to use if no admission rule names one
   */
  async ensureDefinition(wanted: Kind, manifest: Manifest<unknown>, isNamespaced: boolean): Promise<void> {
    const sender = this.#sender;
    const { kind } = wanted;
    const [version = '', group = ''] = wanted.apiVersion.split('/').reverse();
    if (!group.includes('.') || resourceTypes.some((type) => type.group === group)) return;
    if (sender.parts.server.moreKinds?.custom().some((each) => each.group === group && each.kind === kind))
      return;
    const isMatch = (object: KubeObject): boolean => {
      const { spec } = Object(object);
      return object.kind === 'CustomResourceDefinition' && spec?.group === group && spec.names?.kind === kind;
    };
    if (await this.#storeFromFile(isMatch)) return;
    const {
      plural,
      scope = isNamespaced ? 'Namespaced' : 'Cluster',
      subresources,
      apiVersions,
    } = this.#inferFromRules(group, kind);
    const others = this.#manifests.flatMap(({ object }) =>
      object.kind === kind && object.apiVersion.startsWith(`${group}/`)
        ? object.apiVersion.slice(group.length + 1)
        : [],
    );
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    const versions = [...new Set([version, ...others, ...apiVersions])].map((name) => ({
      name,
      served: true,
      storage: name === version,
      schema,
      subresources: Object.fromEntries(subresources.map((each) => [each, SUBRESOURCES[each]])),
    }));
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, annotations: { 'api-approved.kubernetes.io': 'unapproved' } },
      spec: { group, names: { kind, plural }, scope, versions },
    };
    const parts = subresources.length > 0 ? ` with ${subresources.join(' and ')}, and` : '';
    const isWidened = apiVersions.some((name) => name !== version && !others.includes(name));
    const served = isWidened ? ` in ${versions.map(({ name }) => name).join(' and ')}` : '';
    const message = `${kind} has no CustomResourceDefinition, so we assumed ${scope === 'Cluster' ? 'a cluster-scoped' : 'a namespaced'} one${served}${parts} without a schema or defaults.`;
    this.#guesses.addDefinition(wanted);
    await sender.assume(manifest, definition, message, 'aside');
  }

  /** Infers a kind's plural, scope, subresources and versions from the admission rules that mention it. */
  #inferFromRules(
    group: string,
    kind: string,
  ): { plural: string; scope: string | undefined; subresources: string[]; apiVersions: string[] } {
    const singular = kind.toLowerCase();
    const regular = `${singular.replace(/(?<![aeiou])y$/, 'ie').replace(/(?:s|x|ch|sh)$/, '$&e')}s`;
    const named = resourceRulesOf(rulesOf(this.#sender.parts))
      .filter(({ apiGroups = ['*'] }) => apiGroups.includes(group) || apiGroups.includes('*'))
      .flatMap(({ resources, scope, apiGroups, apiVersions = [] }) =>
        resources.map((each) => {
          const [plural = '', subresource] = each.split('/');
          // A rule about every kind of every group says nothing about this kind.
          const isAboutIt = plural !== '*' || apiGroups?.includes(group);
          return { plural, subresource, ...(isAboutIt && { scope, apiVersions }) };
        }),
      )
      .filter(({ plural }) => ['*', regular, singular, `${singular}s`, `${singular}es`].includes(plural));
    return {
      plural: named.find(({ plural }) => plural !== '*')?.plural ?? regular,
      scope: named.find(({ scope = '*' }) => scope !== '*')?.scope,
      subresources: Object.keys(SUBRESOURCES).filter((name) =>
        named.some(({ subresource }) => subresource === name || subresource === '*'),
      ),
      apiVersions: named.flatMap(({ apiVersions = [] }) => apiVersions).filter((each) => each !== '*'),
    };
  }

  /**
   * Labels the first object's namespace to match each `namespaceSelector` that would otherwise select
   * nothing. Published policy bindings often have such a selector.
   */
  async labelNamespace(objects: readonly Manifest[]): Promise<void> {
    const sender = this.#sender;
    const first = objects.find(
      ({ object }) => object.metadata.namespace || sender.typeOf(object)?.namespaced !== false,
    );
    // If the file defines namespaces, leave their labels as they are.
    if (!first || this.#manifests.some(({ object }) => object.kind === 'Namespace')) return;
    const name = first.object.metadata.namespace || 'default';
    if (this.#guesses.hasNamespace(name)) return;
    const assumed: Record<string, string> = {};
    for (const rule of rulesOf(sender.parts))
      for (const { namespaceSelector = {} } of [rule.match, ...rule.bindings]) {
        const selects = labelSelector(namespaceSelector);
        const namespaces = sender.parts.server.list('', 'namespaces');
        if (namespaces.some(({ metadata }) => selects.matches(metadata.labels ?? {}))) continue;
        const labels = labelsFor(namespaceSelector);
        if (
          labels.length === 0 ||
          labels.some(([key]) => key in assumed || key === 'kubernetes.io/metadata.name')
        )
          continue;
        Object.assign(assumed, Object.fromEntries(labels));
        const message = `${rule.name} only applies to namespaces with ${labels.map((label) => label.join('=')).join(', ')}, so we assumed that ${name} is one.`;
        const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { ...assumed } } };
        this.#guesses.addLabels(name, Object.keys(assumed));
        await sender.assume(first, namespace, message);
      }
  }
}

const SUBRESOURCES: Readonly<Record<string, object>> = {
  status: {},
  scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' },
};

const labelsFor = ({ matchLabels = {}, matchExpressions = [] }: LabelSelector): [string, string][] => [
  ...Object.entries(matchLabels),
  ...matchExpressions
    .filter(({ operator }) => operator === 'In' || operator === 'Exists')
    .map(({ key, values }): [string, string] => [key, values?.[0] ?? 'true']),
];
