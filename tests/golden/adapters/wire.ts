/**
 * The recordings of golden/wire. The engine's kubectl runs the recorded command, its bytes are read back, and what's the
 * same in every run is compared. The recorded headers also have to compress to the recorded bytes.
 */
import { HpackEncoder } from '../../../src/engine/wire/http2/hpack-encoder.ts';
import type { Adapter, Comparison } from '../adapter.ts';
import { play } from './wire/playback.ts';
import { upgradeOf } from './wire/recorded-server.ts';
import { record } from './wire/recorder.ts';
import type { RecordedConnection, RecordedFrame, WireRecording } from './wire/recording.ts';
import { stableParts } from './wire/stable-parts.ts';

export const wire: Adapter = {
  set: 'wire',
  reads: (content) =>
    typeof content === 'object' && content !== null && 'connections' in content && 'argv' in content,
  cases(content) {
    const recording = content as WireRecording;
    return recording.connections.map((connection, index) => ({
      topic: 'wire',
      name: index === 0 ? recording.name : `${recording.name}-${index + 1}`,
      compare: () => compare(recording, connection),
    }));
  },
};

async function compare(recording: WireRecording, recorded: RecordedConnection): Promise<Comparison> {
  const wires = await play(recording);
  const upgrade = upgradeOf(recorded);
  if (upgrade)
    return {
      expected: { connection: `a connection that switches to ${upgrade}` },
      actual: { connection: "none: the engine doesn't compute the bytes of exec, attach and port-forward" },
    };
  const plain = recording.connections.filter((connection) => !upgradeOf(connection));
  const own = wires[plain.indexOf(recorded)];
  const stable = (connection: RecordedConnection) =>
    stableParts(connection, recorded, recording.terminatedByRecorder);
  const blocks = (recorded.http2 ?? []).filter(({ headers, hpackHex }) => headers && hpackHex);
  return {
    expected: {
      connections: plain.length,
      ...stable(recorded),
      hpack: blocks.map(({ hpackHex }) => hpackHex),
    },
    actual: { connections: wires.length, ...(own && stable(record(own))), hpack: compressed(blocks) },
    confirms: ['connection.opened'],
  };
}

function compressed(blocks: readonly RecordedFrame[]): string[] {
  const encoders = { client: new HpackEncoder(), server: new HpackEncoder() };
  return blocks.map(({ dir, headers = [], hpackHex = '' }) => {
    const encoder = encoders[dir];
    // Which block confirms the table's size depends on when the peer's settings arrive.
    if (/^[23]/.test(hpackHex)) encoder.resize(encoder.table.capacity);
    return Buffer.from(encoder.encode(headers)).toString('hex');
  });
}
