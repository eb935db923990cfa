/**
 * Builds the OpenAPI documents on demand: one in v3 for each group version, and one in v2 for everything.
 * Source: k8s.io/kube-openapi/pkg/{handler,handler3}, kube-aggregator pkg/controllers/openapiv3.
 */

import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, deepFreeze } from '../../api/object.ts';
import { builtInResources, type ServedResources } from '../discovery/discovery.ts';
import { customOperations, customSchemas } from './custom-resources.ts';
import type { Json } from './messages.ts';
import {
  generalPaths,
  groupPath,
  operationsOf,
  type Path,
  pathsOf,
  resourceList,
  typesOf,
} from './operations.ts';
import { loadSchemas, narrowToVersion, type Schema, type Schemas } from './schemas.ts';
import { buildV2Document } from './version-2.ts';
import { buildV3Document } from './version-3.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;

/** Caches the v3 documents of built-in group versions across clusters, because they're slow to build. */
const builtInDocuments = new Map<string, Json>();

/** The names of the built-in v3 documents, such as `api`, `api/v1`, `apis/apps` and `apis/apps/v1`. */
export function documentNames(): readonly string[] {
  const versions = [...builtInResources().keys()].filter((version) => version !== 'v1');
  const groups = new Set(versions.map((version) => version.slice(0, version.indexOf('/'))));
  return [...Object.keys(generalPaths), 'api/v1', ...[...groups, ...versions].map((name) => `apis/${name}`)];
}

/** Builds the documents. This imports schema tables, so call it through `sim.load` in a simulation. */
export class OpenApiDocuments {
  readonly #served: ServedResources;
  readonly #definitions: readonly Definition[];

  /** `definitions` are the CustomResourceDefinitions of the served custom resources. */
  constructor(served: ServedResources, definitions: readonly Definition[] = []) {
    this.#served = served;
    this.#definitions = definitions;
  }

  /** Returns the CustomResourceDefinitions that serve a group version, such as `example.com/v1`. */
  definitionsOf(groupVersion: string): readonly Definition[] {
    const [version, group] = groupVersion.split('/').reverse();
    return this.#definitions.filter(
      ({ spec }) =>
        spec?.group === group && spec?.versions.some((each) => each.served && each.name === version),
    );
  }

  /** Returns the OpenAPI v3 document with a name such as `apis/apps/v1`. */
  async version3(name: string): Promise<Json> {
    const groupVersion = name.replace(/^apis?\//, '');
    const resources = builtInResources().get(groupVersion);
    if (!resources || resources !== this.#served.get(groupVersion)) return this.#version3(name, groupVersion);
    const document = builtInDocuments.get(name) ?? deepFreeze(await this.#version3(name, groupVersion));
    builtInDocuments.set(name, document);
    return document;
  }

  async #version3(name: string, groupVersion: string): Promise<Json> {
    const general = generalPaths[name];
    if (general || !this.#served.has(groupVersion)) {
      const paths = [general ?? groupPath(groupVersion)];
      return buildV3Document(paths, await loadSchemas(typesOf(paths)));
    }
    const [version = '', group = ''] = groupVersion.split('/').reverse();
    const paths = this.#paths(groupVersion);
    const schemas = await loadSchemas(typesOf(paths), await this.#schemas(groupVersion, 'v3'));
    return buildV3Document(paths, narrowToVersion(schemas, group, version));
  }

  async version2(): Promise<Json> {
    const versions = [...this.#served.keys()];
    const groups = documentNames().filter((name) => /^apis\/[^/]+$/.test(name));
    const paths = [
      ...Object.values(generalPaths),
      ...groups.map((name) => groupPath(name.slice('apis/'.length))),
      ...versions.flatMap((version) => this.#paths(version)),
    ];
    const custom = await Promise.all(versions.map((version) => this.#schemas(version, 'v2')));
    return buildV2Document(
      paths,
      await loadSchemas(typesOf(paths), new Map(custom.flatMap((each) => [...each]))),
    );
  }

  #paths(groupVersion: string): readonly Path[] {
    const resources = this.#served.get(groupVersion) ?? [];
    const builtInKinds = builtInResources().get(groupVersion);
    const custom = resources.slice(builtInKinds?.length ?? 0);
    const paths = pathsOf([
      ...operationsOf(groupVersion, builtInKinds ?? []),
      ...customOperations(groupVersion, custom),
    ]);
    return builtInKinds ? [resourceList(groupVersion), ...paths] : paths;
  }

  async #schemas(groupVersion: string, form: 'v2' | 'v3'): Promise<Schemas> {
    const [version = ''] = groupVersion.split('/').reverse();
    const all = await Promise.all(
      this.definitionsOf(groupVersion).map((each) => customSchemas(each, version, form)),
    );
    return new Map<string, Schema>(all.flatMap((each) => [...each]));
  }
}
