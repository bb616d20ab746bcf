import type { ComponentChildren } from 'preact';
import type { Lang } from '../../../i18n/texts.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { Guide } from './guide.ts';

/** What each part of the guide is given. */
export interface GuideProps {
  readonly lang: Lang;
  readonly guide: Guide;
  readonly scene: ClusterScene;
}

/** What the guide pane shows at one time. */
export interface Screen {
  /** Default: the step's title. */
  readonly title?: string | undefined;
  readonly content: ComponentChildren;
  readonly actions: ComponentChildren;
}

/** By id: the lessons that steps refer to. */
export type StepLessons = Readonly<Record<string, Omit<LessonLink, 'path'>>>;

/** The lesson that a lab belongs to. */
export interface LessonLink {
  readonly path: string;
  /** Leads to the lab's card in the lesson. */
  readonly href: string;
  readonly label: string;
  /** A how-to guide takes the lesson's place. */
  readonly isHowTo?: boolean;
}
