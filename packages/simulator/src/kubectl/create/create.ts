/** `kubectl create -f`. Source: k8s.io/kubectl/pkg/cmd/create/create.go. */

import { deepEqual } from '../../api/object.ts';
import { withLastApplied } from '../apply/last-applied.ts';
import { sendPost } from '../cmd/requests.ts';
import type { FlagSpecs } from '../command-line/flags.ts';
import { CommandError, usageError } from '../errors/errors.ts';
import { createReporter, writeQuery, writingFlags } from '../printers/reporting.ts';
import { withChangeCause } from '../resource/change-cause.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import {
  fieldValidation,
  manifestFlags,
  visitManifests,
  withoutResourceVersion,
  withSource,
} from '../resource/manifests.ts';
import { resourcePath } from '../resource/resources.ts';
import type { Session } from '../session.ts';

export const createFlags: FlagSpecs = {
  ...writingFlags('kubectl-create'),
  ...manifestFlags,
  edit: { kind: 'bool' },
  raw: { kind: 'string' },
  'save-config': { kind: 'bool' },
  selector: { kind: 'string', short: 'l' },
  'windows-line-endings': { kind: 'bool' },
};

export async function create(session: Session): Promise<void> {
  const { flags } = session;
  if (flags.args.length > 0) throw usageError(session.command, `Unexpected args: [${flags.args.join(' ')}]`);
  if (flags.get('raw'))
    return (await session.environment.sim.load(() => import('../rest/raw.ts'))).sendRaw(session, 'POST');
  const { dryRun, report } = await createReporter(session);
  const errors: Error[] = [];
  let count = 0;
  await forEachCollectingErrors(
    visitManifests(session, errors),
    errors,
    async ({ source, object, type, namespace }) => {
      count++;
      const edits =
        flags.on('edit') && (await session.environment.sim.load(() => import('../edit/edit-once.ts')));
      const wanted = withChangeCause(session, edits ? await edits.editOnce(session, object) : object);
      if (edits && deepEqual(wanted, object)) {
        session.stderr += 'Edit cancelled, no changes made.\n';
        return;
      }
      const body = withoutResourceVersion(flags.on('save-config') ? withLastApplied(wanted) : wanted);
      if (dryRun === 'client') return report(body, 'created');
      try {
        const query = { ...writeQuery(session, dryRun), fieldValidation: fieldValidation(session) };
        report(await sendPost(session, resourcePath({ type }, namespace), body, { query }), 'created');
      } catch (error) {
        throw withSource(error, 'creating', source);
      }
    },
  );
  if (count === 0) throw new CommandError('no objects passed to create');
}
