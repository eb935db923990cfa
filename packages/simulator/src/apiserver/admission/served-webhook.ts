/** Calls a custom admission hook that runs in its own server, with the same JSON as in Kubernetes. */
import { callLocalServer, describeCallFailure, readBody } from '../../api/client/local-server.ts';
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import type { AdmissionRequest, MutatingWebhook, ReviewResponse, ValidatingWebhook } from './hooks.ts';
import { CallFailed, callWithTimeout } from './webhook.ts';
import { parseReviewResponse, reviewBody } from './webhook-client.ts';

export async function callServer(
  { name, clientConfig }: MutatingWebhook | ValidatingWebhook,
  mutates: boolean,
  timeoutSeconds: number,
  request: AdmissionRequest<KubeObject>,
  context: AdmissionContext,
): Promise<ReviewResponse> {
  const { sim } = context.server;
  const url = withTimeout(clientConfig.url, timeoutSeconds);
  const body = reviewBody(request);
  const outcome = await callWithTimeout(sim, name, timeoutSeconds, async () => {
    const answer = await callLocalServer(sim, { name, url, body, timeoutSeconds });
    if ('failure' in answer && answer.failure === 'timeout') return undefined;
    context.emit('hook.answered', {
      hook: name,
      url,
      ...('status' in answer ? { status: answer.status, body: readBody(answer.body) } : answer),
    });
    return { value: answer };
  });
  const fail = (why: string): never => {
    throw new CallFailed(`failed to call webhook: Post "${url}": ${why}`);
  };
  if (!outcome || 'error' in outcome) return fail('context deadline exceeded');
  const answer = outcome.value;
  if ('failure' in answer) return fail(describeCallFailure(url, answer) ?? '');
  return parseReviewResponse(answer, request.uid, mutates);
}

/** Adds the `timeout` query parameter to a URL. Source: k8s.io/apiserver/pkg/util/webhook/client.go. */
function withTimeout(url: string, timeoutSeconds: number): string {
  const [, origin = url, path = '', query = ''] = /^(https?:\/\/[^/?]*)([^?]*)\??(.*)$/.exec(url) ?? [];
  return `${origin}${path || '/'}?${query && `${query}&`}timeout=${timeoutSeconds}s`;
}
