/** Step 2: a wire runs from the command through the kubeconfig files, and ends at the cluster that kubectl calls. */

import type { CloseUp } from '../close-up.ts';
import { Choice } from '../kit/controls.tsx';
import { Drawing } from './kubeconfig/drawing.tsx';
import { type Facts, PROD, read, STAGING, subjects } from './kubeconfig/facts.ts';
import { settings } from './kubeconfig/settings.ts';
import { findStopEvents } from './kubeconfig/stop-events.ts';
import { stops } from './kubeconfig/stops.tsx';

export const closeUp: CloseUp<Facts> = {
  program: 'steps/kubeconfig.ts',
  settings,
  subject: '*run *',
  subjects,
  read,
  stops,
  findStopEvents,
  ground: 'kubectl',
  description:
    'The kubeconfig files lie side by side. A wire runs from the command to a context, to a cluster’s entry, and to that cluster.',
  table: ({ files }) => [
    ['File', 'Current context', 'Context', 'Cluster'],
    ...files.map(({ path, current, context, cluster }) => [
      path,
      current ? `${current.name}, ${current.use}` : 'none',
      context
        ? `${context.name}, with cluster ${context.cluster} and user ${context.user}, ${context.use}`
        : 'none',
      cluster ? `${cluster.name} at ${cluster.host}, ${cluster.use}` : 'none',
    ]),
  ],
  Controls: () => (
    <>
      <Choice
        setting="KUBECONFIG"
        label="KUBECONFIG"
        options={[
          ['~/.kube/config', 'one file'],
          ['~/.kube/config:prod.yaml', 'prod last'],
          ['prod.yaml:~/.kube/config', 'prod first'],
        ]}
      />
      <Choice
        setting="context"
        label="--context"
        options={[
          ['', 'none'],
          ['test', 'test'],
          ['prod', 'prod'],
        ]}
      />
    </>
  ),
  Drawing,
  isWarmUpDone: ({ namespace = 'default' }) => namespace !== 'default',
  goals: [
    {
      text: 'Make kubectl call production, without renaming anything.',
      isMet: ({ host, cluster, lacksCredentials }) =>
        host === PROD && cluster === 'kubernetes' && !lacksCredentials,
      finding: ({ files }) =>
        files.some(({ cluster }) => cluster?.use === 'ignored' && cluster.host !== PROD)
          ? 'The order of the files decides.'
          : 'No other entry overrides prod’s address now.',
      hint({ host, lacksCredentials }) {
        if (host !== PROD) return undefined;
        return lacksCredentials
          ? 'That’s prod, but which file has your credentials?'
          : 'That’s prod, but you renamed it.';
      },
    },
    {
      text: 'Use the test context, and make it reach production by accident.',
      isMet: ({ context, isMisled, files, host, lacksCredentials }) =>
        context === 'test' &&
        !lacksCredentials &&
        isMisled &&
        files.some(({ cluster }) => cluster?.host === host),
      finding: 'The mistake works both ways.',
      hint({ context, host, fileCount }) {
        if (context === 'test' && fileCount > 1)
          return 'If two clusters have the same name, which file wins?';
        return host === PROD ? 'That’s production, but with the prod context.' : undefined;
      },
    },
    {
      text: 'Make kubectl call the cluster in staging.yaml.',
      needsCode: true,
      isMet: ({ host, lacksCredentials }) => host === STAGING && !lacksCredentials,
      finding: 'You chose the cluster. kubectl’s errors only mean that staging isn’t simulated.',
      hint({ host, context, files, lacksCredentials, hasContextFlag }) {
        if (host === STAGING && lacksCredentials)
          return 'That’s staging, but which file has your credentials?';
        if (!files.some(({ path }) => path.endsWith('staging.yaml')))
          return hasContextFlag || files.length !== 1 || host === PROD
            ? 'kubectl hasn’t read staging.yaml. The picture shows the files that it found.'
            : undefined;
        return host === ''
          ? `No file has a context called ${context}.`
          : `kubectl has read staging.yaml, but it follows the context ${context}.`;
      },
    },
  ],
};
