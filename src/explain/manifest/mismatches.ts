/** Finds broken references in a manifest, all of which the API server accepts without a warning. */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { code, formatNamed } from '../words.ts';
import type { FieldPlace } from './lines.ts';
import { commonNamespace, createMismatch, type Mismatch, namespaceAdvice } from './mismatch.ts';
import { isLikelyTypo } from './near-names.ts';
import { findIntendedLabel, nodeSelectorTermsOf } from './node-labels.ts';
import { guessesIn, type PlaceholderGuess } from './placeholders.ts';
import { findIntendedObject, type PodReference, referencesOf, refersTo } from './references.ts';
import { findBudgetMismatches, findIngressMismatches, findServiceMismatches } from './service-mismatches.ts';
import { findIntendedNamespace } from './stand-in-objects.ts';
import { findWellFormed, namespaceOf, templatesOf, type WorkloadTemplate } from './templates.ts';

/**
 * Finds a manifest's mismatches. Drops or downgrades those that involve a value that we guessed for a
 * placeholder, unless they keep Pods from starting.
 */
export function findMismatches(
  objects: readonly KubeObject[],
  guesses: readonly PlaceholderGuess[] = [],
): Mismatch[] {
  const templates = templatesOf(objects);
  const references = templates.flatMap(referencesOf);
  const all = [
    ...findNamespaceMismatches(objects),
    ...templates.flatMap((template) => [
      ...referencesOf(template).flatMap((each) =>
        findReferenceMismatches(each, template, objects, references),
      ),
      ...findNodeLabelMismatches(template),
      ...findContainerMismatches(template),
    ]),
    ...findStorageClassMismatches(objects, templates),
    ...findServiceMismatches(objects, templates),
    ...findIngressMismatches(objects, templates),
    ...findBudgetMismatches(objects, templates),
    ...findAutoscalerMismatches(objects, templates),
  ];
  return all
    .filter(({ text }, index) => all.findIndex((each) => each.text === text) === index)
    .flatMap((each) => {
      const guessed = guessesIn(guesses, each.places);
      if (guessed.length === 0 || each.blocks) return each;
      if (each.kind === 'not selected') return { ...each, isDeadEnd: false };
      // A wrong port name is still a real mistake if only numbers were guessed.
      return each.kind === 'no port name' && guessed.every(({ value }) => typeof value === 'number')
        ? each
        : [];
    });
}

const subjectOf = ({ kind, metadata }: KubeObject): string =>
  `The ${kind} ${code(metadata.name ?? metadata.generateName)}`;

const describeChange = (from: string, to: unknown): string => `Change ${code(from)} to ${code(String(to))}.`;

function findReferenceMismatches(
  reference: PodReference,
  { workload, document }: WorkloadTemplate,
  objects: readonly KubeObject[],
  all: readonly PodReference[],
): Mismatch[] {
  const { kind, name, namespace, place, isOptional } = reference;
  const report = (text: string, fix: string, key?: string): Mismatch[] => [
    createMismatch(key ? 'no key' : 'no object', text, fix, place, {
      workload: document,
      blocks: isOptional ? undefined : (key ?? name),
    }),
  ];
  const asks = `${subjectOf(workload)} asks for the ${kind} ${code(name)}`;
  const target = objects.find((object) => refersTo(reference, object));
  if (target) {
    const { data, stringData, binaryData } = target as KubeObject & Record<string, object | undefined>;
    const keys = Object.keys({ ...data, ...stringData, ...binaryData });
    // Kubernetes adds the keys of a service account token's Secret itself.
    const isFilled = 'type' in target && target.type === 'kubernetes.io/service-account-token';
    return reference.keys.flatMap((key) => {
      const meant = keys.find(
        (each) => isLikelyTypo(key, each.replaceAll('_', '-')) || isLikelyTypo(key, each),
      );
      if (keys.includes(key) || isFilled || (isOptional && !meant)) return [];
      const text = `${subjectOf(workload)} reads the key ${code(key)} of the ${kind} ${code(name)}, which has ${keys.length > 0 ? formatNamed('key', keys) : 'no keys'}.`;
      // A controller or a Job often fills in an empty Secret.
      if (keys.length === 0)
        return report(text, `That's fine if something else adds ${code(key)}.`, key).map(
          (each): Mismatch => ({ ...each, blame: 'missing' }),
        );
      return report(text, meant ? describeChange(key, meant) : `Add ${code(key)} to the ${kind}.`, key);
    });
  }
  const meant = findIntendedObject(reference, objects, all);
  if (!meant) return [];
  const other = meant.metadata.name;
  if (other !== name)
    return report(`${asks}, but the manifest has ${code(other)}.`, describeChange(name, other));
  if (meant.kind !== kind)
    return report(
      `${asks}, but the manifest has a ${meant.kind} with that name.`,
      `Refer to it as a ${meant.kind}, or make it a ${kind}.`,
    );
  const text = `${asks} in the namespace ${code(namespace)}, but that one goes to ${code(namespaceOf(meant))}.`;
  const matchesIn = commonNamespace(objects);
  return report(text, `Give both the same \`namespace\`${namespaceAdvice(matchesIn)}.`).map((each) => ({
    ...each,
    matchesIn,
  }));
}

