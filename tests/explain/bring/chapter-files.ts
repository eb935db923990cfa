/** Versions of admission.ts and scheduler.ts, written in the different ways that readers might write them. */

import { expect } from 'vitest';
import { wrapFile } from '../../../src/explain/bring/wrap-file.ts';
import type { BringableFile } from '../../../src/explain/bring/wrappers.ts';
import { readText } from '../../../src/generator/content/read-text.ts';
import { runText } from '../../content/run-cell.ts';

export const bookFile = (name: string): string => readText(`content/cells/cluster/${name}`).trimEnd();

export function wrap(file: BringableFile, code: string): string {
  const wrapped = wrapFile(file, code, bookFile(file));
  if ('obstacle' in wrapped) throw new Error(wrapped.obstacle);
  return wrapped.code;
}

export async function runCleanly(text: string): ReturnType<typeof runText> {
  const run = await runText(text);
  expect([run.error, ...(run.readerErrors ?? [])]).toEqual([undefined]);
  return run;
}

/** Adds code to the end of `mutate`, and above it. */
const admission = (lines: string, above = ''): string =>
  bookFile('admission.ts').replace('labels };', `$&\n${lines}`).replace('/** Changes', `${above}\n$&`);

export const scheduler = (score: string, above = '', filter = 'node.room > 0'): string =>
  bookFile('scheduler.ts')
    .replace('10 * node.room', score)
    .replace('node.room > 0', filter)
    .replace('/** Could', `${above}\n$&`);

const fromWindows = (code: string): string => `\uFEFF${code.replaceAll('\n', '\r\n')}`;

export const admissionFiles: Readonly<Record<string, string>> = {
  'a BOM and CRLF': fromWindows(admission("pod.metadata.labels.team = 'data';")),
  'a rejection in mutate': admission(`if (pod.spec.containers.some((each) => each.image.startsWith('miner')))
    throw new Status('BadRequest', 'no mining');`),
  'top-level state': admission('pod.metadata.labels.number = String(++count);', 'let count = 0;'),
  'a sidecar': admission(`pod.spec.containers.push({ name: 'cache', image: 'redis' });
    for (const each of pod.spec.containers) each.image = each.image.replace('miner', 'nginx');`),
  'defaults for fields that Kubernetes sends empty':
    admission(`pod.spec.securityContext ??= { runAsUser: 101 };
    for (const each of pod.spec.containers) each.resources ??= { limits: { memory: '128Mi' } };
    pod.metadata.labels.user = \`\${pod.spec.securityContext.runAsUser}\`;
    pod.metadata.labels.memory = pod.spec.containers[0].resources?.limits?.memory ?? 'none';`),
  hasLabels: admission(
    "if (hasLabels(pod, DATA)) pod.metadata.labels.disk = 'ssd';",
    "import { hasLabels, type Labels } from './objects.ts';\nconst DATA: Labels = { team: 'data' };",
  ),
  'a subclass of Status': admission(
    'if (pod.metadata.name.length > 5) throw tooLong;',
    "class No extends Status {}\nconst tooLong = new No('Forbidden', 'too long');",
  ),
  'a renamed import': admission('').replaceAll('Status', 'No').replace('{ No }', '{ Status as No }'),
  'the wrapper’s own names': admission(
    'pod.metadata.labels[webhook] = engine;',
    "type Labels = string;\nconst webhook: Labels = 'a', engine = 'b';",
  ),
  'a validate that changes its Pod': admission('').replace(
    'const { team }',
    "pod.metadata.labels.seen = 'yes';\n$&",
  ),
  'arrow functions and an export list': `import type { Pod } from "./objects.ts"
const stamp = (pod: Pod) => { pod.metadata.labels.image = pod.spec.containers[0].image.toUpperCase() }
const validate = (pod: Pod) => {}
export { stamp as mutate, validate }`,
};

export const schedulerFiles: Readonly<Record<string, string>> = {
  'a BOM and CRLF': fromWindows(
    scheduler("node.room + (pod.metadata.labels.team === 'data' && node.labels.disk === 'ssd' ? 5 : 0)"),
  ),
  'negative scores': scheduler('-node.room'),
  'tiny fractions': scheduler('1e-9 / node.room'),
  'scores that are far apart': scheduler("node.labels.disk === 'hdd' ? -1e30 : node.room"),
  'a tie': scheduler('node.labels.disk ? 0 : 0.5'),
  'a filter and a helper': `${scheduler('node.room', '', 'isOpen(node)')}
function isOpen({ name, taints, unschedulable }: Node): boolean {
  return name !== 'node-1' && taints.length === 0 && !unschedulable;
}`,
  'top-level state': scheduler(
    '(seen.add(pod.metadata.name).size % 2 ? 1 : -1) * node.room',
    'const seen = new Set<string>();',
  ),
  hasLabels: scheduler(
    'node.room',
    "import { hasLabels } from './objects.ts';",
    "!hasLabels(pod, { team: 'data' }) || 'disk' in node.labels",
  ),
  'the wrapper’s own names': scheduler(
    'weight * toNode(node) + plugin',
    'const weight = -0.5;\nconst plugin = 1;\nconst toNode = (node: Node) => node.room;',
  ),
  'a filter on the Pod’s fields': scheduler(
    'node.room + (pod.spec.tolerations?.some(({ key }) => key === node.name) ? 9 : 0)',
    '',
    "!pod.spec.containers[0].resources?.requests?.cpu && (pod.spec.nodeSelector?.disk ?? 'hdd') !== node.labels.disk",
  ),
  'no semicolons': scheduler(
    'BONUS[node.labels.disk] ?? 0',
    'const BONUS = { ssd: 2, hdd: 3 } as Record<string, number>',
  ).replaceAll(';', ''),
};
