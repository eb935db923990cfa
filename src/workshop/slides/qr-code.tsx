/**
 * Draws a URL as a QR code. It's black on white in both themes, because some cameras can't read the reverse.
 */
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { encode } from 'uqr';

export function QrCode({ address }: { readonly address: string }): VNode {
  const { size, data } = useMemo(() => encode(address, { border: 3 }), [address]);
  const squares = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  return (
    <svg class="slide-qr" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={`QR code for ${address}`}>
      <rect width={size} height={size} fill="#fff" />
      <path d={squares.join('')} fill="#000" shape-rendering="crispEdges" />
    </svg>
  );
}
