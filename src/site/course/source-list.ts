/** Builds the deduplicated list of all lessons' sources, each with the lessons that cite it. */
import type { CourseLesson } from './course-map.ts';
import type { LessonFrontMatter } from './lesson-schema.ts';

export interface LessonSources {
  readonly slug: string;
  readonly lesson: CourseLesson;
  readonly sources: LessonFrontMatter['sources'];
}

export interface SourceUse {
  readonly title: string;
  readonly url: string | undefined;
  /** The lessons that cite this source, in reading order. */
  readonly lessons: readonly { readonly slug: string; readonly lesson: CourseLesson }[];
}

/** The title of the talk, which the page lists separately. */
const TALK = 'Grundlagen des Clusterings';

/**
 * Returns the key by which sources are deduplicated. It ignores a URL's scheme and trailing slash, but not its
 * fragment.
 */
function keyOf({ title, url }: { title: string; url?: string | undefined }): string {
  return url ? url.replace(/^https?:\/\//, '').replace(/\/(?=#|$)/, '') : title;
}

/** Every source but the talk, with the first title that a lesson gives it, sorted by title. */
export function sourceList(lessons: readonly LessonSources[], language: string): readonly SourceUse[] {
  const byKey = new Map<string, SourceUse>();
  for (const { slug, lesson, sources } of lessons) {
    for (const source of sources.filter(({ title }) => !title.includes(TALK))) {
      const key = keyOf(source);
      const known = byKey.get(key) ?? { title: source.title, url: source.url, lessons: [] };
      const isNew = known.lessons.every((one) => one.slug !== slug);
      byKey.set(key, isNew ? { ...known, lessons: [...known.lessons, { slug, lesson }] } : known);
    }
  }
  const order = new Intl.Collator(language);
  return [...byKey.values()].sort((a, b) => order.compare(a.title, b.title));
}
