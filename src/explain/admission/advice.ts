/**
 * Explains the usual mistakes in a webhook or a policy: what went wrong, and what to write instead. The
 * messages mark code with backticks.
 */
import type { EventData, TraceEvent } from '#engine';
import { type Admission, readAdmissions } from '../questions/admission.ts';
import { isRefusal } from '../questions/rule-verdicts.ts';
import { ofKind, type Run } from '../questions/run.ts';

export const adviceFor = (admission: Admission): string[] =>
  [patchAdvice, reasonAdvice, duplicateAdvice, missingFieldAdvice, kubeSystemAdvice].flatMap(
    (advise) => advise(admission) ?? [],
  );

/** Returns the first piece of advice that applies to a run, for display on the program's card. */
export const adviceForRun = (run: Run): string | undefined =>
  clusterUseWarning(run.events) ??
  readAdmissions(run)
    .flatMap((each) => [each, ...each.dependents])
    .flatMap(adviceFor)[0];

export function clusterUseWarning(events: readonly TraceEvent[]): string | undefined {
  const call = ofKind(events, 'hook.queried')[0]?.data.call;
  return (
    call &&
    `Your webhook calls \`${call}\`. That only works in the book, because \`cluster\` is the simulated cluster. On a real one, it wouldn’t see your objects, so \`one-pod webhook\` refuses that call.`
  );
}

function patchAdvice({ events, kind }: Admission): string | undefined {
  const { unapplied } = ofKind(events, 'admission.failed').find(({ data }) => data.unapplied)?.data ?? {};
  if (!unapplied) return undefined;
  if (unapplied.needsQuotes)
    return `A value in \`${unapplied.operation.path}\` has to be a string. Put it in quotes.`;
  return describePatchFailure(unapplied, kind);
}

/**
 * Matches a JSON Patch path with an unescaped slash in a map key, such as
 * `/metadata/labels/example.com/team`. These maps only hold strings, so the slash can't lead to a nested
 * field.
 */
const KEY_WITH_SLASH = /^(.*?\/(?:labels|annotations|nodeSelector|matchLabels|limits|requests))\/(.+\/.+)$/;

function describePatchFailure(
  { operation, object }: NonNullable<EventData['admission.failed']['unapplied']>,
  kind: string,
): string | undefined {
  const { op, path } = operation;
  if (!['add', 'replace', 'remove'].includes(op)) return undefined;
  if (!String(path).startsWith('/'))
    return 'A patch’s path has a slash before each field, as in `/metadata/labels/team`.';
  const [, map, key] = KEY_WITH_SLASH.exec(path) ?? [];
  const escapedPath = key ? `${map}/${key.replaceAll('/', '~1')}` : path;
  const steps = escapedPath.split('/').slice(1);
  let inner = object;
  const missing = steps.findIndex((step) => {
    inner = Object(inner)[step.replaceAll('~1', '/').replaceAll('~0', '~')];
    return inner === undefined;
  });
  const lacks = `This ${kind} has no \`/${steps.slice(0, missing + 1).join('/')}\``;
  const empty = /^(?:-|\d+)$/.test(steps[missing + 1] ?? '') ? '[]' : '{}';
  const sentences = [
    key &&
      `A slash in a path separates fields, so the one in the key \`${key}\` has to be written as \`~1\`: \`${escapedPath}\`.`,
    missing >= 0 && op !== 'add' && `${lacks}, so there’s nothing to ${op}. Check for it first.`,
    missing >= 0 &&
      missing < steps.length - 1 &&
      op === 'add' &&
      `${lacks}, and \`add\` doesn’t create a missing parent. If it’s missing, add it first with the value \`${empty}\`, or let \`patched\` write the patch.`,
  ];
  return sentences.filter(Boolean).join(' ') || undefined;
}

function reasonAdvice({ verdicts }: Admission): string | undefined {
  if (verdicts[0]?.result !== 'denied' || verdicts[0].reason !== '') return undefined;
  return "Your webhook gave no reason. Kubernetes reads it from `status.message`, so return `{ allowed: false, status: { message: '…' } }`. To let a Pod in, return `allowed: true`.";
}

function duplicateAdvice({ events, object, isAccepted }: Admission): string | undefined {
  if (isAccepted) return undefined;
  const { spec } = Object(object);
  const { initContainers, containers } = spec?.template?.spec ?? spec ?? {};
  const name = [initContainers ?? [], containers ?? []]
    .flat()
    .map((container) => container?.name)
    .find((each, at, all) => all.indexOf(each) < at);
  const adding = ofKind(events, 'admission.mutated').filter(
    ({ data }) => data.hook && JSON.stringify(data.patch).includes(`"name":"${name}"`),
  );
  if (!name || adding.length === 0) return undefined;
  const cause =
    adding[0]?.data.hook === adding[1]?.data.hook
      ? `With \`reinvocationPolicy: 'IfNeeded'\`, your rule ran twice, and added the container \`${name}\` both times.`
      : `This Pod already had a container called \`${name}\`, and your rule added another.`;
  return `${cause} Check whether it’s there before you add it.`;
}

function missingFieldAdvice({ verdicts }: Admission): string | undefined {
  const key = verdicts.find(({ missingKey = '' }) => /^\w+$/.test(missingKey))?.missingKey;
  return (
    key &&
    `In CEL, reading a missing field is an error. Check the spelling of \`${key}\`, or ask for it first with \`has(…)\`.`
  );
}

function kubeSystemAdvice({ namespace, kind, verdicts, events }: Admission): string | undefined {
  if (namespace !== 'kube-system') return undefined;
  const hooks = ofKind(events, 'hook.called').map(({ data }) => data.hook);
  const policies = ofKind(events, 'policy.evaluated').map(({ data }) => data.policy);
  const by = verdicts.find(isRefusal)?.by ?? '';
  const lockout = `rejects a ${kind} in \`kube-system\`. That can lock out the cluster’s own parts, such as DNS and the network plugin, and then other Pods stop working too. Leave that namespace out with a \`namespaceSelector\`.`;
  if (hooks.includes(by)) return `Your webhook ${lockout} \`one-pod webhook\` always does.`;
  return policies.includes(by) ? `The policy ${lockout}` : undefined;
}
