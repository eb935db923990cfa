/**
 * Compares kubectl's network traffic with recordings/wire. It runs the recorded command, parses the captured
 * bytes, and compares the deterministic parts. The recorded headers must also compress to the recorded bytes.
 */
import type { Wire } from '#engine';
import { HpackEncoder } from '../../../src/wire/http2/hpack-encoder.ts';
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
  const engineWire = wires[recording.connections.indexOf(recorded)];
  const stable = (connection: RecordedConnection) =>
    stableParts(connection, recorded, recording.terminatedByRecorder);
  const blocks = (recorded.http2 ?? []).filter(({ headers, hpackHex }) => headers && hpackHex);
  return {
    expected: {
      connections: recording.connections.length,
      ...stable(recorded),
      hpack: blocks.map(({ hpackHex }) => hpackHex),
    },
    actual: {
      connections: wires.length,
      ...(engineWire && stable(record(engineWire))),
      hpack: encodeHeaderBlocks(blocks),
    },
    confirms: ['connection.opened'],
  };
}

function encodeHeaderBlocks(blocks: readonly RecordedFrame[]): string[] {
  const encoders = { client: new HpackEncoder(), server: new HpackEncoder() };
  return blocks.map(({ dir, headers = [], hpackHex = '' }) => {
    const encoder = encoders[dir];
    // Copy the recording's HPACK table size update (0x20–0x3f), as its position depends on timing.
    if (/^[23]/.test(hpackHex)) encoder.resize(encoder.table.capacity);
    return Buffer.from(encoder.encode(headers)).toString('hex');
  });
}
