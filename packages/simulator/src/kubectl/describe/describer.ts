/**
 * The state of `kubectl describe` for one object: the object, the text so far, and methods that read related
 * objects.
 */

import type { Event } from '../../api/generated/core-v1.ts';
import { controllerOf, type KubeList, type KubeObject } from '../../api/object.ts';
import type { Micros } from '../../sim/time.ts';
import type { StringMap } from '../cmd/records.ts';
import { sendGet } from '../cmd/requests.ts';
import { unlessFailed } from '../errors/printed-error.ts';
import { listAllPages } from '../resource/lists.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { writeAnnotations, writeEvents, writeLabels } from './describe-object.ts';
import { TabbedText } from './tabbed-text.ts';

export type Describer = (description: ObjectDescription) => Promise<void> | void;

export class ObjectDescription {
  readonly text = new TabbedText();
  readonly object: KubeObject;
  readonly now: Micros;
  readonly #session: Session;
  readonly #kind: string;
  readonly #showEvents: boolean;
  #events: Event[] | undefined;

  constructor(session: Session, kind: string, object: KubeObject, showEvents: boolean) {
    this.#session = session;
    this.#kind = kind;
    this.#showEvents = showEvents;
    this.object = object;
    this.now = session.environment.sim.now;
  }

  line(title: string, value: unknown): void {
    this.text.line(0, `${title}:\t${value}`);
  }

  /** Writes the name, and the namespace if the object has one. */
  writeName(): void {
    const { name, namespace } = this.object.metadata;
    this.text.fields(0, { Name: name, Namespace: namespace || undefined });
  }

  /** Writes the name, namespace, labels and annotations, which most descriptions begin with. */
  writeHeader(): void {
    this.writeName();
    this.writeLabelsAndAnnotations();
  }

  writeLabelsAndAnnotations(): void {
    const { labels, annotations } = this.object.metadata;
    writeLabels(this.text, 'Labels', labels);
    writeAnnotations(this.text, annotations);
  }

  writeController(): void {
    const owner = controllerOf(this.object);
    if (owner) this.line('Controlled By', `${owner.kind}/${owner.name}`);
  }

  get<T>(path: string): Promise<T> {
    return sendGet(this.#session, path, { accept: accept.protobuf });
  }

  /** Reads a list with one request, however long the list is. */
  async listUnpaged<T>(path: string, query: StringMap): Promise<T[]> {
    const { items } = await sendGet<KubeList<T>>(this.#session, path, { query, accept: accept.protobuf });
    return [...(items ?? [])];
  }

  async list<T>(path: string, query: StringMap): Promise<T[]> {
    const { items } = await listAllPages(this.#session, path, query, accept.protobuf);
    return items as unknown as T[];
  }

  /**
   * Fetches the object's events, ignoring errors. Some describers call this early, to send their requests in
   * the same order as the real kubectl.
   */
  async readEvents(uid = this.object.metadata.uid ?? ''): Promise<void> {
    if (!this.#showEvents) return;
    const { name = '', namespace = '' } = this.object.metadata;
    const terms = [`name=${name}`, `namespace=${namespace}`, `uid=${uid}`];
    if (this.#kind !== 'Pod') terms.unshift(`kind=${this.#kind}`);
    const fieldSelector = terms.map((term) => `involvedObject.${term}`).join(',');
    const path = namespace ? `/api/v1/namespaces/${namespace}/events` : '/api/v1/events';
    const events = await unlessFailed(this.list<Event>(path, { fieldSelector }));
    this.#events = [...(this.#events ?? []), ...(events ?? [])];
  }

  /** Writes the events, and reads them first if the describer hasn't. */
  async writeEvents(): Promise<void> {
    if (!this.#events) await this.readEvents();
    if (this.#events) writeEvents(this.text, this.#events, this.now);
  }
}

export const formatOptionalBool = (value: boolean | undefined): string =>
  value === undefined ? '<unset>' : value ? 'True' : 'False';
