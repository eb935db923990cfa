/**
 * A time on the cluster's clock, or a span of it: "2.3 ms", "74 ms", "1.1 s", "12 min", "5 h". With `isPrecise`, it's
 * "1043 ms" and "75.2 s", so that events that follow each other closely can be told apart.
 */
export function formatClusterTime(micros: number, { isPrecise = false } = {}): string {
  const [millis, seconds] = [micros / 1_000, micros / 1_000_000];
  if (millis < 10 && !isPrecise) return `${Math.round(micros / 100) / 10} ms`;
  if (seconds < (isPrecise ? 10 : 1)) return `${Math.round(millis)} ms`;
  if (isPrecise && seconds < 600) return `${Math.round(millis / 100) / 10} s`;
  if (seconds < 120) return `${Number(seconds.toFixed(seconds < 10 ? 1 : 0))} s`;
  return seconds < 7_200 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3_600)} h`;
}
