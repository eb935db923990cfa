/** Short manifests for the story's tests, in YAML's flow style. */
import type { StoryInput } from '../../../src/explain/story/input.ts';

export const NGINX = '{name: web, image: nginx}';

export const pod = (spec: string, metadata = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}, ${metadata}}, spec: {${spec}}}`;

export const workload = (
  kind: string,
  spec: string,
  podSpec = `containers: [${NGINX}]`,
  metadata = '',
): string =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: web, ${metadata}}, spec: {selector: {matchLabels: {app: web}}, ` +
  `template: {metadata: {labels: {app: web}}, spec: {${podSpec}}}, ${spec}}}`;

export const service = (selector: string, port: string, metadata = ''): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: web, ${metadata}}, spec: {selector: {${selector}}, ports: [{${port}}]}}`;

/** Returns a Role and a RoleBinding that let the default ServiceAccount use `verb` on Pods. */
export const podRbacDocuments = (verb: string): string[] => [
  `{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: pods}, rules: [{apiGroups: [""], resources: [pods], verbs: [${verb}]}]}`,
  '{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: pods}, roleRef: {kind: Role, name: pods}, subjects: [{kind: ServiceAccount, name: default}]}',
];

/**
 * Joins YAML documents into a story's input. Each starts with `---`, because a file that starts with a brace
 * would be parsed as JSON.
 */
export const pastedInput = (...documents: string[]): StoryInput => ({
  command: '',
  manifest: documents.map((document) => `---\n${document}\n`).join(''),
});
