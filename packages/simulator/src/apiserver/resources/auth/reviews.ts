/** Reviews ask who a user is, or what a user may do. The API server answers them, and never stores them. */
import type { KubeObject } from '../../../api/object.ts';
import { rfc3339 } from '../../../sim/time.ts';
import type { AccessReview, AccessReviewKind } from '../../auth/access-review.ts';
import type { SelfSubjectRulesReview, TokenReview } from '../../auth/identity-reviews.ts';
import type { Resource } from '../../resource.ts';
import { ageColumn, nameColumn } from '../columns.ts';
import { resourceNames } from '../served-names.ts';

const reviewKind = (group: string, plural: string) => ({
  ...resourceNames(`${group}/v1`, plural),
  verbs: ['create'],
  columns: [nameColumn, ageColumn],
  cells: () => [],
});

const accessReview = (kind: AccessReviewKind): Resource<AccessReview> => ({
  ...reviewKind('authorization.k8s.io', `${kind.toLowerCase()}s`),
  loadValidation: async () => {
    const { accessReviewErrors } = await import('../../auth/access-review.ts');
    return { validate: (review) => accessReviewErrors(kind, review) };
  },
  answer: async (context, review) => {
    const { answerAccessReview } = await context.server.sim.load(() => import('../../auth/access-review.ts'));
    return answerAccessReview(kind, context, review);
  },
});

export const selfSubjectAccessReviews = accessReview('SelfSubjectAccessReview');
export const subjectAccessReviews = accessReview('SubjectAccessReview');
export const localSubjectAccessReviews = accessReview('LocalSubjectAccessReview');

/** Lists what the caller may do in a namespace. Source: pkg/registry/authorization/selfsubjectrulesreview. */
export const selfSubjectRulesReviews: Resource<SelfSubjectRulesReview> = {
  ...reviewKind('authorization.k8s.io', 'selfsubjectrulesreviews'),
  async answer(context, review) {
    const { answerRulesReview } = await context.server.sim.load(
      () => import('../../auth/identity-reviews.ts'),
    );
    return answerRulesReview(context, review);
  },
};

/** Finds the user that a bearer token belongs to. Source: pkg/registry/authentication/tokenreview. */
export const tokenReviews: Resource<TokenReview> = {
  ...reviewKind('authentication.k8s.io', 'tokenreviews'),
  async answer(context, review) {
    const { answerTokenReview } = await context.server.sim.load(
      () => import('../../auth/identity-reviews.ts'),
    );
    return answerTokenReview(context, review);
  },
};

/** Answers `kubectl auth whoami`. Source: pkg/registry/authentication/selfsubjectreview. */
export const selfSubjectReviews: Resource = {
  ...reviewKind('authentication.k8s.io', 'selfsubjectreviews'),
  answer({ user, server }) {
    const { name: username, uid, groups, extra } = user;
    return {
      kind: 'SelfSubjectReview',
      apiVersion: 'authentication.k8s.io/v1',
      metadata: { creationTimestamp: rfc3339(server.sim.now) },
      status: { userInfo: { username, uid, groups, extra } },
    } as KubeObject;
  },
};
