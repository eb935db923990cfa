/** The verdict if there's no Pod: kubectl gave up, the API server said no, or a controller had no reason to act. */
import { code, series } from '../../why/words.ts';
import type { Outcome } from '../outcome.ts';
import { answerTo } from '../read/passage.ts';
import type { SentDocument } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';
import { templateOf } from '../workloads.ts';

type Explanation = Pick<StoryVerdict, 'blame' | 'reason' | 'fix'>;

export async function beforeThePod(
  outcome: Outcome,
  webhook: string | undefined,
): Promise<StoryVerdict | undefined> {
  const { run, followed, family, podSent } = outcome;
  const refused = podSent ?? (followed.outcome === 'rejected' ? followed.sent : undefined);
  const answer = refused && answerTo(run, refused);
  if (answer) {
    const { message: whole = '', reason = 'Rejected' } = answer.data;
    const message = whole.replace(/ \(e\.g\. .*?regex used for validation is '.*?'\)/g, ' …');
    const obstacle = podSent ? 'no pod' : 'rejection';
    return { obstacle, label: reason, message, ...ofRejection(message, webhook), at: run.since(answer.at) };
  }
  const at = run.timeOf(run.ofKind('command.finished')[0]) ?? 0;
  const { message = '' } = followed;
  if (followed.outcome === 'unknown')
    return {
      obstacle: 'input',
      label: 'Unknown kind',
      message,
      ...(await ofUnknownKind(outcome, followed)),
      at,
    };
  if (followed.outcome === 'rejected') {
    const reason = "kubectl found a mistake in the document, and didn't send it.";
    const fix = 'Every document needs an `apiVersion`, a `kind` and a `metadata.name`.';
    return { obstacle: 'input', label: 'Not sent', blame: 'mistake', message, reason, fix, at };
  }
  return family.owners.length > 0
    ? { obstacle: 'no pod', label: 'No Pod', ...idleOwner(outcome), at }
    : undefined;
}

const mistake = (reason: string, fix: string): Explanation => ({ blame: 'mistake', reason, fix });

function ofRejection(message: string, webhook: string | undefined): Explanation {
  if (webhook && message.includes(`"${webhook}"`))
    return /denied the request/.test(message)
      ? mistake(
          'Your webhook said no, so the Pod was never stored.',
          'Let it return `allowed: true`, or switch it off.',
        )
      : mistake(
          'Your webhook failed, and by default that rejects the Pod.',
          'Fix its program, or switch it off.',
        );
  const [, lacking, name] =
    /(serviceaccount|RuntimeClass) "(.+?)" not found/.exec(message) ??
    /no (PriorityClass) with name (\S+)/.exec(message) ??
    [];
  if (lacking)
    return {
      blame: 'missing',
      reason: `The Pod needs the ${lacking.replace('serviceaccount', 'ServiceAccount')} ${code(name)}, and admission checks that it exists.`,
      fix: 'Your own cluster may have it. Add it to the manifest, before the workload.',
    };
  if (/failed calling webhook/.test(message))
    return {
      blame: 'not simulated',
      reason: "The manifest registers a webhook, and the program behind it doesn't really run here.",
      fix: 'Leave out the webhook configuration to see the rest.',
    };
  if (/unknown field ".*\$patch"|spec\.selector: Required.*containers: Required/.test(message))
    return mistake(
      "This looks like a patch for Kustomize, which isn't a whole object.",
      'Paste the output of `kubectl kustomize` instead.',
    );
  const [, field] = /unknown field "(.+?)"/.exec(message) ?? [];
  if (field) return mistake(`There's no field ${code(field)}.`, 'Check its spelling and its indentation.');
  if (/cannot unmarshal|cannot be handled as/.test(message))
    return mistake(
      "A value has the wrong type or format, so the API server can't read the document.",
      'Correct the field that the message names. Numbers and `true` need quotes where text is expected.',
    );
  if (/violates PodSecurity/.test(message))
    return mistake(
      "The namespace enforces a Pod Security level that the Pod doesn't meet.",
      'Set the fields that the message lists.',
    );
  if (/quota/.test(message))
    return mistake(
      "The namespace's ResourceQuota doesn't allow this.",
      'Set requests and limits that fit the quota, or raise it.',
    );
  if (/already exists$/.test(message)) return mistake('That name is taken.', 'Choose another one.');
  if (/is forbidden: User/.test(message))
    return mistake("That user isn't allowed to do this.", 'Run the command without `--as`.');
  if (/ is invalid/.test(message))
    return mistake(
      'Validation found a mistake, so nothing was stored.',
      'Correct the field that the message names.',
    );
  return mistake(
    'The API server rejected the request, so nothing was stored.',
    'Change what the message names, and run it again.',
  );
}

