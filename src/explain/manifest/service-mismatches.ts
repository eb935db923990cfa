/**
 * Finds broken references between Ingresses, Services and container ports, and selectors that match no Pod.
 */
import { declaredPorts } from '@one-pod/simulator/api/declared-ports.ts';
import type { Container, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Ingress } from '@one-pod/simulator/api/generated/networking-v1.ts';
import { parseReference } from '@one-pod/simulator/api/image-reference.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { code, formatList } from '../words.ts';
import { customResourcesIn, findCustomPodOwner } from './custom-resources.ts';
import { findLateLabels } from './late-labels.ts';
import type { FieldPlace } from './lines.ts';
import { commonNamespace, createMismatch, type Mismatch, namespaceAdvice } from './mismatch.ts';
import { isLikelyTypo } from './near-names.ts';
import { findWellFormed, namespaceOf, type WorkloadTemplate } from './templates.ts';
import { templatePath } from './workloads.ts';

type Labels = Readonly<Record<string, string>>;

/** Matches the label keys that controllers add to Pods, and that a Pod template therefore lacks. */
export const ADDED_LABELS =
  /^(?:statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index|(?:batch\.kubernetes\.io\/)?job-name|(?:rollouts-)?pod-template-hash|controller-revision-hash)$/;

const unmetLabels = (selector: Labels, { labels }: WorkloadTemplate): [string, string][] =>
  Object.entries(selector).filter(([key, value]) => labels[key] !== value && !ADDED_LABELS.test(key));

export const selectedBy = (
  owner: KubeObject,
  selector: Labels,
  templates: readonly WorkloadTemplate[],
): WorkloadTemplate[] =>
  templates.filter(
    (each) => each.namespace === namespaceOf(owner) && unmetLabels(selector, each).length === 0,
  );

export const formatLabels = (labels: readonly (readonly [string, unknown])[]): string =>
  code(labels.map((label) => label.join('=')).join());

const isClose = (wrong: readonly [string, string][], { labels }: WorkloadTemplate): boolean =>
  wrong.every(([key, value]) =>
    Object.entries(labels).some((label) => isLikelyTypo(label.join('='), `${key}=${value}`)),
  );

/**
 * Finds the workload that a selector is probably meant for: one with similar labels, one with the same name
 * as `owner`, or the only one.
 */
export function findIntendedWorkload(
  owner: KubeObject,
  selector: Labels,
  templates: readonly WorkloadTemplate[],
  objects: readonly KubeObject[],
): WorkloadTemplate | undefined {
  if (findCustomPodOwner(owner, selector, objects)) return undefined;
  return (
    templates.find((each) => isClose(unmetLabels(selector, each), each)) ??
    templates.find(({ workload }) => workload.metadata.name === owner.metadata.name) ??
    (templates.length === 1 ? templates[0] : undefined)
  );
}

/**
 * Whether a Service that selects nothing must be meant for the workload `meant`. It may instead be for Pods
 * from another file, if the workload already has a Service, or if it selects a release such as `color: blue`.
 */
function mustBeMeantFor(
  service: KubeObject,
  wrong: readonly [string, string][],
  meant: WorkloadTemplate,
  objects: readonly KubeObject[],
): boolean {
  if (service.metadata.name === meant.workload.metadata.name || wrong.length === 0) return true;
  // An operator may create the Pods, with labels of its own.
  if (!isClose(wrong, meant) && customResourcesIn(objects, namespaceOf(service)).length > 0) return false;
  const hasOwnService = findWellFormed<Service>(objects, 'Service').some(
    ([other]) =>
      other.spec?.selector &&
      other.spec.clusterIP !== 'None' &&
      selectedBy(other, other.spec.selector, [meant]).length > 0,
  );
  return (
    !hasOwnService &&
    !wrong.every(
      ([key, value]) => /^(?:track|colou?r|slot)$/.test(key) || /^(?:blue|green|canary|stable)$/.test(value),
    )
  );
}

