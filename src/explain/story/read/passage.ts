/** Reads a request's "passage": its path through the API server's checks and into etcd. */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { TraceEvent } from '#engine';
import { gatesOf } from '../../questions/requests.ts';
import { ofKind } from '../../questions/run.ts';
import type { Passage } from '../story.ts';
import type { ObjectVersion, RunIndex } from './run.ts';

export type SentRequest = TraceEvent<'request.sent'>;

export const bodyOf = ({ data }: SentRequest): Partial<KubeObject> =>
  (data.body ?? {}) as Partial<KubeObject>;

/** Returns the request that wrote a version of an object. */
export const requestOf = (run: RunIndex, { put }: ObjectVersion<unknown>): SentRequest | undefined =>
  run.causeOf(put, 'request.sent');

export const answerTo = (run: RunIndex, sent: SentRequest): TraceEvent<'response.sent'> | undefined =>
  ofKind(run.ofRequest(sent.data.request), 'response.sent')[0];

export const isRejected = (run: RunIndex, sent: SentRequest): boolean =>
  (answerTo(run, sent)?.data.status ?? 0) >= 400;

/** Reads a request's passage from the trace. `webhook` is the name of the reader's webhook. */
export function readPassage(
  run: RunIndex,
  sent: SentRequest,
  stored: ObjectVersion | undefined,
  webhook: string | undefined,
): Passage {
  const events = run.ofRequest(sent.data.request);
  const answer = answerTo(run, sent) ?? sent;
  const { kind = '', metadata } = stored?.object ?? bodyOf(sent);
  const called = ofKind(events, 'hook.called').find(({ data }) => data.hook === webhook);
  return {
    kind,
    name: metadata?.name ?? `${metadata?.generateName ?? ''}…`,
    sentAt: run.since(sent.at),
    gates: gatesOf(events).map(({ name, outcome, end = sent }) => ({
      name,
      outcome,
      ...(outcome !== 'unreached' && { at: run.since(end.at) }),
    })),
    ...(called && { webhook: { at: run.since(called.at), ...outcomeOfWebhook(events, called.data.hook) } }),
    ...(stored && { storedAt: stored.at }),
    answeredAt: run.since(answer.at),
    status: answerTo(run, sent)?.data.status ?? 0,
  };
}

function outcomeOfWebhook(
  events: readonly TraceEvent[],
  hook: string,
): Omit<NonNullable<Passage['webhook']>, 'at'> {
  const isRefusal = (event: TraceEvent): boolean =>
    (event.kind === 'admission.validated' && event.data.hook === hook && !event.data.allowed) ||
    (event.kind === 'admission.failed' && event.data.hook === hook && !event.data.ignored);
  if (events.some(isRefusal)) return { outcome: 'rejected', added: [] };
  const change = ofKind(events, 'admission.mutated').find(({ data }) => data.hook === hook)?.data;
  if (!change?.patch.length) return { outcome: 'unchanged', added: [] };
  const before = containerNames(change.before);
  return {
    outcome: 'changed',
    added: containerNames(change.object).filter((name) => !before.includes(name)),
  };
}

function containerNames(object: unknown): string[] {
  const { initContainers = [], containers = [] } = (object as Partial<Pod>).spec ?? {};
  return [...initContainers, ...containers].map(({ name }) => name);
}
