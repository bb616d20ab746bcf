import type { TicketEntry } from '../../../course/drill/tickets.ts';
import type { Path } from '../../../course/record/next-step.ts';
import type { LessonLinks } from '../drill/Reading.tsx';
import type { ModuleTitles } from './module-names.ts';

/** What the build tells the exam, so that it shows a result without loading the simulator. */
export interface Course {
  /** With their placeholders. */
  readonly tasks: readonly { readonly id: string; readonly title: string; readonly task: string }[];
  /** Those that ask for the cause. */
  readonly tickets: readonly (TicketEntry & { readonly title: string })[];
  readonly lessons: LessonLinks;
  readonly modules: ModuleTitles;
  readonly path: Path;
  readonly hours: number;
}

export const ticketTitle = ({ tickets }: Course, drill: string) =>
  tickets.find(({ drills }) => drills.includes(drill))?.title ?? drill;
