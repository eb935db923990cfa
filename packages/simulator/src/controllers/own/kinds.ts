/** Finds the resource for a kind that a reader has named. Source: client-go restmapper. */
import type { ApiClient } from '../../api/client/client.ts';
import { nearest } from '../../api/validation/spelling.ts';
import { discoverDeletableResources, type ServedResource } from '../served-resources.ts';

export const isNamed = (resource: ServedResource, name: string): boolean =>
  name === resource.kind || name === `${resource.kind}.${resource.group}`;

export class KindFinder {
  readonly #client: ApiClient;
  #served: readonly ServedResource[] = [];

  constructor(client: ApiClient) {
    this.#client = client;
  }

  /**
   * Finds the resource for a kind such as `Deployment` or `Deployment.apps`. On a cache miss, repeats API
   * discovery.
   */
  async find(name: string): Promise<ServedResource | undefined> {
    const known = (): ServedResource | undefined => this.#served.find((each) => isNamed(each, name));
    if (!known()) this.#served = await discoverDeletableResources(this.#client);
    return known();
  }

  /** Returns the kind for a plural or wrongly capitalized name, such as `Pod` for `pods`. */
  canonicalKind(name: string): string | undefined {
    const lower = name.toLowerCase();
    return this.#served.find((each) => each.name === lower || each.kind.toLowerCase() === lower)?.kind;
  }

  /** Returns the error message for an unknown kind, with a suggestion. */
  describeMissingKind(name: string): string {
    const kinds = this.#served.map(({ kind }) => kind);
    const suggestion = this.canonicalKind(name) ?? nearest(name, kinds);
    const advice = suggestion
      ? `Did you mean ${suggestion}?`
      : "If it's a custom resource, create its CustomResourceDefinition.";
    return `The cluster has no kind ${name}. ${advice}`;
  }
}
