import type { CertificateSigningRequest } from '../../../api/generated/certificates-v1.ts';
import { type DeepReadonly, deepCopy } from '../../../api/object.ts';
import { humanDuration } from '../../../api/tables.ts';
import { rfc3339 } from '../../../sim/time.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, column, nameColumn, table } from '../columns.ts';
import { resourceNames } from '../served-names.ts';
import { clearStatus, keepStatus } from '../spec-and-status.ts';

type Request = CertificateSigningRequest;

const validation = () => import('../../validation/certificate-signing-request.ts');

/** The CertificateSigningRequest resource. Source: pkg/registry/certificates/certificates. */
export const certificateSigningRequests: Resource<Request> = {
  ...resourceNames('certificates.k8s.io/v1', 'certificatesigningrequests'),
  /**
   * On create, overwrites the requester with the authenticated user. On update, timestamps the conditions.
   */
  confirm: async ({ user, server }, object, old) => {
    if (old) return addTimes(object as Request, old, rfc3339(server.sim.now));
    const { spec = { request: '', signerName: '' } } = object as Request;
    const { username: _, uid: __, groups: ___, extra: ____, ...rest } = spec;
    (object as Request).spec = {
      ...rest,
      username: user.name,
      ...(user.uid && { uid: user.uid }),
      ...(user.groups?.length && { groups: [...user.groups] }),
      ...(user.extra &&
        Object.keys(user.extra).length > 0 && { extra: deepCopy<Record<string, string[]>>(user.extra) }),
    };
  },
  prepareForCreate: clearStatus,
  prepareForUpdate: (draft, old) => {
    keepSpec(draft, old);
    keepStatus(draft, old);
  },
  loadValidation: async () => (await validation()).csrValidation,
  fieldNames: ['spec.signerName'],
  fields: ({ spec }) => ({ 'spec.signerName': spec?.signerName ?? '' }),
  ...table<Request>(
    nameColumn,
    ageColumn,
    column('SignerName', ({ spec }) => spec?.signerName || '<none>'),
    column('Requestor', ({ spec }) => spec?.username ?? ''),
    column('RequestedDuration', ({ spec }) =>
      spec?.expirationSeconds === undefined ? '<none>' : humanDuration(spec.expirationSeconds),
    ),
    column('Condition', ({ status }) => conditionText(status)),
  ),
  subresources: {
    approval: {
      update: {
        prepareForUpdate: (draft, old) => {
          keepSpec(draft, old);
          const { conditions = [] } = draft.status ?? {};
          draft.status = { ...deepCopy<Request['status'] & {}>(old.status ?? {}), conditions };
        },
        loadValidation: async () => (await validation()).csrApprovalValidation,
      },
    },
    status: {
      update: {
        prepareForUpdate: keepSpec,
        loadValidation: async () => (await validation()).csrStatusValidation,
      },
    },
  },
};

function keepSpec(draft: Request, old: DeepReadonly<Request>): void {
  if (old.spec) draft.spec = deepCopy<Request['spec'] & {}>(old.spec);
}

/** Fills in the times of conditions. A condition whose status hasn't changed keeps its lastTransitionTime. */
function addTimes({ status }: Request, old: DeepReadonly<Request>, now: string): void {
  for (const condition of status?.conditions ?? []) {
    const { type, status: value } = condition;
    const same = old.status?.conditions?.find((each) => each.type === type && each.status === value);
    condition.lastUpdateTime ??= now;
    condition.lastTransitionTime ??= same?.lastTransitionTime ?? now;
  }
}

function conditionText({ conditions = [], certificate }: DeepReadonly<Request['status'] & {}> = {}): string {
  const has = (type: string): boolean => conditions.some((condition) => condition.type === type);
  const decision = has('Denied') ? 'Denied' : has('Approved') ? 'Approved' : 'Pending';
  return `${decision}${has('Failed') ? ',Failed' : ''}${certificate ? ',Issued' : ''}`;
}