function createSelectorMismatch(
  owner: KubeObject,
  selector: Labels,
  place: FieldPlace,
  templates: readonly WorkloadTemplate[],
  objects: readonly KubeObject[],
): Mismatch {
  const meant = findIntendedWorkload(owner, selector, templates, objects);
  const text = `The ${owner.kind} ${code(owner.metadata.name)} selects ${formatLabels(Object.entries(selector))}, which matches no Pod in ${meant && meant.namespace !== namespaceOf(owner) ? 'its namespace' : 'this manifest'}.`;
  const late = templates
    .map((each) => findLateLabels(owner, selector, each, objects))
    .find(({ length }) => length > 0);
  const excuse = late
    ? `your app adds ${formatLabels(late)} while it runs, which its ServiceAccount allows`
    : 'those Pods come from somewhere else';
  if (late || !meant)
    return createMismatch('not selected', text, `That's fine if ${excuse}.`, place, { blame: 'missing' });
  const wrong = unmetLabels(selector, meant);
  const has = Object.entries(meant.labels).filter(([key]) => wrong.some(([other]) => key === other));
  const labels = has.length === wrong.length ? has : Object.entries(meant.labels);
  const action =
    labels.length > 0 ? `select ${formatLabels(labels)}` : `give its Pods ${formatLabels(wrong)}`;
  const matchesIn = wrong.length === 0 ? commonNamespace(objects) : undefined;
  const fix = `If it's meant for the ${meant.workload.kind} ${code(meant.workload.metadata.name)}, ${wrong.length > 0 ? action : `move it to the namespace ${code(meant.namespace)}`}${namespaceAdvice(matchesIn)}.`;
  const { document } = meant;
  const places = [
    place,
    { document, path: [...templatePath(meant.workload), 'metadata', 'labels'] },
  ] as const;
  const effect =
    owner.kind === 'Service'
      ? { isDeadEnd: mustBeMeantFor(owner, wrong, meant, objects) }
      : ({ step: 28 } as const);
  return createMismatch('not selected', text, fix, place, {
    workload: document,
    places,
    matchesIn,
    ...effect,
  });
}

/** Where well-known images listen by default. */
const defaultPorts: Readonly<Record<string, number>> = {
  'library/nginx': 80,
  'nginxinc/nginx-unprivileged': 8080,
  'library/httpd': 80,
  'library/redis': 6379,
  'library/memcached': 11211,
  'library/postgres': 5432,
  'library/mysql': 3306,
  'library/mariadb': 3306,
  'library/mongo': 27017,
};

function defaultPortOf({ image = '' }: Container): number | undefined {
  const { registry, repository } = parseReference(image);
  return registry === 'docker.io' ? defaultPorts[repository] : undefined;
}

const onlyHasDefaultPort = (container: Container): boolean => {
  const { command, args, env, envFrom, volumeMounts } = container;
  return defaultPortOf(container) !== undefined && !(command ?? args ?? env ?? envFrom ?? volumeMounts);
};

export function findServiceMismatches(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): Mismatch[] {
  if (templates.length === 0) return [];
  return findWellFormed<Service>(objects, 'Service').flatMap(([service, document]) => {
    const { selector = {}, ports = [], type, clusterIP } = service.spec ?? {};
    if (Object.keys(selector).length === 0 || type === 'ExternalName') return [];
    const selected = selectedBy(service, selector, templates);
    if (selected.length === 0)
      return createSelectorMismatch(
        service,
        selector,
        { document, path: ['spec', 'selector'] },
        templates,
        objects,
      );
    // A headless Service forwards nothing. Its clients connect to the Pods, on any port.
    if (clusterIP === 'None') return [];
    const containers = selected.flatMap((template) => template.containers.map(({ container }) => container));
    const containerPorts = containers.flatMap((container) => container.ports ?? []);
    const numbers = containers.flatMap((each) => [...declaredPorts(each), defaultPortOf(each)]);
    const declarations = selected
      .flatMap((each) => each.containers)
      .map(({ place }) => ({ ...place, path: [...place.path, 'ports'] }));
    return ports.flatMap(({ port, targetPort }, index): Mismatch[] => {
      const target = targetPort || port;
      const isName = typeof target === 'string';
      // A program can listen on an undeclared port, so only report a port number if other ports are declared.
      if (
        isName
          ? containerPorts.some(({ name }) => name === target)
          : containerPorts.length === 0 || numbers.includes(target)
      )
        return [];
      const choices = [
        ...new Set(containerPorts.map(({ name, containerPort }) => code((isName && name) || containerPort))),
      ];
      const text = `The Service ${code(service.metadata.name)} sends requests to the port ${code(target)}, which no container of its Pods declares.`;
      const change = `Set \`targetPort\` to ${formatList(choices, 'or') || "the port's number"}`;
      const [onlyPort] =
        ports.length === 1 && containers.every(onlyHasDefaultPort) ? containers.map(defaultPortOf) : [];
      const isDeadEnd = isName || onlyPort !== undefined;
      const fix = isName
        ? `${change}, or give a port the name ${code(target)}.`
        : onlyPort
          ? `Set \`targetPort\` to ${code(onlyPort)}, where that image listens.`
          : `That's fine if your app listens on ${target}. ${change} only if it listens there instead.`;
      const place = { document, path: ['spec', 'ports', index] };
      const effect = {
        workload: selected[0]?.document,
        isDeadEnd,
        places: [place, ...declarations] as const,
      };
      return [createMismatch(isName ? 'no port name' : 'undeclared port', text, fix, place, effect)];
    });
  });
}

