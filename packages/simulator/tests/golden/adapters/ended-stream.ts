import type { OutputPiece, ProcessStream } from '../../../src/api/client/pod-streams.ts';
import { Channel } from '../../../src/sim/channel.ts';
import type { Simulation } from '../../../src/sim/simulation.ts';

/** Returns the stream of a fake process that has printed `texts` and exited. */
export function endedStream(sim: Simulation, texts: readonly string[] = [], error?: string): ProcessStream {
  const output = new Channel<OutputPiece>(sim, 'recorded stream');
  for (const text of texts) output.send({ stream: 'stdout', text });
  output.close();
  return {
    output,
    reads: new Channel(sim, 'recorded reads'),
    close: () => {},
    write: () => {},
    endInput: () => {},
    exitCode: 0,
    error,
  };
}
