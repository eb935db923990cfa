import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const accounts = '/registry/serviceaccounts/default/default';

/** The token works while web exists and not afterward, because it's bound to web. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const asked = events.findLast(
    (event) =>
      event.kind === 'request.sent' &&
      !event.actor.startsWith('kubelet') &&
      event.data.path.endsWith('/serviceaccounts/default/token'),
  );
  const { boundObjectRef: bound } =
    (
      (asked?.kind === 'request.sent' ? asked.data.body : undefined) as
        | { spec?: { boundObjectRef?: { kind: string; name: string } | null } }
        | undefined
    )?.spec ?? {};
  const uses = events.flatMap((event) => {
    if (event.kind !== 'response.received' || event.actor !== 'program') return [];
    const sent = events.find(
      (each) => each.kind === 'request.sent' && each.data.request === event.data.request,
    );
    const isUse = sent?.kind === 'request.sent' && sent.data.path.endsWith('/selfsubjectreviews');
    return isUse ? [{ status: event.data.status, at: event.id }] : [];
  });
  const deleted = (key: string): number | undefined =>
    events.find((event) => event.kind === 'etcd.deleted' && event.data.key === key)?.id;
  const gone = deleted('/registry/pods/default/web') ?? Number.POSITIVE_INFINITY;
  const before = uses.find(({ at }) => at < gone)?.status;
  const after = uses.findLast(({ at }) => at > gone)?.status;
  const account = deleted(accounts) === undefined;
  return [
    {
      passed: before === 201,
      words:
        before === 201
          ? 'The token works while web exists.'
          : before === undefined
            ? "The program didn't use the token while web existed. Keep both calls to use()."
            : before === 401
              ? account
                ? 'The API server rejected the token while web existed. The token is meant for a different audience, so leave out --audience.'
                : 'The API server rejected the token while web existed, because the ServiceAccount is gone.'
              : "kubectl didn't get a token, so the request was anonymous. A token has to be valid for at least 10 minutes.",
    },
    {
      passed: after === 401,
      words:
        after === 401
          ? 'It stops working once web is gone.'
          : after === undefined
            ? "The program didn't use the token after web was deleted. Keep both calls to use()."
            : before !== 201
              ? "The token didn't work in the first place, so fix that first."
              : bound
                ? `web is gone, but the token still works. It's bound to the ${bound.kind} ${bound.name}, which still exists.`
                : expiry(asked)
                  ? "web is gone, but the token still works until it expires. Setting --duration doesn't tie it to the Pod."
                  : "web is gone, but the token still works, because it isn't bound to the Pod. Look at the flags that start with --bound-object.",
      outcome: 'the token **stops working** when web is deleted.',
    },
  ];
}

function expiry(asked: TraceEvent | undefined): unknown {
  const body = asked?.kind === 'request.sent' ? asked.data.body : undefined;
  return (body as { spec?: { expirationSeconds?: number } } | undefined)?.spec?.expirationSeconds;
}
