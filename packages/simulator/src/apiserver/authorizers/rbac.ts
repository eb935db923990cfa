/**
 * Allows a request if one of the user's roles has a rule for it. Rules can only allow, never deny.
 * Source: plugin/pkg/auth/authorizer/rbac/rbac.go, 1.36.4.
 */
import {
  type Authorizer,
  allow,
  noOpinion,
  type PolicyRule,
  type RoleBinding,
  type RoleRef,
  ruleAllows,
  rulesGranted,
  type Subject,
} from '#engine';
import { joinErrors } from '../../api/status.ts';

export const RBAC = {
  name: 'RBAC',

  authorize(attributes, objects) {
    const errors: string[] = [];
    for (const granted of rulesGranted(attributes.user, attributes.namespace, objects)) {
      if ('missing' in granted) errors.push(notFound(granted.missing));
      else if (ruleAllows(attributes, granted.rule))
        return allow(`RBAC: allowed by ${describeBinding(granted.binding, granted.subject)}`);
    }
    return noOpinion(errors.length > 0 ? `RBAC: ${joinErrors(errors)}` : '');
  },

  rulesFor(user, namespace, objects) {
    const rules: PolicyRule[] = [];
    const errors: string[] = [];
    for (const granted of rulesGranted(user, namespace, objects)) {
      if ('missing' in granted) errors.push(notFound(granted.missing));
      else rules.push(granted.rule);
    }
    return { rules, incomplete: false, errors: errors.length > 0 ? [joinErrors(errors)] : [] };
  },
} satisfies Authorizer;

function describeBinding({ kind, metadata, roleRef }: RoleBinding, subject: Subject): string {
  const { name, namespace } = metadata;
  const subjectNamespace = subject.namespace ?? namespace;
  const who = subject.kind === 'ServiceAccount' ? `${subject.name}/${subjectNamespace}` : subject.name;
  const binding = `${kind} "${namespace ? `${name}/${namespace}` : name}"`;
  return `${binding} of ${roleRef.kind} "${roleRef.name}" to ${subject.kind} "${who}"`;
}

const notFound = ({ kind, name }: RoleRef): string =>
  `${kind.toLowerCase()}.rbac.authorization.k8s.io "${name}" not found`;
