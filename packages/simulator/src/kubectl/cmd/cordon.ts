/** `kubectl cordon` and `uncordon`, which `drain` also uses. Source: k8s.io/kubectl/pkg/cmd/drain/drain.go. */

import type { Node } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { aggregate, CommandError, usageError } from '../errors/errors.ts';
import { createReporter, type ResultReporter } from '../printers/reporting.ts';
import { fetchInfos, type ResourceInfo } from '../resource/builder.ts';
import { patchObject } from '../resource/patch-objects.ts';
import { withTypePrefix } from '../resource/targets.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';

export const cordonFlags: FlagSpecs = {
  'dry-run': { kind: 'string', initial: 'none', bare: 'unchanged' },
  selector: { kind: 'string', short: 'l' },
};

export const cordon = async (session: Session): Promise<void> =>
  setUnschedulable(session, await fetchSelectedNodes(session), true, await createReporter(session));

export const uncordon = async (session: Session): Promise<void> =>
  setUnschedulable(session, await fetchSelectedNodes(session), false, await createReporter(session));

/** The nodes that the command names or selects. */
export async function fetchSelectedNodes(session: Session): Promise<readonly ResourceInfo[]> {
  const { flags, command } = session;
  if (flags.args.length === 0 && !flags.changed('selector'))
    throw usageError(command, `USAGE: ${command.replace('kubectl ', '')} NODE [flags]`);
  if (flags.args.length > 0 && flags.get('selector'))
    throw usageError(command, 'error: cannot specify both a node name and a --selector option');
  const words = flags.args.length > 0 ? withTypePrefix('nodes', flags.args) : ['nodes'];
  const { infos, errors } = await fetchInfos(session, words);
  if (errors.length > 0) throw aggregate(errors);
  const { type } = infos.find(({ type }) => type.kind !== 'Node') ?? {};
  if (type)
    throw new CommandError(
      `expected resource of type node, got "${type.group}/${type.version}, Resource=${type.plural}"`,
    );
  session.accept = accept.protobuf;
  return infos;
}

/** Marks nodes as unschedulable, or as schedulable again. */
export async function setUnschedulable(
  session: Session,
  nodes: readonly ResourceInfo[],
  unschedulable: boolean,
  reporting: ResultReporter,
) {
  const { dryRun, report } = reporting;
  const query = dryRun === 'server' ? { dryRun: 'All' } : {};
  const verb = unschedulable ? 'cordon' : 'uncordon';
  for (const info of nodes) {
    const { spec } = info.object as unknown as Node;
    if ((spec?.unschedulable ?? false) === unschedulable) {
      report(info.object, `already ${verb}ed`);
      continue;
    }
    try {
      if (dryRun !== 'client')
        await patchObject(session, info, { spec: { unschedulable: unschedulable || null } }, query);
      report(info.object, `${verb}ed`);
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      session.stderr += `error: unable to ${verb} node "${info.name}": ${error.message}\n`;
    }
  }
}
