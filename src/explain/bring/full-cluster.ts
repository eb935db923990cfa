/** The program that runs the chapters' admission.ts and scheduler.ts on the detailed engine. */
import type { NodeOptions } from '#engine';
import type { Program } from '../../runtime/protocol.ts';
import { type WrapResult, wrapFile } from './wrap-file.ts';
import { type BringableFile, TWO_WEBHOOKS, type Wrapper } from './wrappers.ts';

export type BringableFiles = Readonly<Record<BringableFile, string>>;

export interface ClusterSetup {
  readonly nodes: readonly NodeOptions[];
  /** The statements that use `cluster`. */
  readonly lines: readonly string[];
  /** The modules that those statements import, by their names. */
  readonly modules?: Readonly<Record<string, string>>;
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
  setup: ClusterSetup,
): { program: Program; leftOut: string[] } | { obstacle: string } {
  const wrap = (file: BringableFile, wrapper?: Wrapper): WrapResult | undefined =>
    files[file] === undefined ? undefined : wrapFile(file, files[file], book[file] ?? '', false, wrapper);
  const [webhook, plugin] = [wrap('admission.ts', TWO_WEBHOOKS), wrap('scheduler.ts')];
  if (webhook && 'obstacle' in webhook) return webhook;
  if (plugin && 'obstacle' in plugin) return plugin;
  const lines = [
    "import { Cluster } from '#engine';",
    plugin && "import { plugin, weight } from './plugin.ts';",
    webhook && "import { buildValidator, gates } from './webhook.ts';",
    'const cluster = new Cluster({',
    `  nodes: ${JSON.stringify(setup.nodes)},`,
    webhook && '  admission: { mutating: [gates[0]], validating: [gates[1], buildValidator()] },',
    plugin && '  scheduler: { plugins: [{ plugin, weight }] },',
    '});',
    ...setup.lines,
    THROW_AFTER_PANIC,
  ];
  const modules = {
    ...setup.modules,
    ...(webhook && { 'webhook.ts': webhook.code }),
    ...(plugin && { 'plugin.ts': plugin.code }),
  };
  return {
    program: { entry: 'cluster.ts', files: { 'cluster.ts': lines.filter(Boolean).join('\n'), ...modules } },
    leftOut: [webhook, plugin].flatMap((wrapped) => wrapped?.leftOut ?? []),
  };
}
