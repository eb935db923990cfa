/** Keeps a server busy, and measures how fast it answers. */

const WARM_UP_MS = 1_000;
const MEASURED_MS = 5_000;

/** Measures throughput and latency with `clients` concurrent loops, each sending one request at a time. */
export async function measureUnderLoad(
  name: string,
  clients: number,
  send: () => Promise<void>,
): Promise<Record<string, number>> {
  const start = performance.now() + WARM_UP_MS;
  const latencies: number[] = [];
  const client = async (): Promise<void> => {
    for (let sent = performance.now(); sent < start + MEASURED_MS; sent = performance.now()) {
      await send();
      if (sent >= start) latencies.push(performance.now() - sent);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  const perSecond = Math.round((1_000 * latencies.length) / (performance.now() - start));
  latencies.sort((a, b) => a - b);
  const ms = (share: number): number => Number(latencies[Math.floor(share * latencies.length)]?.toFixed(2));
  return { [`${name}PerSecond`]: perSecond, [`${name}P50Ms`]: ms(0.5), [`${name}P99Ms`]: ms(0.99) };
}
