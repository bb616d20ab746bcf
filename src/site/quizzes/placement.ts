/** The modules with their questions for the placement test. */
import { type PlacementModule, RIGHT_NEEDED } from '#course/advice/placement.ts';
import type { BankQuestion } from '#course/quiz/local-bank.ts';
import { COURSE_FILE, type CourseModule } from '../course/course-schema.ts';

/** The minimum number of options of a placement question. Fewer would be too easy to guess. */
const OPTIONS_MIN = 4;

function problemOf(question: BankQuestion | undefined): string | undefined {
  if (!question) return 'is not in content/quizzes/';
  const [first] = question.variants;
  const isUsable =
    first.type === 'numeric' || (first.type === 'single' && first.options.length >= OPTIONS_MIN);
  return isUsable ? undefined : `must be of type single, with at least ${OPTIONS_MIN} options, or numeric`;
}

/**
 * Groups the placement questions by module, omitting modules with too few questions to pass.
 * @throws Error with a line for each question that the test cannot ask.
 */
export function placementModules(
  course: readonly CourseModule[],
  ids: readonly string[],
  bank: readonly BankQuestion[],
): readonly PlacementModule[] {
  const problems = ids.flatMap((id) => {
    const problem = problemOf(bank.find((question) => question.id === id));
    return problem ? [`${COURSE_FILE}: placement: ${id} ${problem}`] : [];
  });
  if (problems.length > 0) throw new Error(problems.join('\n'));
  const questionsOn = (lesson: string): readonly string[] =>
    bank.filter(({ id, variants }) => ids.includes(id) && variants[0].lesson === lesson).map(({ id }) => id);
  return course.flatMap((module) => {
    const lessons = module.lessons.map(({ id }) => id).filter((id) => questionsOn(id).length > 0);
    const questions = lessons.flatMap(questionsOn);
    const added = module.lessons.filter((lesson) => lesson.added).map(({ id }) => id);
    return questions.length >= RIGHT_NEEDED ? [{ id: module.id, lessons, added, questions }] : [];
  });
}
