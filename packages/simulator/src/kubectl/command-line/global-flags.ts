/** The flags of every command, and of those that print objects. Source: k8s.io/cli-runtime/pkg/genericclioptions. */
import type { FlagSpecs } from './flags.ts';

export const globalFlags: FlagSpecs = {
  help: { kind: 'bool', short: 'h', isHidden: true },
  namespace: { kind: 'string', short: 'n' },
  context: { kind: 'string' },
  cluster: { kind: 'string' },
  user: { kind: 'string' },
  server: { kind: 'string', short: 's' },
  'request-timeout': { kind: 'string', initial: '0' },
  'warnings-as-errors': { kind: 'bool' },
  as: { kind: 'string' },
  'as-group': { kind: 'strings' },
  'as-uid': { kind: 'string' },
  'as-user-extra': { kind: 'strings' },
  token: { kind: 'string' },
  username: { kind: 'string' },
  password: { kind: 'string' },
  'client-certificate': { kind: 'string' },
  'client-key': { kind: 'string' },
  'certificate-authority': { kind: 'string' },
  'insecure-skip-tls-verify': { kind: 'bool' },
  'tls-server-name': { kind: 'string' },
  kubeconfig: { kind: 'string' },
  kuberc: { kind: 'string' },
  'cache-dir': { kind: 'string', shownInitial: "'/home/user/.kube/cache'" },
  'disable-compression': { kind: 'bool' },
  'match-server-version': { kind: 'bool' },
  profile: { kind: 'string', initial: 'none', isIgnored: true },
  'profile-output': { kind: 'string', initial: 'profile.pprof' },
  'log-flush-frequency': { kind: 'duration', initial: '5s' },
  v: { kind: 'int', short: 'v' },
  vmodule: { kind: 'string', shownInitial: '', isIgnored: true },
};

export const outputFlags: FlagSpecs = {
  output: { kind: 'string', short: 'o' },
  template: { kind: 'string' },
  'allow-missing-template-keys': { kind: 'bool', initial: 'true' },
  'show-managed-fields': { kind: 'bool' },
};
