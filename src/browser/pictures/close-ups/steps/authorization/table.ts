/** Step 6's table for screen readers: each authorizer's answer, and the role that the drawing shows. */
import type { FactTable } from '../../close-up.ts';
import type { Facts } from './facts.ts';

const decisions: Readonly<Record<string, string>> = {
  Allow: 'allows',
  Deny: 'denies',
  NoOpinion: 'no opinion',
  NotAsked: 'not asked',
};

export function table({ asked: { user, verb, resource, answers, bound } }: Facts): FactTable {
  const rule = bound
    ? `. The role ${bound.role} lets ${bound.subjects.words.join(', ')} ${bound.verbs.words.join(', ')} ${bound.resources.words.join(', ')}${bound.namespace ? ` in ${bound.namespace.words}` : ''}`
    : '';
  return [
    ['Authorizer', `May ${user} ${verb} ${resource}?`],
    ...answers.map(({ authorizer, decision }) => [
      authorizer,
      (decisions[decision] ?? decision) + (authorizer === 'RBAC' ? rule : ''),
    ]),
  ];
}
