import type { TicketEntry } from '../../../course/drill/tickets.ts';
import type { LearningPath } from '../../../course/record/learning-path.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import type { ModuleTitles } from './module-names.ts';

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
  readonly modules: ModuleTitles;
  /** The ids of the lessons that the written part asks about. */
  readonly examined: readonly string[];
  readonly path: LearningPath;
  readonly hours: number;
}

export const ticketTitle = ({ tickets }: ExamCourseData, drill: string) =>
  tickets.find(({ drills }) => drills.includes(drill))?.title ?? drill;
