import type { Lang } from '../../../i18n/texts.ts';
import type { LessonLinks } from '../drill/Reading.tsx';
import type { KeptAttempt } from './kept-attempt.ts';

export interface Link {
  readonly href: string;
  readonly label: string;
}

/** What a page says around an exercise that it plays, and where it keeps the work. */
export interface Setting {
  readonly lang: Lang;
  readonly attempt: KeptAttempt;
  readonly lessons: LessonLinks;
  /** Stands above the guide, and says where the exercise comes from. */
  readonly note: string;
  readonly back: Link;
  /** What the end of the exercise says, and where it leads. */
  readonly ending: string;
  readonly next: Link;
  /** An address that opens the same exercise for someone else. */
  readonly link?: (() => string) | undefined;
}
