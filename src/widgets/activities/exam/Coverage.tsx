/** Says that the exam asks about all lessons and how many of them the learner has done, with a link to the first open one. */
import { lessonsIn } from '#course/progress/learning-path.ts';
import { isUnread } from '#course/progress/next-step.ts';
import { countIn } from '#course/progress/progress.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import type { ExamCourseData } from './course.ts';
import { examTexts } from './texts.ts';

export function Coverage({ course }: { readonly course: ExamCourseData }) {
  const lang = useLang();
  const text = examTexts(lang);
  const { record } = useProgress();
  const lessons = course.path.parts.flatMap((part) => lessonsIn(course.path, part));
  const open = lessons.filter((lesson) => isUnread(record, course.path, lesson));
  const { done, total } = countIn(
    record,
    'lessons',
    lessons.map(({ id }) => id),
  );
  const skipped = total - done - open.length;
  const next = open.find(({ core }) => core) ?? open[0];
  return (
    <p class="exam-coverage">
      <strong>{text('covers')}</strong> {text('covered', { done, total })}{' '}
      {skipped > 0 ? `${text('skippable', { count: skipped })} ` : ''}
      {next ? <a href={pagePath(lang, next.slug)}>{text('nextOpen', { title: next.label })}</a> : null}
    </p>
  );
}
