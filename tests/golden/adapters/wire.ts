/**
 * The recordings of golden/wire. The engine's kubectl runs the recorded command, its bytes are read back, and what's the
 * same in every run is compared. The recorded headers also have to compress to the recorded bytes.
 */
import type { Wire } from '#engine';
import { HpackEncoder } from '../../../src/engine/wire/http2/hpack-encoder.ts';
import type { Adapter, Comparison } from '../adapter.ts';
import { play } from './wire/playback.ts';
import { record } from './wire/recorder.ts';
import type { RecordedConnection, RecordedFrame, WireRecording } from './wire/recording.ts';
import { stableParts } from './wire/stable-parts.ts';

export const wire: Adapter = {
  set: 'wire',
  reads: (content) =>
    typeof content === 'object' && content !== null && 'connections' in content && 'argv' in content,
  cases(content) {
    const recording = content as WireRecording;
    let played: Promise<Wire[]> | undefined;
    return recording.connections.map((connection, index) => ({
      topic: 'wire',
      name: index === 0 ? recording.name : `${recording.name}-${index + 1}`,
      compare: async () => compare(recording, connection, await (played ??= play(recording))),
    }));
  },
};

function compare(recording: WireRecording, recorded: RecordedConnection, wires: readonly Wire[]): Comparison {
  const own = wires[recording.connections.indexOf(recorded)];
  const stable = (connection: RecordedConnection) =>
    stableParts(connection, recorded, recording.terminatedByRecorder);
  const blocks = (recorded.http2 ?? []).filter(({ headers, hpackHex }) => headers && hpackHex);
  return {
    expected: {
      connections: recording.connections.length,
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
