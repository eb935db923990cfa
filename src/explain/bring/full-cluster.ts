/** The program that runs the chapters' admission.ts and scheduler.ts on the detailed engine. */
import type { NodeOptions } from '#engine';
import type { Program } from '../../runtime/protocol.ts';
import type { LogWrite } from './log-writes.ts';
import { wrapFile } from './wrap-file.ts';
import type { BringableFile } from './wrappers.ts';

export type BringableFiles = Readonly<Record<BringableFile, string>>;

export interface ClusterSetup {
  readonly nodes: readonly NodeOptions[];
  /** How long the cluster runs after the last command. */
  readonly seconds: number;
}

/**
 * The API server panics if it can't download one of its parts, which would look like a rejection. After an
 * error, the sandbox reports the failed download instead.
 */
const THROW_AFTER_PANIC = `if (cluster.trace.ofKind('response.sent').some(({ data }) => data.message?.includes('apiserver to panic')))
  throw new Error('The API server has crashed.');`;

/** Builds the program, or says why a file can't be wrapped. An early chapter lacks one file, or both. */
export function buildFullClusterProgram(
  files: Partial<BringableFiles>,
  book: Partial<BringableFiles>,
  { nodes, seconds }: ClusterSetup,
  writes: readonly LogWrite[],
): { program: Program; leftOut: string[] } | { obstacle: string } {
  const [webhook, plugin] = (['admission.ts', 'scheduler.ts'] as const).map((file) =>
    files[file] === undefined ? undefined : wrapFile(file, files[file], book[file] ?? ''),
  );
  if (webhook && 'obstacle' in webhook) return webhook;
  if (plugin && 'obstacle' in plugin) return plugin;
  const commands = writes.map(({ line, stdin }) => {
    // A deletion waits forever if the Pod has a finalizer.
    const options = stdin ? { stdin } : /\bdelete /.test(line) && { interruptAfter: '1m' };
    return `await cluster.kubectl(${[line, options].flatMap((each) => (each ? JSON.stringify(each) : [])).join(', ')});`;
  });
  const lines = [
    "import { Cluster } from '#engine';",
    plugin && "import { plugin, weight } from './plugin.ts';",
    webhook && "import { buildValidator, webhook } from './webhook.ts';",
    'const cluster = new Cluster({',
    `  nodes: ${JSON.stringify(nodes)},`,
    webhook && '  admission: { mutating: [webhook], validating: [buildValidator()] },',
    plugin && '  scheduler: { plugins: [{ plugin, weight }] },',
    '});',
    commands.join("\nawait cluster.sleep('5s');\n"),
    `await cluster.sleep('${seconds}s');`,
    THROW_AFTER_PANIC,
  ];
  const modules = {
    ...(webhook && { 'webhook.ts': webhook.code }),
    ...(plugin && { 'plugin.ts': plugin.code }),
  };
  return {
    program: { entry: 'cluster.ts', files: { 'cluster.ts': lines.filter(Boolean).join('\n'), ...modules } },
    leftOut: [webhook, plugin].flatMap((wrapped) => wrapped?.leftOut ?? []),
  };
}
