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

/**
 * Makes a connection. Resolves with undefined if nothing answers.
 * @param onHangUp is called if kubectl accepted the connection, and the Pod then didn't
 */
type Accept = (onHangUp?: () => void) => Promise<LocalServer | undefined>;

/** What port-forwards have printed in the background, until the terminal shows it. */
export const backgroundErrors: PerSimulation<string[]> = perSimulation(() => []);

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