const findNamespaceMismatches = (objects: readonly KubeObject[]): Mismatch[] =>
  objects.flatMap((object, document) => {
    const name = namespaceOf(object);
    const meant = findIntendedNamespace(name, objects);
    const text = `${subjectOf(object)} is in the namespace ${code(name)}, but the manifest creates ${code(meant)}.`;
    const place = { document, path: ['metadata', 'namespace'] };
    return meant
      ? createMismatch('no object', text, describeChange(name, meant), place, {
          workload: document,
          blocks: name,
        })
      : [];
  });

const findNodeLabelMismatches = (template: WorkloadTemplate): Mismatch[] =>
  nodeSelectorTermsOf(template)
    .flat()
    .flatMap(({ key = '', values: [value] = [] }) => {
      const [meantKey, meant] = [findIntendedLabel(key), findIntendedLabel(key, value)];
      if (!meant) return [];
      const text = `${subjectOf(template.workload)} asks for nodes with ${code(value ? `${key}=${value}` : key)}, but nodes spell that differently.`;
      const place = template.at(template.spec.nodeSelector ? 'nodeSelector' : 'affinity');
      const fix = describeChange(meantKey ? key : String(value), meant);
      return createMismatch('labels', text, fix, place, { workload: template.document, blocks: key });
    });

function findContainerMismatches({ containers, document: workload }: WorkloadTemplate): Mismatch[] {
  return containers.flatMap(({ container, place }) => {
    const at = (...path: string[]): FieldPlace => ({ ...place, path: [...place.path, ...path] });
    const names = (container.ports ?? []).flatMap(({ name }) => name ?? []);
    const probes = (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).flatMap((probe) => {
      const { port } = container[probe]?.httpGet ?? container[probe]?.tcpSocket ?? {};
      if (typeof port !== 'string' || names.includes(port) || /^\d+$/.test(port)) return [];
      const text = `The ${code(probe)} of ${code(container.name)} asks for the port ${code(port)}, but the container has none with that name.`;
      const meant = names.find((name) => isLikelyTypo(name, port)) ?? names[0];
      const fix = meant ? describeChange(port, meant) : "Use the port's number.";
      return createMismatch('probe failed', text, fix, at(probe), { workload });
    });
    const cpu = String(container.resources?.requests?.['cpu'] ?? container.resources?.limits?.['cpu']);
    if (!/^\d{3,}$/.test(cpu)) return probes;
    const text = `The container ${code(container.name)} asks for ${cpu} whole CPUs.`;
    const fix = `${code(cpu)} should probably be ${code(`${cpu}m`)}.`;
    return [...probes, createMismatch('resources', text, fix, at('resources'), { workload, blocks: 'cpu' })];
  });
}

function findStorageClassMismatches(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): Mismatch[] {
  type Claim = { readonly spec?: { readonly storageClassName?: string } };
  const classes = findWellFormed(objects, 'StorageClass').map(([{ metadata }]) => String(metadata.name));
  const claims = [
    ...findWellFormed<KubeObject & Claim>(objects, 'PersistentVolumeClaim').map(([claim, document]) => ({
      owner: claim,
      claim,
      document,
      path: [],
    })),
    ...templates.flatMap(({ workload: owner, document }) =>
      (owner.spec?.volumeClaimTemplates ?? []).map((claim, index) => ({
        owner,
        claim,
        document,
        path: ['spec', 'volumeClaimTemplates', index],
      })),
    ),
  ];
  return claims.flatMap(({ owner, claim, document, path }) => {
    const { storageClassName: name = '' } = claim.spec ?? {};
    const meant = !classes.includes(name) && classes.find((each) => isLikelyTypo(name, each));
    const text = `${subjectOf(owner)} asks for the StorageClass ${code(name)}, but the manifest has ${code(meant || '')}.`;
    const place = { document, path: [...path, 'spec', 'storageClassName'] };
    return meant
      ? createMismatch('no object', text, describeChange(name, meant), place, {
          workload: document,
          blocks: name,
        })
      : [];
  });
}

function findAutoscalerMismatches(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): Mismatch[] {
  type Autoscaler = KubeObject & { spec?: { scaleTargetRef?: { kind?: string; name?: string } } };
  return findWellFormed<Autoscaler>(objects, 'HorizontalPodAutoscaler').flatMap(([scaler, document]) => {
    const { kind = '', name = '' } = scaler.spec?.scaleTargetRef ?? {};
    const target = { kind, name, namespace: namespaceOf(scaler) };
    const [first, second] = templates;
    if (!first || objects.some((object) => refersTo(target, object))) return [];
    const near = templates.find(
      ({ workload: { metadata } }) => metadata.name === name || isLikelyTypo(String(metadata.name), name),
    );
    const workload = (near ?? (second ? undefined : first))?.workload;
    const text = `${subjectOf(scaler)} scales the ${kind} ${code(name)}, which isn't in its namespace in this manifest.`;
    const fix = workload
      ? `If it's meant for the ${workload.kind} ${code(workload.metadata.name)}, name that in \`scaleTargetRef\`.`
      : `That's fine if that ${kind} comes from somewhere else.`;
    return createMismatch(
      'no object',
      text,
      fix,
      { document, path: ['spec', 'scaleTargetRef'] },
      { step: 26 },
    );
  });
}
