/** The Accept headers that kubectl sends. The real kubectl uses several API clients, each with its own header. */

export const PROTOBUF = 'application/vnd.kubernetes.protobuf';

export const accept = {
  /** Sent by the Go library client-go when it handles objects as plain JSON (its "dynamic client"). */
  json: 'application/json',
  /** Sent by client-go's low-level REST client. */
  any: 'application/json, */*',
  /** Sent by the typed clients of built-in kinds, which also encode their requests as protobuf. */
  protobuf: 'application/vnd.kubernetes.protobuf,application/json',
  table:
    'application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json',
} as const;

/** Returns a subcommand's default Accept header. `verb` is the subcommand's name, such as `logs`. */
export function acceptOf(verb: string): string {
  if (/^(auth |create |events|cp|cluster-info dump)/.test(verb)) return accept.protobuf;
  return /^(attach|cluster-info|(un)?cordon|debug|drain|exec|expose|logs|port-forward|rollout|run|set|taint|top|version)/.test(
    verb,
  )
    ? accept.any
    : accept.json;
}
