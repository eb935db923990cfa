import type { AuditEvent, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** Who used a Secret, without what's in it; what people sent for Pods; nothing from components, and no reads of Pods. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const log = events.flatMap((event) =>
    event.kind === 'request.audited' && event.data.event ? [event.data.event] : [],
  );
  const of = (verb: string, resource: string): AuditEvent[] =>
    log.filter((event) => event.verb === verb && resourceOf(event) === resource);
  const made = of('create', 'secrets');
  const read = of('get', 'secrets');
  const leak = [...made, ...read].some(
    ({ requestObject, responseObject }) => requestObject || responseObject,
  );
  const body = of('create', 'pods').some(({ requestObject }) => requestObject !== undefined);
  const machine = log.map(nameOf).find((name) => name.startsWith('system:'));
  const listed = of('list', 'pods').length > 0;
  return [
    {
      passed: made.length > 0 && read.length > 0,
      words:
        made.length > 0 && read.length > 0
          ? "The log says who created the Secret and who tried to read it, even though jane wasn't allowed to."
          : "The log doesn't say who created the Secret and who tried to read it.",
    },
    {
      passed: !leak,
      words: leak
        ? "The password is in the log. The first matching rule decides what's logged. Which rule matches requests for Secrets?"
        : "The password isn't in the log.",
      outcome: 'the log says who used the Secret, **without the password**.',
    },
    {
      passed: body,
      words: body
        ? 'The log includes the Pod that was sent.'
        : "The log doesn't include the Pod that was sent. Which level logs a request's body?",
    },
    {
      passed: machine === undefined,
      words: machine
        ? `The log has requests from ${machine}. Leave them out.`
        : 'Kubelets and the scheduler are left out.',
    },
    {
      passed: !listed,
      words: listed
        ? 'The log has a request that only lists Pods. Limit the rule to verbs that write.'
        : 'Requests that only read Pods are left out.',
    },
  ];
}

const resourceOf = ({ objectRef }: AuditEvent): string | undefined =>
  (objectRef as { resource?: string; subresource?: string } | undefined)?.resource;

const nameOf = ({ user }: AuditEvent): string => (user as { username: string }).username;
