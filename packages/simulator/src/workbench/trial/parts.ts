import type { AdmissionOptions } from '../../apiserver/admission/chain.ts';
import type { ApiServer } from '../../apiserver/api-server.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Network } from '../../wire/dial-tcp-tls.ts';

/** The parts of the cluster that an admission trial uses. */
export interface TrialParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly server: ApiServer;
  readonly network: Network;
  readonly options: { readonly admission?: AdmissionOptions };
}
