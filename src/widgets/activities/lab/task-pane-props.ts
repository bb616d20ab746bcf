import type { ComponentChildren } from 'preact';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { LabController } from './lab-controller.ts';

/** Props and types shared by the task pane's components. */
export interface TaskPaneProps {
  readonly controller: LabController;
  readonly scene: ClusterScene;
}

/** One screen of the task pane. */
export interface TaskPaneScreen {
  /** The screen's heading. Defaults to the step's title. */
  readonly title?: string | undefined;
  readonly content: ComponentChildren;
  readonly actions: ComponentChildren;
}

/** The lessons that steps refer to, keyed by id. */
export type StepLessons = Readonly<Record<string, Omit<LessonLink, 'path'>>>;

/** The lesson that a lab belongs to. */
export interface LessonLink {
  readonly path: string;
  /** The URL of the lab's card in the lesson. */
  readonly href: string;
  readonly label: string;
  /** True if the link leads to a how-to guide instead of a lesson. */
  readonly isHowTo?: boolean;
}
