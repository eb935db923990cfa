import type { AdmissionOptions } from '../../apiserver/admission/chain.ts';
import type { ApiServer } from '../../apiserver/api-server.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Network } from '../../wire/dial-tcp-tls.ts';

/** What a trial needs of the cluster that it sends objects to. */
export interface TrialParts {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly server: ApiServer;
  readonly network: Network;
  readonly options: { readonly admission?: AdmissionOptions };
}
