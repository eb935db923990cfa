/** What the trace says about authorization: who asked for what, and what each authorizer answered. */

import { requestInfo } from '@one-pod/simulator/internal/apiserver/request/request-info.ts';
import { nodeOf } from '@one-pod/simulator/plugin-api/authorization/user-info.ts';
import type { ApiRequest, TraceEvent } from '#engine';
import { isFromReader, readRequests, type TracedRequest } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { indexRequestsByLabel } from '../gate/requests.ts';
import { type BoundRole, type ClosestRole, findClosestRole, roleAllows } from './closest-role.ts';

export interface AuthorizerDecision {
  readonly authorizer: string;
  readonly decision: TraceEvent<'request.authorized'>['data']['decisions'][string];
}

export interface AccessCheck {
  readonly user: string;
  readonly groups: readonly string[];
  /** The node's name, if the user is a kubelet. */
  readonly node: string | undefined;
  readonly verb: string;
  /** The requested resource, such as `pods/log`, or a path such as `/version`. */
  readonly resource: string;
  readonly namespace: string;
  /** The name of the Pod that the request would create, or else `resource`. */
  readonly object: string;
  readonly answers: readonly AuthorizerDecision[];
  readonly isAllowed: boolean;
  /** False if the response is an error. An allowed request can still fail, for example with an invalid Pod. */
  readonly hasSucceeded: boolean;
  /** The RBAC role that allowed the request. */
  readonly role: string | undefined;
  /** The RBAC role that came closest to allowing the request. Only set if no authorizer had an opinion. */
  readonly closest: ClosestRole | undefined;
  /** The user's role to draw. Only set if RBAC was asked, and no other role allowed the request. */
  readonly bound: BoundRole | undefined;
}

export interface Facts {
  readonly asked: AccessCheck;
  /** The reader's request to create a Pod, sent before `asked`. */
  readonly create: AccessCheck | undefined;
  /** A kubelet's request for a Secret that the Pod uses, sent between `create` and `asked`. */
  readonly kubelet: AccessCheck | undefined;
  /** Whether a role would let the sender of `asked` get the Pod nginx. */
  readonly mayGetNginx: boolean;
}

/** The selected request, and the earlier requests that the picture shows before it. */
interface Requests {
  readonly asked: TracedRequest;
  readonly create: TracedRequest | undefined;
  readonly kubelet: TracedRequest | undefined;
}

export const subjects = (run: Run): string[] => [...subjectsByLabel(run).keys()];

export function read(run: Run, label: string): Facts | undefined {
  const subject = subjectsByLabel(run).get(label);
  const asked = readAccessCheck(run, subject?.asked);
  return (
    asked && {
      asked,
      create: readAccessCheck(run, subject?.create),
      kubelet: readAccessCheck(run, subject?.kubelet),
      mayGetNginx: roleAllows(run, subject?.asked.received.id ?? 0, {
        ...requestInfo({ method: 'GET', path: '/api/v1/namespaces/default/pods/nginx' }),
        user: { name: asked.user, groups: asked.groups },
        fieldSelector: [],
      }),
    }
  );
}

/**
 * Returns the requests that can be drawn: the reader's, and any refused ones. A Pod's creation and its
 * follow-up request form one subject.
 */
export function subjectsByLabel(run: Run): Map<string, Requests> {
  const requests = readRequests(run);
  const labeled = indexRequestsByLabel(run, labelOf);
  const followUp = findFollowUp(run, [...labeled.values()].filter(isFromReader));
  const all = [...labeled].map(([label, asked]): [string, Requests] => {
    const subject = subjectOf(run, requests, asked, asked === followUp);
    return [subject.create ? `${label}, after create pods` : label, subject];
  });
  const shown = new Set(all.map(([, { create }]) => create?.received.id));
  return new Map(all.filter(([, { asked }]) => !shown.has(asked.received.id)));
}

/**
 * Finds the most relevant request after the last Pod was created. One command can send several, such as a
 * delete and a watch.
 */
function findFollowUp(run: Run, readerRequests: readonly TracedRequest[]): TracedRequest | undefined {
  const later = readerRequests.slice(readerRequests.findLastIndex((each) => podJsonOf(run, each) !== '') + 1);
  return (
    later.findLast(({ received }) => received.data.resource === 'secrets') ??
    later.findLast(({ received }) => received.data.method !== 'GET') ??
    later.at(-1)
  );
}

