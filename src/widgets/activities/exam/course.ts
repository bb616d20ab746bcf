import type { TicketEntry } from '#course/drill/tickets.ts';
import type { LearningPath } from '#course/progress/learning-path.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';

/** Course data prepared at build time, so that the exam can show a result without loading the simulator. */
export interface ExamCourseData {
  /** The practical tasks, with their placeholders still unfilled. */
  readonly tasks: readonly { readonly id: string; readonly title: string; readonly task: string }[];
  /**
   * The troubleshooting tickets that end by asking the learner for the fault's cause. The exam draws its incidents
   * from them.
   */
  readonly tickets: readonly (TicketEntry & { readonly title: string })[];
  readonly lessons: LessonLinks;
  /** The parts of the course, each with the ids of its modules. */
  readonly parts: readonly { readonly title: string; readonly modules: readonly string[] }[];
  readonly path: LearningPath;
  readonly hours: number;
}

export const ticketTitle = ({ tickets }: ExamCourseData, drill: string) =>
  tickets.find(({ drills }) => drills.includes(drill))?.title ?? drill;
