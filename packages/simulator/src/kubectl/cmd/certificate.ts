/** `kubectl certificate approve` and `deny`. Source: k8s.io/kubectl/pkg/cmd/certificates/certificates.go. */

import type { CertificateSigningRequest } from '../../api/generated/certificates-v1.ts';
import { rfc3339 } from '../../sim/time.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { isConflict } from '../errors/printed-error.ts';
import { loadPrinter } from '../printers/output.ts';
import { fetchInfos, fileFlags, hasFileFlags } from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { withTypePrefix } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';
import { printResult } from './result-lines.ts';

export const certificateFlags: FlagSpecs = { ...outputFlags, ...fileFlags, force: { kind: 'bool' } };

export const approve = (session: Session): Promise<void> => decide(session, 'Approved');
export const deny = (session: Session): Promise<void> => decide(session, 'Denied');

const RESOURCE = 'certificatesigningrequests';
const TRIES = 10;

async function decide(session: Session, type: 'Approved' | 'Denied'): Promise<void> {
  const { flags } = session;
  if (flags.args.length === 0 && !hasFileFlags(session))
    throw new CommandError('one or more CSRs must be specified as <name> or -f <filename>');
  const printer = await loadPrinter(session, { sorted: true });
  const { infos, errors } = await fetchInfos(session, withTypePrefix(RESOURCE, flags.args));
  await forEachCollectingErrors(infos, errors, async ({ name, object }) => {
    if (object.kind !== 'CertificateSigningRequest') {
      const [group = ''] = object.apiVersion.split('/');
      throw new CommandError(
        `can only handle CertificateSigningRequest.certificates.k8s.io objects, got ${object.kind}${object.apiVersion.includes('/') ? `.${group}` : ''}`,
      );
    }
    for (let tries = 0; !(await tryAddCondition(session, name, type, tries < TRIES)); tries++);
    printResult(session, printer, object, type.toLowerCase());
  });
}

/** Adds the Approved or Denied condition to a CSR. Returns false after a conflict that should be retried. */
async function tryAddCondition(session: Session, name: string, type: string, canRetry: boolean) {
  const path = `/apis/certificates.k8s.io/v1/${RESOURCE}/${name}`;
  const request = await sendGet<CertificateSigningRequest>(session, path);
  const { conditions = [] } = request.status ?? {};
  const opposite = conditions.find((each) => /Approved|Denied/.test(each.type) && each.type !== type);
  if (opposite)
    throw new CommandError(`certificate signing request ${quote(name)} is already ${opposite.type}`);
  const hasCondition = conditions.some((condition) => condition.type === type);
  if (hasCondition && !session.flags.on('force')) return true;
  const verb = type === 'Approved' ? 'Approve' : 'Deny';
  const decision = {
    ...{ type, status: 'True', reason: `Kubectl${verb}` },
    message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${verb.toLowerCase()}.`,
    lastUpdateTime: rfc3339(session.environment.sim.now),
  };
  const status = { ...request.status, conditions: hasCondition ? conditions : [...conditions, decision] };
  try {
    await session.request({ method: 'PUT', path: `${path}/approval`, body: { ...request, status } });
    return true;
  } catch (error) {
    if (isConflict(error) && canRetry) return false;
    throw error;
  }
}