function subjectOf(
  run: Run,
  requests: readonly TracedRequest[],
  asked: TracedRequest,
  isFollowUp: boolean,
): Requests {
  const { id, data } = asked.received;
  const earlier = requests.filter(({ received }) => received.id < id);
  const creates = earlier.filter((each) => isFromReader(each) && podJsonOf(run, each) !== '');
  const usesSecret = (pod: TracedRequest, { received }: TracedRequest): boolean =>
    received.data.resource === 'secrets' && podJsonOf(run, pod).includes(`"${received.data.name}"`);
  const create =
    creates.findLast((each) => usesSecret(each, asked)) ?? (isFollowUp ? creates.at(-1) : undefined);
  // The picture only fits the Pod and one other object, so omit the kubelet's Secret if `asked` is about a
  // third.
  const hasRoom = create && (isAboutPods(data) || usesSecret(create, asked));
  const kubelet = hasRoom
    ? earlier
        .slice(earlier.indexOf(create))
        .findLast((each) => each.client.startsWith('kubelet/') && usesSecret(create, each))
    : undefined;
  return { asked, create, kubelet };
}

const isAboutPods = ({ resource }: { resource: string }): boolean => /^pods(?:\/|$)/.test(resource);

/** The JSON of the Pod that a request tries to create. For any other request, it's empty. */
function podJsonOf({ events }: Run, { received: { data, cause = 0 } }: TracedRequest): string {
  const sent = events[cause - 1];
  const isCreate = data.verb === 'create' && data.resource === 'pods' && sent?.kind === 'request.sent';
  return isCreate ? JSON.stringify(sent.data.body ?? '') : '';
}

/** The authorizer that had an opinion. */
export const deciderOf = ({ answers }: AccessCheck): AuthorizerDecision | undefined =>
  answers.find(({ decision }) => decision !== 'NoOpinion');

/** The authorizers that were asked, in their order. */
export const consultedAuthorizers = ({ answers }: AccessCheck): AuthorizerDecision[] =>
  answers.filter(({ decision }) => decision !== 'NotAsked');

function decisionOf({ events }: TracedRequest) {
  const [authenticated] = ofKind(events, 'request.authenticated');
  const [event] = ofKind(events, 'request.authorized');
  if (!authenticated || !event) return undefined;
  const { user: name, groups } = authenticated.data;
  return { event, user: event.data.impersonated ?? { name, groups } };
}

function labelOf(request: TracedRequest): string | undefined {
  const decision = decisionOf(request);
  if (!decision || (decision.event.data.allowed && !isFromReader(request))) return undefined;
  const { verb, resource, name = '' } = request.received.data;
  return `${decision.event.data.allowed ? '✓' : '✕'} ${decision.user.name}: ${verb} ${resource} ${name}`.trim();
}

function readAccessCheck(run: Run, request: TracedRequest | undefined): AccessCheck | undefined {
  const decision = request && decisionOf(request);
  if (!decision) return undefined;
  const { event, user } = decision;
  const { method, path, verb, resource } = request.received.data;
  const info = requestInfo({ method: method as ApiRequest['method'], path });
  const answers = Object.entries(event.data.decisions).map(([authorizer, decision]) => ({
    authorizer,
    decision,
  }));
  const isUndecided = answers.every(({ decision }) => decision === 'NoOpinion');
  const role = /^RBAC: allowed by .* of \w+ "(.*?)"/.exec(event.data.reason)?.[1];
  const closest =
    isUndecided || role
      ? findClosestRole(run, event.id, { ...info, verb, user, fieldSelector: [] })
      : undefined;
  return {
    user: user.name,
    groups: user.groups,
    node: nodeOf(user),
    verb,
    resource,
    namespace: info.namespace,
    object: JSON.parse(podJsonOf(run, request) || '{}').metadata?.name ?? resource,
    answers,
    isAllowed: event.data.allowed,
    hasSucceeded: ofKind(request.events, 'response.sent').every(({ data }) => data.status < 400),
    role,
    closest: isUndecided ? closest : undefined,
    bound: closest?.flaw === 'other rules' && (isUndecided || closest.role === role) ? closest : undefined,
  };
}
