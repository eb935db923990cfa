/** Generates an editable program that reproduces a story's run, including the reader's interventions. */

import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import type { ClusterOptions } from '#engine';
import { fitCluster } from '../../manifest/fit.ts';
import { toYaml } from '../../object-text.ts';
import { PLUGIN_WEIGHT, type Story } from '../story.ts';
import {
  FILE,
  type InterventionRunner,
  type KubectlInvocation,
  toSourceLiteral,
} from './intervention-runner.ts';

export interface ProgramSetup {
  /** The cluster options that are plain data. */
  readonly options: ClusterOptions;
  /** The objects to create before the command runs. */
  readonly objects: readonly KubeObject[];
  /** Whether the program imports webhook.ts. The page supplies that file, and plugin.ts for `hasPlugin`. */
  readonly hasWebhook: boolean;
  readonly hasPlugin: boolean;
  /** Whether plugin.ts exports a weight. */
  readonly hasWeight: boolean;
}

export function generateProgram(
  { lines, isApiDown }: InterventionRunner,
  { options, objects, hasWebhook, hasPlugin, hasWeight }: ProgramSetup,
  { command, file }: KubectlInvocation,
  { pods: [pod], aftermath, endsAt }: Story,
): string {
  const files = Object.entries({
    ...(objects.length > 0 && { 'assumed.yaml': objects.map(toYaml).join('\n---\n') }),
    ...(command.includes(FILE) && { [FILE]: file }),
  });
  // Omit options that make no difference, to keep the program easy to read.
  const { nodes, standIns, ...rest } = options;
  const hasOwnNodes = toSourceLiteral(nodes) !== toSourceLiteral(fitCluster([], {}).options.nodes);
  const hasStandIns = command.includes(FILE) || pod?.containers.some(({ isStandIn }) => isStandIn);
  const needed = { ...(hasOwnNodes && { nodes }), ...(hasStandIns && { standIns }), ...rest };
  const namespace = pod && pod.namespace !== 'default' ? ` -n ${pod.namespace}` : '';
  const weight = hasWeight ? 'weight' : `weight: ${PLUGIN_WEIGHT}`;
  return [
    "import { Cluster, display } from '#engine';",
    ...(hasPlugin ? [`import { plugin${hasWeight ? ', weight' : ''} } from './plugin.ts';`] : []),
    ...(hasWebhook ? ["import { webhook } from './webhook.ts';"] : []),
    '',
    ...(files.length > 0
      ? ['const files = {', ...files.map(([name, text]) => `  '${name}': ${toSourceLiteral(text)},`), '};']
      : []),
    'const cluster = new Cluster({',
    ...Object.entries(needed).map(([name, value]) => `  ${name}: ${toSourceLiteral(value)},`),
    ...(hasWebhook ? ['  admission: { mutating: [webhook] },'] : []),
    ...(hasPlugin ? [`  scheduler: { plugins: [{ plugin, ${weight} }] },`] : []),
    '});',
    ...(objects.length > 0
      ? ["await cluster.kubectl('apply -f assumed.yaml', { files });", "await cluster.sleep('1s');"]
      : []),
    '',
    ...lines,
    ...(aftermath || isApiDown ? [] : [`await cluster.sleep('${Math.ceil(endsAt / 1e6) + 5}s');`]),
    ...(isApiDown ? [] : [`display(await cluster.kubectl('get pods -o wide${namespace}'));`]),
  ].join('\n');
}
