/**
 * The label of the button that invites the reader to intervene in each scene, such as "Stop the scheduler."
 */
import { SCHEDULER, targetsOf } from '../../../../explain/story/interventions/intervention.ts';
import type { SceneKind, Story, StoryScene } from '../../../../explain/story/story.ts';

export function describeInvitation({ pods: [pod], interventions }: Story, { kind }: StoryScene): string {
  const main = pod?.containers.find(({ role }) => role === 'main');
  const stopped = targetsOf(interventions, 'stop');
  const invitations: Partial<Record<SceneKind, string>> = {
    send: 'Stop the API server.',
    check: 'Send it as another user.',
    store: `Stop ${stopped.length > 0 ? 'another' : 'one'} etcd member.`,
    watch: stopped.includes(SCHEDULER) ? 'Start the scheduler again.' : 'Stop the scheduler.',
    schedule: pod?.node ? `Keep new Pods off ${pod.node}.` : 'Uncordon a node.',
    bind:
      targetsOf(interventions, 'assign').length > 0 ? 'Now stop the scheduler.' : 'Set `nodeName` yourself.',
    sandbox: 'Stop containerd.',
    image: 'Stop the registry.',
    process: `Kill the ${main?.name} process.`,
    report: `Disconnect ${pod?.node}.`,
  };
  return invitations[kind] ?? '';
}
