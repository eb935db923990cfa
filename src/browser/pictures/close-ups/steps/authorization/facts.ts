/** What the trace says about authorization: who asked for what, and what each authorizer answered. */
import type { ApiRequest, TraceEvent } from '#engine';
import { requestInfo } from '../../../../../engine/apiserver/request/request-info.ts';
import { nodeOf } from '../../../../../engine/plugin-api/authorization/user-info.ts';
import { isOwn, type Request, requestsOf } from '../../../../../programs/questions/requests.ts';
import { ofKind, type Run } from '../../../../../programs/questions/run.ts';
import { byLabel } from '../gate/requests.ts';
import { type ClosestRole, closestRole } from './closest-role.ts';

export interface Answer {
  readonly authorizer: string;
  readonly decision: TraceEvent<'request.authorized'>['data']['decisions'][string];
}

export interface Question {
  readonly user: string;
  /** If the user is a kubelet, its node. */
  readonly node: string | undefined;
  readonly verb: string;
  /** Such as `pods/log`, or a path such as `/version`. */
  readonly resource: string;
  readonly answers: readonly Answer[];
  readonly isAllowed: boolean;
  /** The role that allowed it. */
  readonly role: string | undefined;
  /** Only for a request that no authorizer had an opinion on. */
  readonly closest: ClosestRole | undefined;
}

export interface Facts {
  readonly asked: Question;
  /** Before a request for a Secret: the reader's last try to create a Pod. */
  readonly create: Question | undefined;
  /** Between those two: a kubelet's own request for the same Secret. */
  readonly kubelet: Question | undefined;
}

/** If the last request comes with its own Pod, the picture already shows the other requests that matter. */
export function subjects(run: Run): string[] {
  const all = [...byLabel(run, labelOf).keys()];
  const last = all.slice(-1);
  return last.some((subject) => read(run, subject)?.create) ? last : all;
}

export function read(run: Run, subject: string): Facts | undefined {
  const request = byLabel(run, labelOf).get(subject);
  const asked = questionOf(run, request);
  if (!request || !asked) return undefined;
  const { id, data } = request.received;
  const earlier =
    asked.resource === 'secrets' ? requestsOf(run).filter(({ received }) => received.id < id) : [];
  const create = earlier.findLast(
    (each) => isOwn(each) && each.received.data.verb === 'create' && each.received.data.resource === 'pods',
  );
  const kubelet = earlier
    .slice(create ? earlier.indexOf(create) : earlier.length)
    .findLast(
      ({ client, received }) =>
        client.startsWith('kubelet/') &&
        received.data.resource === 'secrets' &&
        received.data.name === data.name,
    );
  return { asked, create: questionOf(run, create), kubelet: questionOf(run, kubelet) };
}

/** The authorizer that had an opinion. */
export const deciderOf = ({ answers }: Question): Answer | undefined =>
  answers.find(({ decision }) => decision !== 'NoOpinion');

function decisionOf({ events }: Request) {
  const [authenticated] = ofKind(events, 'request.authenticated');
  const [event] = ofKind(events, 'request.authorized');
  if (!authenticated || !event) return undefined;
  const { user: name, groups } = authenticated.data;
  return { event, user: event.data.impersonated ?? { name, groups } };
}

function labelOf(request: Request): string | undefined {
  const decision = decisionOf(request);
  if (!decision) return undefined;
  const { verb, resource, name = '' } = request.received.data;
  return `${decision.event.data.allowed ? '✓' : '✕'} ${decision.user.name}: ${verb} ${resource} ${name}`.trim();
}

function questionOf(run: Run, request: Request | undefined): Question | undefined {
  const decision = request && decisionOf(request);
  if (!decision) return undefined;
  const { event, user } = decision;
  const { method, path, verb, resource } = request.received.data;
  const { namespace } = requestInfo({ method: method as ApiRequest['method'], path });
  const answers = Object.entries(event.data.decisions).map(([authorizer, decision]) => ({
    authorizer,
    decision,
  }));
  const isUndecided = answers.every(({ decision }) => decision === 'NoOpinion');
  return {
    user: user.name,
    node: nodeOf(user),
    verb,
    resource,
    answers,
    isAllowed: event.data.allowed,
    role: /^RBAC: allowed by .* of \w+ "(.*?)"/.exec(event.data.reason)?.[1],
    closest: isUndecided ? closestRole(run, event.id, user, namespace) : undefined,
  };
}