export type Budget = KubeObject & { spec?: { selector?: { matchLabels?: Labels } } };

export function findBudgetMismatches(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): Mismatch[] {
  return findWellFormed<Budget>(objects, 'PodDisruptionBudget').flatMap(([budget, document]) => {
    const selector = budget.spec?.selector?.matchLabels;
    if (!selector || templates.length === 0 || selectedBy(budget, selector, templates).length > 0) return [];
    return createSelectorMismatch(
      budget,
      selector,
      { document, path: ['spec', 'selector'] },
      templates,
      objects,
    );
  });
}

export function findIngressMismatches(
  objects: readonly KubeObject[],
  templates: readonly WorkloadTemplate[],
): Mismatch[] {
  const documents = new Map(findWellFormed<Service>(objects, 'Service'));
  const all = [...documents.keys()];
  return findWellFormed<Ingress>(objects, 'Ingress').flatMap(([ingress, document]) => {
    const services = all.filter((service) => namespaceOf(service) === namespaceOf(ingress));
    const backends = (ingress.spec?.rules ?? []).flatMap(({ http }, rule) =>
      (http?.paths ?? []).map(({ backend }, index) => ({
        backend,
        path: ['spec', 'rules', rule, 'http', 'paths', index, 'backend'],
      })),
    );
    return [...backends, { backend: ingress.spec?.defaultBackend, path: ['spec', 'defaultBackend'] }].flatMap(
      ({ backend, path }) => {
        const { name, port } = backend?.service ?? {};
        // The AWS Load Balancer Controller reads a `use-annotation` backend from an annotation.
        if (!name || all.length === 0 || port?.name === 'use-annotation') return [];
        const service = services.find(({ metadata }) => metadata.name === name);
        const sends = `The Ingress ${code(ingress.metadata.name)} sends requests to`;
        const place = { document, path };
        if (!service) {
          const names = services.map(({ metadata }) => String(metadata.name));
          const meant = names.find((each) => isLikelyTypo(each, name));
          const fix = meant
            ? `Change ${code(name)} to ${code(meant)}.`
            : "That's fine if the Service comes from somewhere else.";
          const text = `${sends} the Service ${code(name)}, which isn't in its namespace in this manifest.`;
          return createMismatch('wrong port', text, fix, place, { blame: meant ? 'mistake' : 'missing' });
        }
        const ports = service.spec?.ports ?? [];
        if (
          !port ||
          ports.length === 0 ||
          ports.some((each) => (port.name ? each.name === port.name : each.port === port.number))
        )
          return [];
        const text = `${sends} the port ${code(port.name ?? port.number)} of the Service ${code(name)}, which has no such port.`;
        const numbers = ports.map((each) => code(each.port));
        const fix = `Use the Service's own \`port\`, ${formatList(numbers, 'or')}.`;
        const [target] = service.spec?.selector ? selectedBy(service, service.spec.selector, templates) : [];
        const places = [
          place,
          { document: documents.get(service) ?? document, path: ['spec', 'ports'] },
        ] as const;
        return createMismatch('wrong port', text, fix, place, {
          places,
          workload: target?.document,
          isDeadEnd: !!target,
        });
      },
    );
  });
}
