/** Any edit moves a run's times a little. A longer request, for example, takes longer to send. */
const NOISE = 0.05;

/** Whether two texts are equal, apart from such small differences in milliseconds. */
export function saysTheSame(text: string, other: string): boolean {
  // Every second piece is a time.
  const [pieces = [], others = []] = [text, other].map((each) => each.split(/\b(\d+(?:\.\d+)?)\s?ms\b/));
  const isClose = (a: number, b: number): boolean => Math.abs(a - b) <= Math.max(1, NOISE * b);
  return (
    pieces.length === others.length &&
    pieces.every((piece, at) => (at % 2 ? isClose(Number(piece), Number(others[at])) : piece === others[at]))
  );
}