export async function ofUnknownKind(
  { cluster, attempts }: Outcome,
  { kind, apiVersion }: SentDocument,
): Promise<Explanation> {
  const definesIt = (object: object): boolean =>
    (object as { spec?: { names?: { kind?: string } } }).spec?.names?.kind === kind;
  if (attempts.some(({ stored }) => stored && definesIt(stored.last)))
    return mistake(
      `The definition of ${code(kind)} is in the same file, but kubectl had looked up the kinds before it was ready.`,
      'On a real cluster, apply the definition first, or apply the file twice.',
    );
  const rows = (await cluster.kubectl('api-resources --no-headers')).stdout
    .split('\n')
    .map((row) => row.trim().split(/ +/));
  const [served, , spelled] =
    rows.find((row) => row.at(-1)?.toLowerCase() === kind.toLowerCase())?.slice(-3) ?? [];
  const isBuiltInGroup = !apiVersion.includes('.') || apiVersion.split('/')[0] === served?.split('/')[0];
  if (served && isBuiltInGroup)
    return mistake(
      `Kubernetes 1.36 has no ${code(kind)} in ${code(apiVersion)}.`,
      `Write ${code(`apiVersion: ${served}`)} and ${code(`kind: ${spelled}`)}. Some fields may have changed, too.`,
    );
  if (isBuiltInGroup)
    return mistake(
      `Kubernetes 1.36 has no ${code(kind)} in ${code(apiVersion)}.`,
      'Check the spelling. If it’s right, the kind has been removed.',
    );
  return {
    blame: 'missing',
    reason: `${code(kind)} isn't built in, and this cluster has no CustomResourceDefinition for it.`,
    fix: "Your own cluster may have one. It would also need the program that acts on this kind, which can't run here.",
  };
}

function idleOwner({ run, family: { owners } }: Outcome): Explanation & Pick<StoryVerdict, 'message'> {
  const owner = owners.at(-1)?.last;
  const { kind, spec = {} } = owner ?? {};
  const message = 'No resources found';
  const asked = (line: string, fix: string) => ({
    message,
    ...mistake(
      `The ${owners[0]?.last.kind} says ${code(line)}, so there's no Pod to write. That may be what you want.`,
      fix,
    ),
  });
  if (spec.suspend) return asked('suspend: true', 'Remove that line to see a Pod.');
  if (spec.paused) return asked('paused: true', 'Remove that line to see a Pod.');
  if (spec.replicas === 0) return asked('replicas: 0', 'Ask for at least one to see a Pod.');
  if (spec.parallelism === 0) return asked('parallelism: 0', 'Ask for at least one to see a Pod.');
  const warning = run
    .all<{ type?: string; message?: string; involvedObject?: { uid?: string } }>('Event')
    .find(({ last }) => last.type === 'Warning' && last.involvedObject?.uid === owner?.metadata.uid)
    ?.last.message;
  if (warning) return { message: warning, ...ofRejection(warning, undefined) };
  if (kind !== 'DaemonSet')
    return {
      message,
      blame: 'not simulated',
      reason: `No controller here has acted on the ${kind}.`,
      fix: 'Try it on a real cluster.',
    };
  const labels = Object.entries((owner && templateOf(owner)?.spec?.nodeSelector) ?? {}).map((label) =>
    code(label.join('=')),
  );
  return {
    message,
    blame: 'missing',
    reason: `A DaemonSet only makes Pods for the nodes that match it, and none of ours ${labels.length > 0 ? `has ${series(labels)}` : 'does'}.`,
    fix: 'Your own nodes may match. To see a Pod here, remove the `nodeSelector` or the node affinity.',
  };
}
