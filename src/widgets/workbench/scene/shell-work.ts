/** The work done by one run's commands, in the units of `shell/limits.ts`. */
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
