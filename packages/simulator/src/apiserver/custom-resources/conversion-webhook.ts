/**
 * Calls a CustomResourceDefinition's conversion webhook to convert objects to another version.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go.
 */

import { readBody } from '../../api/client/local-server.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, isJsonObject, type KubeObject } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { checkAnswerStatus, postReview } from '../admission/webhook-transport.ts';
import type { Server } from '../request/request-context.ts';
import { metadataInOrder } from '../storage/metadata.ts';

const TIMEOUT_SECONDS = 30;

interface ConversionReview {
  readonly kind?: string;
  readonly apiVersion?: string;
  readonly response?: {
    readonly uid?: string;
    readonly result?: { readonly status?: string; readonly message?: string };
    readonly convertedObjects?: readonly Partial<KubeObject>[];
  };
}

/** Converts one or more objects to `desiredAPIVersion`. Throws a 500 if the webhook fails. */
export async function convertByWebhook(
  server: Server,
  { metadata, spec }: DeepReadonly<CustomResourceDefinition>,
  objects: readonly KubeObject[],
  desiredAPIVersion: string,
): Promise<KubeObject[]> {
  const { clientConfig = {}, conversionReviewVersions = [] } = spec?.conversion?.webhook ?? {};
  const fail = (what: string): never => {
    const source = `${objects[0]?.apiVersion}, Kind=${objects[0]?.kind}`;
    throw new StatusError(500, '', `conversion webhook for ${source} ${what}`);
  };
  const refuse = (why: string): never => fail(`failed: ${why}`);
  const version = conversionReviewVersions.find((each) => each === 'v1' || each === 'v1beta1');
  const typeMeta = { kind: 'ConversionReview', apiVersion: `apiextensions.k8s.io/${version}` };
  const uid = server.random.uuid();
  const review = { ...typeMeta, request: { uid, desiredAPIVersion, objects } };
  const call = { name: metadata.name ?? '', clientConfig, timeoutSeconds: TIMEOUT_SECONDS, review };
  const answer = await postReview(call, [], server, refuse);
  checkAnswerStatus(answer, refuse);
  const body = typeof answer.body === 'string' ? readBody(answer.body) : answer.body;
  const { kind = '', apiVersion = '/', response }: ConversionReview = isJsonObject(body) ? body : {};
  // Only a v1 response has to echo the request's kind, apiVersion and uid.
  if (version === 'v1' && (kind !== typeMeta.kind || apiVersion !== typeMeta.apiVersion))
    refuse(
      `expected webhook response of ${typeMeta.apiVersion}, Kind=${typeMeta.kind}, got ${apiVersion}, Kind=${kind}`,
    );
  if (!response) return refuse('no response provided');
  if (version === 'v1' && response.uid !== uid)
    refuse(`expected response.uid=${goQuote(uid)}, got ${goQuote(String(response.uid ?? ''))}`);
  const { status = '', message } = response.result ?? {};
  if (status !== 'Success') refuse(message || `response.result.status was '${status}', not 'Success'`);
  const converted = Array.isArray(response.convertedObjects) ? response.convertedObjects : [];
  if (converted.length !== objects.length)
    fail(`returned ${converted.length} objects, expected ${objects.length}`);
  return objects.map((object, index) => {
    const result: Partial<KubeObject> = converted[index] ?? {};
    const at = `returned invalid object at index ${index}`;
    if (result.apiVersion !== desiredAPIVersion)
      fail(
        `${at}: invalid groupVersion (expected ${desiredAPIVersion}, received ${result.apiVersion ?? ''})`,
      );
    if (result.kind !== object.kind)
      fail(`${at}: invalid kind (expected ${object.kind}, received ${result.kind ?? ''})`);
    for (const field of ['name', 'namespace', 'uid'] as const) {
      const [was, is] = [object.metadata[field] ?? '', result.metadata?.[field] ?? ''];
      const label = field === 'uid' ? 'UID' : field;
      if (was !== is) fail(`returned invalid object: must have the same ${label}: ${was} != ${is}`);
    }
    // Labels and annotations are the only metadata that a webhook may change.
    const { labels, annotations } = result.metadata ?? {};
    const { labels: _, annotations: __, ...preserved } = object.metadata;
    const changed = { ...preserved, ...(labels && { labels }), ...(annotations && { annotations }) };
    return { ...(result as KubeObject), metadata: metadataInOrder(changed) };
  });
}
