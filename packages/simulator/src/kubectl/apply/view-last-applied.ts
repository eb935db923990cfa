/** `kubectl apply view-last-applied`. Source: k8s.io/kubectl/pkg/cmd/apply/apply_view_last_applied.go. */
import { toYaml } from '../../api/encoding/yaml.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { aggregate, usageError } from '../errors/errors.ts';
import { fetchInfos, fileFlags } from '../resource/builder.ts';
import type { Session } from '../session.ts';
import { lastApplied } from './last-applied.ts';

export const viewLastAppliedFlags: FlagSpecs = {
  ...fileFlags,
  all: { kind: 'bool' },
  output: { kind: 'string', short: 'o', initial: 'yaml' },
  selector: { kind: 'string', short: 'l' },
};

export async function viewLastApplied(session: Session): Promise<void> {
  const { flags, command } = session;
  const output = flags.get('output');
  const { infos, errors } = await fetchInfos(session, flags.args);
  if (errors.length > 0) throw aggregate(errors);
  // kubectl silently skips an object that has no last-applied annotation.
  const applied = infos.flatMap(({ object }) => lastApplied(object) ?? []);
  if (output !== 'yaml' && output !== 'json')
    throw usageError(
      command,
      `Unexpected -o output mode: ${output}, the flag 'output' must be one of yaml|json`,
    );
  for (const object of applied)
    session.stdout += output === 'yaml' ? toYaml(object) : `${JSON.stringify(object, null, '  ')}\n`;
}
