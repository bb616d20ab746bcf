/** Timing, statistics and error helpers for the benchmarks. */

/** Runs `action` and returns the elapsed time. */
export function measureWallMs(action: () => void): number {
  const started = process.hrtime.bigint();
  action();
  return Number(process.hrtime.bigint() - started) / 1e6;
}

/** Runs `action` and returns its CPU time, which excludes other load on the machine. */
export function measureCpuMs(action: () => void): number {
  const before = process.cpuUsage();
  action();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Runs a part or a case, and puts its name before the message of any error. */
export async function named<T>(name: string, measure: () => T | Promise<T>): Promise<T> {
  try {
    return await measure();
  } catch (cause) {
    throw new Error(`${name}: ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
}

/** Returns the quantile at `fraction` (0 to 1), without interpolation. */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? 0;
}
