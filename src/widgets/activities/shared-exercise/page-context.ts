import type { Lang } from '#i18n/language.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import type { SavedAttempt } from './saved-attempt.ts';

export interface Link {
  readonly href: string;
  readonly label: string;
}

/** The texts, links and storage that a page supplies when it runs a shared or assigned exercise. */
export interface ExercisePageContext {
  readonly lang: Lang;
  readonly attempt: SavedAttempt;
  readonly lessons: LessonLinks;
  /** A note above the task pane that says where the exercise comes from. */
  readonly note: string;
  readonly back: Link;
  /** The closing message, shown with the `next` link. */
  readonly ending: string;
  readonly next: Link;
  /** Returns a URL for sharing the exercise. */
  readonly link?: (() => string) | undefined;
}
