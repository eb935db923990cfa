/** `kubectl delete`. Source: k8s.io/kubectl/pkg/cmd/delete. */

import type { KubeObject } from '../../api/object.ts';
import { isNotFound, StatusError } from '../../api/status.ts';
import { type DryRun, dryRunNote, parseDryRun } from '../command-line/dry-run.ts';
import type { FlagSpecs, Flags } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { klog } from '../errors/klog.ts';
import { createWaitDeadline } from '../errors/wait-limit.ts';
import {
  fileFlags,
  hasFileFlags,
  missingResourceError,
  selectionFlags,
  visitFiles,
  visitTargets,
} from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { withSource } from '../resource/manifests.ts';
import { checkNamed } from '../resource/named-object.ts';
import { kindName, type ResourceTarget, resourcePath } from '../resource/resources.ts';
import { resolveTargets } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import { answersYes } from '../terminal/confirmation.ts';
import { deleteOptions } from './delete-options.ts';
import { deletionFlags } from './shared-flags.ts';
import { type Subject, waitUntilGone } from './wait.ts';

export const deleteFlags: FlagSpecs = {
  output: { kind: 'string', short: 'o' },
  ...fileFlags,
  ...selectionFlags,
  ...deletionFlags,
  'dry-run': { kind: 'string', initial: 'none', bare: 'unchanged' },
  'ignore-not-found': { kind: 'bool' },
  interactive: { kind: 'bool', short: 'i' },
  now: { kind: 'bool' },
  raw: { kind: 'string' },
  wait: { kind: 'bool', initial: 'true' },
};

const FORCE_WARNING =
  'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.\n';

type DeletionTarget = Subject & { readonly source?: string };

export async function deleteResources(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.get('raw')) {
    if (flags.on('force')) session.stderr += FORCE_WARNING;
    if (flags.on('interactive')) throw new CommandError('--interactive can not be used with --raw');
    return (await session.environment.sim.load(() => import('../rest/raw.ts'))).sendRaw(session, 'DELETE');
  }
  if (flags.args.length === 0 && !hasFileFlags(session)) throw missingResourceError(session);
  const dryRun = parseDryRun(session);
  const body = deleteOptions(session, dryRun, gracePeriod(flags));
  const selector = ['selector', 'field-selector'].find((name) => flags.get(name));
  if (!['', 'name'].includes(flags.get('output')))
    throw new CommandError(`unexpected -o output mode: ${flags.get('output')}. We only support '-o name'`);
  if (selector && flags.on('all'))
    throw new CommandError("setting 'all' parameter but found a non empty selector. ");
  const ignoresMissing = flags.changed('ignore-not-found')
    ? flags.on('ignore-not-found')
    : selector || flags.on('all');
  const errors: Error[] = [];
  const targets = hasFileFlags(session)
    ? visitFiles(session, flags.args, errors)
    : await resolveTargets(session, flags.args);
  if (flags.on('force')) session.stderr += FORCE_WARNING;
  const found = select(session, targets, errors);
  const subjects = flags.on('interactive') ? await askForConfirmation(session, found) : found;
  if (!subjects) return;
  let warns = flags.get('namespace') !== '' && !flags.on('all-namespaces');
  const deleted: Subject[] = [];
  const remove = async (subject: DeletionTarget): Promise<void> => {
    if (warns && !subject.type.namespaced) {
      session.stderr += 'Warning: deleting cluster-scoped resources, not scoped to the provided namespace\n';
      warns = false;
    }
    try {
      const path = resourcePath(subject, subject.namespace);
      const answer =
        dryRun === 'client' ? undefined : await session.request<Deleted>({ method: 'DELETE', path, body });
      const uid = answer?.metadata.uid ?? answer?.details?.uid;
      print(session, subject, dryRun);
      deleted.push({ ...subject, ...(uid && { uid }) });
    } catch (error) {
      if (!isNotFound(error) || !ignoresMissing) throw withSource(error, 'deleting', subject.source ?? '');
      deleted.push(subject);
    }
  };
  await forEachCollectingErrors(subjects, errors, remove);
  if (deleted.length === 0) session.stdout += 'No resources found\n';
  if (dryRun !== 'none' || !flags.on('wait')) return;
  if (flags.micros('timeout') < 0)
    klog(session, 'E', 'until.go:159', '"Timeout for context shall not be negative"');
  const deadline = createWaitDeadline(session, flags.micros('timeout'));
  try {
    for (const subject of deleted) await waitUntilGone(session, subject, deadline);
  } catch (error) {
    // Stop waiting on a 403 or 405: a user may be allowed to delete an object, but not to read or watch it.
    if (!(error instanceof StatusError) || ![403, 405].includes(error.status.code)) throw error;
  }
}

/** Asks the user to confirm. Returns the objects to delete, or undefined if the answer isn't yes. */
async function askForConfirmation(
  session: Session,
  found: AsyncIterable<DeletionTarget>,
): Promise<DeletionTarget[] | undefined> {
  const subjects: DeletionTarget[] = [];
  for await (const subject of found) subjects.push(subject);
  if (subjects.length === 0) return subjects;
  const names = subjects.map(({ type, name }) => `${kindName(type)}/${name}\n`).join('');
  session.stdout += `You are about to delete the following ${subjects.length} resource(s):\n${names}Do you want to continue? (y/N): `;
  const isYes = await answersYes(session);
  if (!isYes) session.stdout += 'deletion is cancelled\n';
  return isYes ? subjects : undefined;
}

/** The response to a DELETE: the object if it still exists, or else a Status with its UID. */
type Deleted = KubeObject & { readonly details?: { readonly uid?: string } };

/** The objects to delete. Only selectors need a request to find them. */
async function* select(
  session: Session,
  targets: Iterable<ResourceTarget> | AsyncIterable<ResourceTarget>,
  errors: Error[],
): AsyncGenerator<DeletionTarget> {
  for await (const target of targets) {
    const { type, name } = target;
    if (name === undefined) yield* visitTargets(session, [target], errors);
    else {
      if (!hasFileFlags(session)) checkNamed(session, target);
      yield { namespace: type.namespaced ? session.namespace : '', ...target, name };
    }
  }
}

/** The grace period in seconds. Without `--force`, a value of 0 becomes 1. */
function gracePeriod(flags: Flags): number {
  if (flags.on('now') && flags.int('grace-period') !== -1)
    throw new CommandError('--now and --grace-period cannot be specified together');
  const requested = flags.on('now') ? 1 : flags.int('grace-period');
  if (!flags.on('force')) return requested || 1;
  if (requested > 0)
    throw new CommandError('--force and --grace-period greater than 0 cannot be specified together');
  return 0;
}

function print(session: Session, { type, name, namespace }: Subject, dryRun: DryRun): void {
  const { flags } = session;
  if (flags.get('output') === 'name') {
    session.stdout += `${kindName(type)}/${name}\n`;
    return;
  }
  const verb = flags.on('force') ? 'force deleted' : 'deleted';
  const where = type.namespaced ? ` from ${namespace} namespace` : '';
  session.stdout += `${kindName(type)} "${name}" ${verb}${where}${dryRunNote[dryRun]}\n`;
}
