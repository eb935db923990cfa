/**
 * If a Pod names a RuntimeClass, this adds the overhead, node selector and tolerations of that class.
 * Source: plugin/pkg/admission/runtimeclass, 1.36.4.
 */
import {
  type AdmissionAttributes,
  type AdmissionPlugin,
  concerns,
  deepEqual,
  type KubeObject,
  type Pod,
  type PodSpec,
  type Quantity,
  refused,
  StatusError,
  type Toleration,
} from '#engine';

interface RuntimeClassObject extends KubeObject {
  readonly overhead?: { readonly podFixed?: Readonly<Record<string, Quantity>> };
  readonly scheduling?: {
    readonly nodeSelector?: Readonly<Record<string, string>>;
    readonly tolerations?: readonly Toleration[];
  };
}

export const RuntimeClass = {
  name: 'RuntimeClass',
  handles: (attributes) => attributes.operation === 'CREATE' && concerns(attributes, 'pods'),

  admit(attributes, { server }) {
    const { spec } = attributes.object as Pod;
    const name = spec.runtimeClassName;
    if (name === undefined) return;
    if (name === '') throw new StatusError(500, '', 'resource name may not be empty');
    const runtimeClass = server.lookup<RuntimeClassObject>('node.k8s.io', 'runtimeclasses', '', name);
    if (!runtimeClass) throw refused(attributes, `pod rejected: RuntimeClass "${name}" not found`);
    const fixed = runtimeClass.overhead?.podFixed;
    if (fixed) {
      if (spec.overhead && !deepEqual(spec.overhead, fixed)) throw refused(attributes, MISMATCH);
      spec.overhead = { ...fixed };
    }
    setScheduling(spec, runtimeClass, attributes);
  },

  validate(attributes, { server }) {
    const { spec } = attributes.object as AdmissionAttributes<Pod>['object'] & object;
    const name = spec.runtimeClassName;
    const runtimeClass = name
      ? server.lookup<RuntimeClassObject>('node.k8s.io', 'runtimeclasses', '', name)
      : undefined;
    if (runtimeClass?.overhead) {
      if (!deepEqual(runtimeClass.overhead.podFixed, spec.overhead)) throw refused(attributes, MISMATCH);
    } else if (spec.overhead) {
      const why = 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';
      throw refused(attributes, why);
    }
  },
} satisfies AdmissionPlugin;

const MISMATCH = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

function setScheduling(
  spec: PodSpec,
  { scheduling }: RuntimeClassObject,
  attributes: AdmissionAttributes,
): void {
  for (const [key, value] of Object.entries(scheduling?.nodeSelector ?? {})) {
    const podValue = spec.nodeSelector?.[key];
    if (typeof podValue === 'string' && podValue !== value) {
      const wanted = `runtimeClass.scheduling.nodeSelector[${key}] = ${value}`;
      throw refused(attributes, `conflict: ${wanted}; pod.spec.nodeSelector[${key}] = ${podValue}`);
    }
    spec.nodeSelector = { ...spec.nodeSelector, [key]: value };
  }
  if (scheduling)
    spec.tolerations = withoutRedundant([...(spec.tolerations ?? []), ...(scheduling.tolerations ?? [])]);
}

/** Removes duplicate tolerations, and tolerations that a broader one already covers. */
function withoutRedundant(all: readonly Toleration[]): Toleration[] {
  const isRedundant = (toleration: Toleration, i: number): boolean =>
    all.some((other, j) =>
      deepEqual(other, toleration)
        ? j < i
        : covers(other, toleration) && !(j < i && covers(toleration, other)),
    );
  return all.filter((each, i) => !isRedundant(each, i)).map((each) => ({ ...each }));
}

function covers(wide: Toleration, narrow: Toleration): boolean {
  const isExists = wide.operator === 'Exists';
  if (wide.key !== narrow.key && (wide.key || !isExists)) return false;
  if (wide.effect && wide.effect !== narrow.effect) return false;
  if ((narrow.tolerationSeconds ?? Infinity) > (wide.tolerationSeconds ?? Infinity)) return false;
  return isExists || (narrow.operator === 'Equal' && narrow.value === wide.value);
}
