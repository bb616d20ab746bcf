/**
 * Result types and totals for comparing the simulator with recordings of real programs. A scenario is one recording,
 * and a family is all recordings of one subject, such as ZFS.
 */

/** The result of comparing an output line by line. */
export interface OutputResult {
  readonly equalLines: number;
  /** The line count of stdout and stderr, plus one for the exit status. */
  readonly lines: number;
  /** Whether exit status and stderr are equal, regardless of stdout. */
  readonly isMessageEqual: boolean;
  /** The lines that differ, with context. */
  readonly difference: string;
}

/** Whether a guide's sign or mark reads the same on the recorded and the simulated output. */
export interface DecidingResult {
  readonly id: string;
  readonly isEqual: boolean;
}

/** One compared step. `actual` is a placeholder when the simulator cannot execute the step. */
export interface StepResult {
  readonly step: number;
  readonly command: string;
  readonly expected: string;
  readonly actual: string;
  readonly isEqual: boolean;
  readonly output?: OutputResult;
  readonly deciding?: readonly DecidingResult[];
}

export interface ScenarioResult {
  readonly scenario: string;
  /** The scenario's category, if its family has categories. */
  readonly group?: string;
  readonly steps: readonly StepResult[];
}

export interface FailedStep {
  readonly scenario: string;
  readonly step: number;
  readonly command: string;
  readonly expected: string;
  readonly actual: string;
  readonly difference?: string;
}

export interface FamilyReport {
  readonly scenarios: number;
  readonly scenariosPassed: number;
  readonly steps: number;
  readonly stepsPassed: number;
  readonly failures: readonly FailedStep[];
}

function hasPassed(result: ScenarioResult): boolean {
  return result.steps.every((step) => step.isEqual);
}

/** Adds up the scenarios of a family. */
export function familyReport(results: readonly ScenarioResult[]): FamilyReport {
  const steps = results.flatMap((result) => result.steps);
  return {
    scenarios: results.length,
    scenariosPassed: results.filter(hasPassed).length,
    steps: steps.length,
    stepsPassed: steps.filter((step) => step.isEqual).length,
    failures: results.flatMap(({ scenario, steps: scenarioSteps }) =>
      scenarioSteps
        .filter((step) => !step.isEqual)
        .map(({ step, command, expected, actual, output }): FailedStep => {
          const failure = { scenario, step, command, expected, actual };
          return output === undefined ? failure : { ...failure, difference: output.difference };
        }),
    ),
  };
}
