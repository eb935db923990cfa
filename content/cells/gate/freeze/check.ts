import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** Jane is refused with a reason, and only in the frozen namespace. Bob still has no rights. The robot's Pod gets a node. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const said = (part: string) => {
    const event = events.findLast(
      (each) => each.kind === 'command.finished' && each.data.line.replace(/\s+/g, ' ') === `kubectl ${part}`,
    );
    return event?.kind === 'command.finished' ? event.data : undefined;
  };
  const jane = said('run cart --image nginx --as jane');
  const denied = jane !== undefined && jane.exitCode !== 0;
  const hasReason = /in the namespace "default": \S/.test(jane?.stderr ?? '');
  const reads = said('get pods --as jane')?.exitCode === 0;
  const elsewhere = said('run cart --image nginx --as jane --namespace kube-system')?.exitCode === 0;
  const bob = said('run pears --image nginx --as bob --namespace kube-system');
  const robot = said('run fix --image nginx --as robot')?.exitCode === 0;
  const bound = events.some((event) => event.kind === 'pod.bound' && event.data.pod === 'default/fix');
  return [
    {
      passed: denied && hasReason,
      words: !denied
        ? 'Jane created a Pod in default. NoOpinion leaves the decision to her role, which allows everything. Return Deny instead.'
        : hasReason
          ? 'Jane can’t create a Pod in default, and the error says why.'
          : 'Jane can’t create a Pod, but the error doesn’t say why. Return a reason along with Deny.',
      outcome: 'your authorizer **stops Jane** from creating a Pod in default, and lets robot through.',
    },
    {
      passed: reads,
      words: reads
        ? 'She can still list Pods.'
        : 'Jane can’t even list the Pods in default. Deny only the verbs that change something.',
    },
    {
      passed: elsewhere,
      words: elsewhere
        ? 'She can still create Pods in other namespaces.'
        : 'Jane can’t create a Pod in kube-system either, but only default is frozen. Check the namespace.',
    },
    {
      passed: bob !== undefined && bob.exitCode !== 0,
      words:
        bob === undefined
          ? 'The program no longer runs Bob’s command. Put it back, because the check needs it.'
          : bob.exitCode !== 0
            ? 'Bob doesn’t have a role, so he still can’t create Pods.'
            : 'Bob doesn’t have a role, but he created a Pod. Your authorizer returned Allow, so the API server never checked his roles.',
    },
    {
      passed: robot && bound,
      words: !robot
        ? 'The robot can’t create a Pod, but it should still be able to during the freeze.'
        : bound
          ? 'The robot created a Pod, and the Pod has a node.'
          : 'The robot’s Pod is still Pending. To assign a node, the scheduler sends a request to pods/binding, and your authorizer denied it.',
    },
  ];
}
