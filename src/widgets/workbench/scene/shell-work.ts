/** What the commands of one run have cost, in the measures of `shell/limits.ts`. */
export interface ShellWork {
  readonly steps: number;
  readonly units: number;
}

export const NO_WORK: ShellWork = { steps: 0, units: 0 };

/** The returned function adds what `total` has grown by since this call. */
export function meterWork(total = NO_WORK): (earlier?: ShellWork) => ShellWork {
  const { steps, units } = total;
  return (earlier = NO_WORK) => ({
    steps: earlier.steps + total.steps - steps,
    units: earlier.units + total.units - units,
  });
}
