/** Implements `cluster.pulls`, which lists the nodes' registry requests for an image, based on the trace. */

import { formatReference, parseReference } from '../../api/image-reference.ts';
import type { Displayable, TableCell, View } from '../../display/display.ts';
import type { Micros } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';

/** A request to the registry. Its times are in microseconds since the start of the pull. */
export interface RegistryRequest {
  readonly node: string;
  readonly method: string;
  /** What was requested: a tag such as `latest`, or an index, manifest, config or layer. */
  readonly what: string;
  readonly status?: number;
  readonly bytes?: number;
  readonly askedMicros: number;
  readonly answeredMicros?: number;
  /** When the layer was unpacked. */
  readonly unpackedMicros?: number;
}

/** All requests to the registry for an image, in order. */
export class Pulls implements Displayable {
  /** The image's full name: `docker.io/library/nginx:latest`. */
  readonly image: string;
  readonly requests: readonly RegistryRequest[];

  constructor(image: string, requests: readonly RegistryRequest[]) {
    this.image = image;
    this.requests = requests;
  }

  view(): View {
    const titles = ['node', 'method', 'what', 'bytes', 'asked', 'answered', 'unpacked'];
    const caption = this.requests.length > 0 ? '' : 'Nobody has asked the registry for it.';
    return {
      kind: 'table',
      title: `Requests for ${this.image}`,
      columns: titles.map((title, index) => ({ title, align: index < 3 ? 'start' : 'end' })),
      rows: this.requests.map(rowOf),
      ...(caption && { caption }),
    };
  }
}

function rowOf(request: RegistryRequest): TableCell[] {
  const { node, method, what, status, bytes, askedMicros, answeredMicros, unpackedMicros } = request;
  const time = (at: number | undefined): TableCell => ({
    text: at === undefined ? '' : `${Math.round(at / 1_000)} ms`,
  });
  const isFound = status === undefined || status < 400;
  const size: TableCell = isFound ? { text: String(bytes ?? '') } : { text: String(status), tone: 'bad' };
  return [
    ...[node, method, what].map((text) => ({ text })),
    size,
    ...[askedMicros, answeredMicros, unpackedMicros].map(time),
  ];
}

/**
 * Reads the registry requests for an image from the trace. `name` can have any form, such as `nginx` or
 * `nginx:latest`. The result covers all of the image's tags, even if `name` has one.
 */
export function readPulls(events: Iterable<TraceEvent>, name: string): Pulls {
  const reference = parseReference(name);
  const repository = `/v2/${reference.repository}/`;
  const requests: { -readonly [K in keyof RegistryRequest]: RegistryRequest[K] }[] = [];
  const uris: string[] = [];
  const began = new Map<string, Micros>();
  const find = (uri: string, isPending: (request: RegistryRequest) => boolean) =>
    requests.find((request, index) => uris[index]?.includes(uri) && isPending(request));
  const sinceStart = (node: string, at: Micros): number => at - (began.get(node) ?? at);
  for (const event of events) {
    const node = event.actor.replace('containerd/', '');
    if (event.kind === 'registry.requested') {
      const { method, uri } = event.data;
      if (!uri.startsWith(repository) || !uri.endsWith(`?ns=${reference.registry}`)) continue;
      if (method === 'HEAD') began.set(node, event.at);
      const what = uri.slice(uri.lastIndexOf('/') + 1, uri.indexOf('?'));
      requests.push({ node, method, what, askedMicros: sinceStart(node, event.at) });
      uris.push(uri);
    } else if (event.kind === 'registry.answered') {
      const request = find(event.data.uri, ({ status }) => status === undefined);
      if (!request) continue;
      request.status = event.data.status;
      request.bytes = event.data.bytes;
      request.answeredMicros = sinceStart(request.node, event.at);
      if (request.method === 'GET') request.what = kindOf(event.data.mediaType);
    } else if (event.kind === 'layer.unpacked') {
      const request = find(
        event.data.digest,
        (each) => each.node === node && each.unpackedMicros === undefined,
      );
      if (request) request.unpackedMicros = sinceStart(node, event.at);
    }
  }
  return new Pulls(formatReference(reference), requests);
}

/** Shortens a media type: `application/vnd.oci.image.manifest.v1+json` becomes `manifest`. */
const kindOf = (mediaType = ''): string => /image\.(\w+)\./.exec(mediaType)?.[1] ?? mediaType;
