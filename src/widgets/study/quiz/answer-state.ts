/** How an answer card is marked after grading. `missed` is a correct answer that the learner did not give. */
export type AnswerState = 'right' | 'wrong' | 'missed';

/** Returns an option's state after grading, or undefined for a wrong option that was not chosen. */
export function optionState(isRight: boolean, isChosen: boolean): AnswerState | undefined {
  if (isChosen) return isRight ? 'right' : 'wrong';
  return isRight ? 'missed' : undefined;
}
