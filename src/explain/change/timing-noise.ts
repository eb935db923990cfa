/**
 * The relative difference between two durations that's ignored, because any edit shifts a run's timing a
 * little.
 */
const NOISE = 0.05;

/** Whether two texts are equal, apart from small differences in durations, such as "77 ms" and "78 ms". */
export function equalsIgnoringTiming(text: string, other: string): boolean {
  // After the split, the pieces at odd indexes are the numbers of milliseconds.
  const [pieces = [], others = []] = [text, other].map((each) => each.split(/\b(\d+(?:\.\d+)?)\s?ms\b/));
  const isClose = (a: number, b: number): boolean => Math.abs(a - b) <= Math.max(1, NOISE * b);
  return (
    pieces.length === others.length &&
    pieces.every((piece, at) => (at % 2 ? isClose(Number(piece), Number(others[at])) : piece === others[at]))
  );
}
