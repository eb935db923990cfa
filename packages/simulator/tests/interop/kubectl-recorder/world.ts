/** A real API server with the objects of world.yaml. It has no controllers, so the file has each object's status, too. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import type { KubeObject } from '#engine';
import { Client } from '../client.ts';
import { type RunningApiServer, startRealApiServer } from '../real-api-server.ts';

type Manifest = KubeObject & { readonly spec?: { readonly nodeName?: string }; readonly status?: object };

const { always, objects } = parse(readFileSync(join(import.meta.dirname, 'world.yaml'), 'utf8'), {
  merge: true,
  maxAliasCount: -1,
}) as { always: Manifest[]; objects: Record<string, Manifest | Manifest[]> };

export class World {
  readonly server: RunningApiServer;
  /** The paths of the objects that `reset` removes. */
  readonly created = new Set<string>();
  readonly #client: Client;
  /** The UID of the last object of each kind. It replaces a placeholder such as `uid of Deployment`. */
  readonly #uids = new Map<string, string>();

  private constructor(server: RunningApiServer, client: Client) {
    this.server = server;
    this.#client = client;
  }

  static async start(): Promise<World> {
    const tokens = join(mkdtempSync(join(tmpdir(), 'one-pod-tokens-')), 'tokens.csv');
    writeFileSync(tokens, 'abcdef.0123456789abcdef,system:bootstrap:abcdef,1,system:masters\n');
    const server = await startRealApiServer([
      `--token-auth-file=${tokens}`,
      '--kubelet-preferred-address-types=InternalIP',
    ]);
    const world = new World(server, await Client.of(server));
    for (const object of always) await world.#write(object);
    world.created.clear();
    return world;
  }

  /**
   * Applies a change to the objects under NAME in world.yaml. `NAME` creates them or sets their status,
   * `~NAME` deletes them gracefully, and `-NAME` deletes them immediately.
   */
  async change(step: string): Promise<void> {
    const manifests = objects[step.replace(/^[-~]/, '')];
    if (!manifests) throw new Error(`world.yaml has no ${step}.`);
    for (const object of [manifests].flat()) {
      const path = `${collectionOf(object)}/${object.metadata.name}`;
      if (step.startsWith('-')) await this.#remove(path);
      else if (step.startsWith('~')) await this.#client.send('DELETE', path);
      else await this.#write(object);
    }
  }

  async reset(): Promise<void> {
    await Promise.all([...this.created].map((path) => this.#remove(path)));
    this.created.clear();
  }

  async #remove(path: string): Promise<void> {
    await this.#client.send('PATCH', path, { metadata: { finalizers: null } });
    await this.#client.send('DELETE', `${path}?gracePeriodSeconds=0&propagationPolicy=Background`);
  }

  async #write(template: Manifest): Promise<void> {
    const object: Manifest = JSON.parse(
      JSON.stringify(template)
        .replace(/(\d+) min ago(, exactly)?/g, toTimestamp)
        .replace(/uid of (\w+)/g, (_, kind) => this.#uids.get(kind) ?? ''),
    );
    const { metadata, spec, status } = object;
    const path = `${collectionOf(object)}/${metadata.name}`;
    const created = await this.#client.send('POST', collectionOf(object), object);
    if (![201, 409].includes(created.status)) throw new Error(String(created.bytes));
    if (created.status === 409 && spec?.nodeName)
      await this.#client.send('POST', `${path}/binding`, { metadata, target: { name: spec.nodeName } });
    this.created.add(path);
    this.#uids.set(object.kind, JSON.parse(String(created.bytes)).metadata.uid);
    const patched = status && (await this.#client.send('PATCH', `${path}/status`, { status }));
    if (patched && patched.status !== 200) throw new Error(String(patched.bytes));
  }
}

/**
 * Converts a placeholder such as `5 min ago` to a timestamp, with microseconds if `, exactly` follows. It
 * goes back 30 seconds more, so that the printed age doesn't change while kubectl runs.
 */
const toTimestamp = (_: string, minutes: string, exactly?: string): string =>
  new Date(Date.now() - (Number(minutes) + 0.5) * 60_000)
    .toISOString()
    .replace(/\.\d+/, exactly ? '.000000' : '');

function collectionOf({ apiVersion, kind, metadata }: Manifest): string {
  const isGlobal = /^(Namespace|Node|PersistentVolume|.*Class|Cluster.*|Certificate.*)$/.test(kind);
  const namespace = isGlobal ? '' : `/namespaces/${metadata.namespace ?? 'default'}`;
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie').replace(/s$/, 'se')}s`;
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${namespace}/${plural}`;
}
