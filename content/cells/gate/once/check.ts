import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The API server gets three requests and creates one Pod. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const pods = '/api/v1/namespaces/default/pods';
  const attempts = events.filter(
    (event) =>
      event.kind === 'request.received' &&
      ['POST', 'PUT', 'PATCH'].includes(event.data.method) &&
      (event.data.path === pods || /^[^/]+$/.test(event.data.path.slice(pods.length + 1))),
  ).length;
  const made = events.flatMap((event) =>
    event.kind === 'etcd.put' &&
    event.data.version === 1 &&
    event.data.key.startsWith('/registry/pods/default/')
      ? [event.data.key.slice('/registry/pods/default/'.length)]
      : [],
  );
  const names = [...new Set(made)];
  if (attempts === 0) return [{ passed: false, words: 'kubectl didn’t send the Pod. Its error says why.' }];
  return [
    {
      passed: attempts >= 3,
      words:
        attempts >= 3
          ? `The API server got ${attempts} requests.`
          : `The API server got only ${attempts} of the 3 requests. When an answer gets lost, you can’t tell whether your request arrived, so send it again.`,
    },
    {
      passed: made.length === 1,
      words:
        made.length === 1
          ? `It created one Pod, ${made[0]}.`
          : made.length === 0
            ? whyNone(events)
            : names.length === 1
              ? `${names[0]} was created ${made.length} times, because you deleted it in between. You don’t have to delete it: a 409 tells you that it already exists.`
              : `Your requests created ${made.length} Pods: ${names.join(', ')}. Use the same name in each request.`,
      outcome: `${attempts} requests create **one Pod**.`,
    },
  ];
}

function whyNone(events: readonly TraceEvent[]): string {
  const validated = events.findLast((event) => event.kind === 'object.validated');
  const cause = validated?.kind === 'object.validated' ? validated.data.causes[0] : undefined;
  if (cause?.field !== 'metadata.name') return 'No Pod was created. Look at the API server’s answer.';
  return cause.message?.startsWith('Required')
    ? 'No Pod was created, because it has no name.'
    : 'No Pod was created, because its name isn’t valid. A name has to end in a letter or a digit.';
}
