/**
 * Verifies the API server's certificate. Only used if there's a proxy, or if the client trusts another CA.
 */
import { CLUSTER_CA, parseCaBundle } from '../../api/ca-bundle.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { Emit } from '../../trace/trace.ts';
import type { ConnectionLog } from '../capture/connection-log.ts';
import { type Certificate, UNKNOWN_AUTHORITY } from './certificate.ts';
import { certificateFiles } from './certificate-files.ts';
import { readCertificate } from './read-certificate.ts';
import { hostOf } from './server-name.ts';

/**
 * Verifies the server's certificate. If it's rejected, records that in the log and the trace, and throws a
 * TransportError with Go's message.
 */
export function verifyServer(log: ConnectionLog, sim: Simulation, emit: Emit): void {
  if (log.tls?.insecure) return;
  const shown = certificateFiles(sim).get(log.serverCertificate ?? 'apiserver.crt').certificate;
  const refusals = readAuthorities(log.tls?.authority, sim).map((authority) =>
    shown.refusal({ host: hostOf(log), authority, time: rfc3339(sim.now) }),
  );
  if (refusals.every((refusal) => refusal !== undefined)) log.refusal ??= refusals[0] ?? UNKNOWN_AUTHORITY;
  const { id: connection, client, refusal: reason, serverCertificate: proxy } = log;
  if (!reason) return;
  emit('handshake.failed', { connection, client, reason, ...(proxy && { proxy }) });
  throw new TransportError(`tls: failed to verify certificate: ${reason}`);
}

/** Parses a bundle of CA certificates, and skips invalid ones, as Go does. The default is the cluster's CA. */
function readAuthorities(bundle: string | undefined, sim: Simulation): Certificate[] {
  const { names, encoded } = parseCaBundle(bundle ?? `subject=CN=${CLUSTER_CA}`);
  return [...(names.includes(CLUSTER_CA) ? ['ca.crt'] : []), ...encoded].flatMap((text) => {
    try {
      return [readCertificate(text, sim)];
    } catch {
      return [];
    }
  });
}
