/**
 * The listening ports on the user's simulated machine, such as those of `kubectl port-forward`. A listener
 * outlives the command that started it.
 */
import type { TextRequest, TextResponse } from '../../api/client/http-text.ts';
import { type PerSimulation, perSimulation } from '../../sim/per-simulation.ts';
import type { Simulation } from '../../sim/simulation.ts';

type Wait = <T>(waitsFor: string, register: (wake: (value: T) => void) => void) => Promise<T>;

/** The server at the other end of a connection. */
export interface LocalServer {
  /**
   * Handles an HTTP request. It blocks through the client's `wait`, so that the client's timeout can end the
   * request.
   */
  readonly http?: (request: TextRequest, wait?: Wait) => TextResponse | Promise<TextResponse>;
}

/**
 * Accepts a connection. Resolves with undefined if nothing answers.
 * @param onHangUp called if kubectl accepted the connection, but the Pod refused it
 */
type Accept = (onHangUp?: () => void) => Promise<LocalServer | undefined>;

/** Errors from port-forwards that run in the background, queued until the terminal shows them. */
export const backgroundErrors: PerSimulation<string[]> = perSimulation(() => []);

export const PORT_MAX = 65_535;
/** The start of Linux's range of ephemeral ports. */
const ANY_PORT_MIN = 32_768;

export const localPorts: PerSimulation<Map<number, Accept>> = perSimulation(() => new Map());

/** Listens on a port, replacing any earlier listener, and returns the port. Port 0 picks a random one. */
export function listen(sim: Simulation, requestedPort: number, accept: Accept): number {
  const port = requestedPort || ANY_PORT_MIN + sim.random('kubectl').below(PORT_MAX - ANY_PORT_MIN);
  localPorts(sim).set(port, accept);
  return port;
}
