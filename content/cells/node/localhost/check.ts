import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

interface CreateContainer {
  readonly podSandboxId: string;
  readonly config: { readonly metadata: { readonly name: string } };
  readonly sandboxConfig: {
    readonly linux: {
      readonly securityContext: { readonly namespaceOptions: { readonly network?: string } };
    };
  };
}

/** Both programs run at the end, in a network namespace of their own. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const states = new Map<string, string>();
  const created = new Map<string, CreateContainer>();
  for (const event of events) {
    if (event.kind === 'container.state') states.set(event.data.container, event.data.state);
    if (event.kind === 'cri.called' && event.data.method === 'CreateContainer') {
      const request = event.data.request as CreateContainer;
      created.set(request.config.metadata.name, request);
    }
  }
  const [web, reader] = [created.get('web'), created.get('reader')];
  const absent = ['web', 'reader'].filter((name) => states.get(name) !== 'running');
  const shared = web !== undefined && web.podSandboxId === reader?.podSandboxId;
  const onNode = [web, reader].some(
    (container) => container?.sandboxConfig.linux.securityContext.namespaceOptions.network === 'NODE',
  );
  return [
    {
      passed: absent.length === 0,
      words:
        absent.length === 0
          ? 'web and reader are both running.'
          : absent[0] === 'web' && reader
            ? 'web hasn’t started. It’s waiting for the init container reader, which never exits.'
            : `Not running: ${absent.join(' and ')}. You need both.`,
    },
    {
      passed: shared && !onNode,
      words: onNode
        ? 'With hostNetwork, the containers use the node’s own network, and nginx takes up the node’s port 80. Find a way to share localhost without it.'
        : shared
          ? 'They’re in the same Pod, so they share localhost.'
          : web && reader
            ? 'They’re in different Pods, so each has its own localhost. Put both containers in the same Pod.'
            : 'Both containers have to be running before they can share localhost.',
      outcome: 'web and reader are in one Pod, so they **share localhost**.',
    },
  ];
}
