/** The frames of HTTP/2 (RFC 9113, sections 4 and 6): their names, and how they're written. */
import { bigEndian, concat } from '../capture/fields.ts';

export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
export const FRAME_HEADER_BYTES = 9;
/** The flow-control window and the maximum frame size that apply until the peer's SETTINGS arrive. */
export const DEFAULT_WINDOW = 65_535;
export const DEFAULT_FRAME_SIZE = 16_384;

/** The frame types, indexed by their numeric code. */
export const frameTypes = [
  'DATA',
  'HEADERS',
  'PRIORITY',
  'RST_STREAM',
  'SETTINGS',
  'PUSH_PROMISE',
  'PING',
  'GOAWAY',
  'WINDOW_UPDATE',
  'CONTINUATION',
] as const;
export type FrameType = (typeof frameTypes)[number];

export const flagBits = { END_STREAM: 1, ACK: 1, END_HEADERS: 4, PADDED: 8, PRIORITY: 32 } as const;
export type Flag = keyof typeof flagBits;

export const settingIds = {
  HEADER_TABLE_SIZE: 1,
  ENABLE_PUSH: 2,
  MAX_CONCURRENT_STREAMS: 3,
  INITIAL_WINDOW_SIZE: 4,
  MAX_FRAME_SIZE: 5,
  MAX_HEADER_LIST_SIZE: 6,
  ENABLE_CONNECT_PROTOCOL: 8,
  NO_RFC7540_PRIORITIES: 9,
} as const;
export type Settings = Readonly<Partial<Record<keyof typeof settingIds, number>>>;

/** The error names, indexed by their numeric code. */
export const errorCodes = [
  'NO_ERROR',
  'PROTOCOL_ERROR',
  'INTERNAL_ERROR',
  'FLOW_CONTROL_ERROR',
  'SETTINGS_TIMEOUT',
  'STREAM_CLOSED',
  'FRAME_SIZE_ERROR',
  'REFUSED_STREAM',
  'CANCEL',
  'COMPRESSION_ERROR',
  'CONNECT_ERROR',
  'ENHANCE_YOUR_CALM',
  'INADEQUATE_SECURITY',
  'HTTP_1_1_REQUIRED',
] as const;

export function encodeFrame(
  type: FrameType,
  stream: number,
  payload: Uint8Array,
  ...flags: (Flag | false)[]
): Uint8Array {
  const bits = flags.reduce((all, flag) => (flag ? all | flagBits[flag] : all), 0);
  return concat([
    bigEndian(3, payload.length),
    Uint8Array.of(frameTypes.indexOf(type), bits),
    bigEndian(4, stream),
    payload,
  ]);
}

export function settingsFrame(settings: Settings, ...flags: Flag[]): Uint8Array {
  const pairs = Object.entries(settings).flatMap(([name, value]) => [
    bigEndian(2, settingIds[name as keyof Settings]),
    bigEndian(4, value),
  ]);
  return encodeFrame('SETTINGS', 0, concat(pairs), ...flags);
}

export const errorCode = (name: (typeof errorCodes)[number]): Uint8Array =>
  bigEndian(4, errorCodes.indexOf(name));
