import type { CalculatorResult } from '#course/models/calculator/model.ts';
import type { LinkedSettings } from '../../../authoring.ts';
import type { CalculatorState } from './comparison.ts';

export interface PartProps {
  readonly linked: LinkedSettings<CalculatorState>;
  /** `linked.settings`, without the baseline if this page shows no comparison with it. */
  readonly shownState: CalculatorState;
  /** On its own page, the calculator leaves out what belongs to the lesson. */
  readonly isTool: boolean;
}

/** The props of a part that needs a result, which contradictory times do not have. */
export interface ResultProps extends PartProps {
  readonly view: CalculatorResult;
}
