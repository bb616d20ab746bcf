/** The URLs of an assignment and its tasks. */

import type { Lang } from '#i18n/language.ts';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { pagePath } from '../../ui/frame/page-path.ts';

export const ASSIGNMENT_FRAGMENT_KEY = 'assignment';

/** The URL fragment of a saved assignment on the learner's page. With `task`, it opens that quiz or exam. */
export const savedAssignmentFragment = (id: string, task?: string) =>
  fragmentTo(ASSIGNMENT_FRAGMENT_KEY, task === undefined ? { id } : { id, task });

/** Returns the URL of the page that runs an assigned lab, drill or custom exercise. */
export const taskPath = (lang: Lang, assignment: string, task: string) =>
  pagePath(lang, 'assignment/task') + fragmentTo('task', { assignment, task });

export const resultsPath = (lang: Lang, assignment: string) =>
  pagePath(lang, 'trainer/results') + fragmentTo('results', { assignment });
