/** What listens on the machine in front of the cluster, by port. It goes on after the line that started it. */
import type { TextRequest, TextResponse } from '../../api/client/http-text.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { Simulation } from '../../sim/simulation.ts';

type Wait = <T>(waitsFor: string, register: (wake: (value: T) => void) => void) => Promise<T>;

/** What answers on a connection. */
export interface LocalServer {
  /** The server waits with the client's `wait`, so that the client's timeout ends the request. */
  readonly http?: (request: TextRequest, wait?: Wait) => TextResponse | Promise<TextResponse>;
}

/** Why a connection through a port-forward got no answer. */
interface Failure {
  /** What kubectl has printed in the background, for the terminal to show. */
  readonly stderr: string;
  /** Whether kubectl was still listening, so that the client could connect. */
  readonly wasAccepted: boolean;
}

/** Makes a connection. Resolves with undefined if nothing answers. */
type Accept = (onFailure?: (failure: Failure) => void) => Promise<LocalServer | undefined>;

export const PORT_MAX = 65_535;
/** Where Linux begins when a program asks for any port. */
const ANY_PORT_MIN = 32_768;

export const localPorts: PerSimulation<Map<number, Accept>> = perSimulation(() => new Map());

/** Returns the port, which is a random one for 0. What listened there before is replaced. */
export function listen(sim: Simulation, asked: number, accept: Accept): number {
  const port = asked || ANY_PORT_MIN + sim.random('kubectl').below(PORT_MAX - ANY_PORT_MIN);
  localPorts(sim).set(port, accept);
  return port;
}
