/**
 * The protocol that multiplexes several streams over one WebSocket. Source:
 * apimachinery/pkg/util/remotecommand/constants.go.
 */

export const [V4, V5] = ['v4.channel.k8s.io', 'v5.channel.k8s.io'];

/** The channel numbers, which are sent as a message's first byte. Version 5 of the protocol adds `close`. */
export const channels = { stdin: 0, stdout: 1, stderr: 2, error: 3, close: 255 };

export const messageOn = (channel: number, content: string | Buffer): Buffer =>
  Buffer.concat([Buffer.of(channel), Buffer.from(content)]);
