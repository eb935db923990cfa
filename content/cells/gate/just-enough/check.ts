import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

const account = 'system:serviceaccount:default:report';

/** The last answer to each question: about the two rights that the report needs, and about three that it doesn't. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const answer = (question: string): string | undefined => {
    const line = `kubectl auth can-i ${question} --as ${account}`;
    const asked = events.findLast(
      (event) => event.kind === 'command.finished' && event.data.line.replace(/\s+/g, ' ') === line,
    );
    return asked?.kind === 'command.finished' ? asked.data.stdout.trim() : undefined;
  };
  const expects = (question: string, expected: 'yes' | 'no', so: string, otherwise: string): CheckResult => {
    const said = answer(question);
    const passed = said === expected;
    return {
      passed,
      words:
        said === undefined
          ? `The program no longer asks “can-i ${question}”. Put that line back, because the check needs it.`
          : passed
            ? so
            : otherwise,
    };
  };
  return [
    {
      ...expects(
        'list pods',
        'yes',
        'The script can list Pods.',
        'The script can’t list Pods in default. Check that your binding names the account default:report.',
      ),
      outcome:
        'the script can **list Pods and read their logs**, but it can’t delete them or list them in kube-system.',
    },
    expects(
      'get pods --subresource=log',
      'yes',
      'It can read their logs.',
      'The script can’t read logs. They’re a separate resource, pods/log.',
    ),
    expects(
      'delete pods',
      'no',
      'It can’t delete Pods.',
      'The script can also delete Pods. List only the verbs it needs.',
    ),
    expects(
      'list services',
      'no',
      'It can’t list Services.',
      'The script can also list Services. Limit its role to Pods and their logs.',
    ),
    expects(
      'list pods --namespace kube-system',
      'no',
      'It can’t do any of this in other namespaces.',
      'The script can also list Pods in kube-system. A ClusterRoleBinding applies to every namespace, so use a RoleBinding instead.',
    ),
  ];
}
