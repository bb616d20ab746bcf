import { SUCCESSORS_META, type Successors } from '#course/progress/merged-lessons.ts';

/** The merged and split lessons that the page lists. */
export function successorsOfPage(): Successors {
  return JSON.parse(document.querySelector<HTMLMetaElement>(`[name=${SUCCESSORS_META}]`)?.content ?? '{}');
}
