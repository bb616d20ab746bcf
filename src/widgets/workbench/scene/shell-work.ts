/**
 * The computation that a run's commands have used in the simulated shell. `steps` and `units` are the two counters
 * that `shell/limits.ts` defines and limits.
 */
export interface ShellWork {
  readonly steps: number;
  readonly units: number;
}

export const NO_WORK: ShellWork = { steps: 0, units: 0 };

/** Starts measuring. The returned function adds the growth of `total` since this call to its argument. */
export function meterWork(total = NO_WORK): (earlier?: ShellWork) => ShellWork {
  const { steps, units } = total;
  return (earlier = NO_WORK) => ({
    steps: earlier.steps + total.steps - steps,
    units: earlier.units + total.units - units,
  });
}
