/**
 * Reads and validates kustomization.yaml. Only the fields listed here are simulated.
 * Source: sigs.k8s.io/kustomize/api/types.
 */

import { jsonKind } from '../../api/go-json/go-decoder.ts';
import { CommandError } from '../errors/errors.ts';
import type { Files } from '../load-kubeconfig.ts';
import { parseDocuments } from '../resource/documents.ts';

type Pairs = Readonly<Record<string, string>>;

export interface GeneratorOptions {
  readonly immutable?: boolean;
  readonly disableNameSuffixHash?: boolean;
  readonly labels?: Pairs;
  readonly annotations?: Pairs;
}

export interface DataGenerator {
  readonly name?: string;
  readonly namespace?: string;
  readonly env?: string;
  readonly type?: string;
  readonly behavior?: string;
  readonly literals?: readonly string[];
  readonly files?: readonly string[];
  readonly envs?: readonly string[];
  readonly options?: GeneratorOptions;
}

export type PatchTarget = { readonly [Field in keyof typeof target]?: string };

export interface KustomizePatch {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: PatchTarget;
  readonly options?: { readonly allowNameChange?: boolean };
}

export interface Kustomization {
  readonly kind?: string;
  readonly resources?: readonly string[];
  readonly bases?: readonly string[];
  readonly components?: readonly string[];
  readonly namespace?: string;
  readonly namePrefix?: string;
  readonly nameSuffix?: string;
  readonly commonLabels?: Pairs;
  readonly commonAnnotations?: Pairs;
  readonly labels?: readonly {
    readonly pairs?: Pairs;
    readonly includeSelectors?: boolean;
    readonly includeTemplates?: boolean;
  }[];
  readonly images?: readonly {
    readonly name?: string;
    readonly newName?: string;
    readonly newTag?: string;
    readonly digest?: string;
  }[];
  readonly replicas?: readonly { readonly name?: string; readonly count?: number }[];
  readonly configMapGenerator?: readonly DataGenerator[];
  readonly secretGenerator?: readonly DataGenerator[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly KustomizePatch[];
  /** File names or inline patches. */
  readonly patchesStrategicMerge?: readonly string[];
  readonly patchesJson6902?: readonly KustomizePatch[];
}

const pairs = { '*': '' };
const options = { disableNameSuffixHash: true, immutable: true, labels: pairs, annotations: pairs };
const generators = [
  {
    name: '',
    namespace: '',
    type: '',
    behavior: '',
    literals: [''],
    files: [''],
    env: '',
    envs: [''],
    options,
  },
];
const target = {
  group: '',
  version: '',
  kind: '',
  name: '',
  namespace: '',
  labelSelector: '',
  annotationSelector: '',
} as const;
const patches = [{ path: '', patch: '', target, options: { allowNameChange: true } }];

/**
 * The schema for validation: a sample value of the right type for every supported field. `*` stands for any
 * key.
 */
const shape = {
  apiVersion: '',
  kind: '',
  metadata: { name: '', namespace: '', labels: pairs, annotations: pairs },
  resources: [''],
  bases: [''],
  components: [''],
  namespace: '',
  namePrefix: '',
  nameSuffix: '',
  commonLabels: pairs,
  commonAnnotations: pairs,
  labels: [{ pairs, includeSelectors: true, includeTemplates: true }],
  images: [{ name: '', newName: '', newTag: '', digest: '' }],
  replicas: [{ name: '', count: 0 }],
  configMapGenerator: generators,
  secretGenerator: generators,
  generatorOptions: options,
  patches,
  patchesStrategicMerge: [''],
  patchesJson6902: patches,
};

/** The older fields, each with the one that replaces it. */
const deprecated = {
  bases: 'resources',
  commonLabels: 'labels',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};

export const formatDeprecationWarnings = (kustomization: Kustomization): string =>
  Object.entries(deprecated)
    .filter(([field]) => field in kustomization)
    .map(
      ([field, newer]) =>
        `# Warning: '${field}' is deprecated. Please use '${newer}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
    )
    .join('');

export function readKustomization(files: Files, folder: string): Kustomization {
  const path = ['kustomization.yaml', 'kustomization.yml', 'Kustomization']
    .map((name) => `${folder}/${name}`)
    .find((name) => files.has(name));
  if (!path)
    throw new CommandError(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder}'`,
    );
  const [value] = parseDocuments(path, files.read(path));
  if (!value) throw new CommandError('kustomization.yaml is empty');
  check(value, shape, 'Kustomization');
  return value;
}

function check(value: unknown, example: unknown, path: string): void {
  if (jsonKind(value) !== jsonKind(example))
    throw new CommandError(
      `invalid Kustomization: ${path} must be of type ${jsonKind(example)}, not ${jsonKind(value)}`,
    );
  if (typeof example !== 'object' || example === null) return;
  const fields = new Map(Object.entries(example));
  for (const [key, each] of Object.entries(value as object)) {
    // Treat a null field, such as a bare `resources:` in YAML, as missing.
    if (each === null && !Array.isArray(value) && !fields.has('*')) {
      delete (value as Record<string, unknown>)[key];
      continue;
    }
    const expected = fields.get(Array.isArray(example) ? '0' : key) ?? fields.get('*');
    if (expected === undefined)
      throw new CommandError(`${path}.${key} isn't simulated. You can use ${[...fields.keys()].join(', ')}.`);
    check(each, expected, `${path}.${key}`);
  }
}
