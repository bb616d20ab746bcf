/** Finds the topic of a round that the learner should review first. */

interface Asked {
  /** The question's key. */
  readonly id: string;
  readonly lesson: string;
  /** A picture question's topic is its family. That of any other question is its lesson. */
  readonly family?: string;
}

/**
 * Returns the first missed question of the topic with the most misses, or undefined if nothing was missed. In a tie,
 * the topic with fewer correct answers is the weaker one.
 * @param missed The keys of the missed questions.
 */
export function weakestTopic<Question extends Asked>(
  asked: readonly Question[],
  missed: readonly string[],
): Question | undefined {
  const topicOf = ({ family, lesson }: Asked): string => family ?? lesson;
  const misses = asked.filter(({ id }) => missed.includes(id));
  const countIn = (questions: readonly Asked[], one: Asked): number =>
    questions.filter((other) => topicOf(other) === topicOf(one)).length;
  return misses.toSorted(
    (a, b) => countIn(misses, b) - countIn(misses, a) || countIn(asked, a) - countIn(asked, b),
  )[0];
}
