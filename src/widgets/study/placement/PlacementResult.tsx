/** The result of the placement test: the weakest lesson, those to skip in each part, and the answers. */
import { BookOpen, SkipForward } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import { isGuessed, placementScore } from '#course/advice/placement.ts';
import { lessonsIn } from '#course/progress/learning-path.ts';
import type { PlacementResult as Result } from '#course/progress/sections.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { parseRound } from '#course/quiz/saved-round.ts';
import { weakestTopic } from '#course/quiz/weakest-topic.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { NextStepButton } from '../progress/NextStepButton.tsx';
import type { TitledCourse } from '../progress/outline.ts';
import { AnswerReview } from '../quiz/AnswerReview.tsx';
import { ResultScreen } from '../quiz/ResultScreen.tsx';
import { placementTexts } from './texts.ts';

/** The number of lessons in every release whose results do not state it. */
const EARLIER_LESSON_COUNT = 38;

interface Props {
  readonly course: TitledCourse;
  readonly result: Result;
  /** The button that repeats the test. */
  readonly children?: ComponentChildren;
}

function Parts({ course, result }: Props): JSX.Element {
  const text = placementTexts(useLang());
  return (
    <ul class="plain-list placement-parts">
      {course.path.parts.map((part) => {
        const lessons = lessonsIn(course.path, part);
        const ids = lessons.map(({ id }) => id);
        const score = placementScore(ids, result, (key) => course.lessonOf.question[idOfKey(key)]);
        const skipped = lessons.filter(({ id }) => result.skipped.includes(id)).map((lesson) => lesson.label);
        return (
          <li key={part.title} data-skipped={skipped.length > 0}>
            {skipped.length > 0 ? <SkipForward /> : <BookOpen />}
            <div>
              <strong>{part.title}</strong>{' '}
              <p>{score.total > 0 ? text('score', { ...score }) : text('notTested')}</p>{' '}
              {skipped.length > 0 ? <p>{text('skip', { lessons: skipped.join(' · ') })}</p> : null}
            </div>
          </li>
        );
      })}
    </ul>
  );
}

export function PlacementResult({ course, result, children }: Props): JSX.Element {
  const lang = useLang();
  const text = placementTexts(lang);
  const { right, wrong, unknown, skipped } = result;
  const total = result.lessonCount ?? EARLIER_LESSON_COUNT;
  const saved = parseRound(result.round);
  const round = saved.kind === 'found' ? saved.round : undefined;
  const missed = [...wrong, ...unknown];
  const keys = [...missed, ...right];
  const asked = keys.map((id) => ({ id, lesson: course.lessonOf.question[idOfKey(id)] ?? id }));
  // The lesson comes from the part with the most misses, so that it agrees with the scores below.
  const missesIn = (questions: typeof asked): number =>
    questions.filter(({ id }) => missed.includes(id)).length;
  const [weakestPart = []] = course.path.parts
    .map((part) => asked.filter(({ lesson }) => lessonsIn(course.path, part).some(({ id }) => id === lesson)))
    .toSorted((a, b) => missesIn(b) - missesIn(a));
  const weakestLesson = (weakestTopic(weakestPart, missed) ?? weakestTopic(asked, missed))?.lesson;
  const weakest = course.path.steps.find(({ id }) => id === weakestLesson);
  return (
    <ResultScreen
      score={text('score', { right: right.length, total: keys.length })}
      outcome={text(skipped.length > 0 ? 'summary' : 'summaryNone', { count: skipped.length, total })}
      weakest={weakest && { name: weakest.label, href: pagePath(lang, weakest.slug) }}
      nextStep={<NextStepButton path={course.path} />}
    >
      {isGuessed(result) ? <p>{text('guessed', { wrong: wrong.length, right: right.length })}</p> : null}
      {result.hasOtherSkips ? <p>{text('otherSkips')}</p> : null}
      <Parts course={course} result={result} />
      <details class="placement-answers">
        <summary>{text('answers')}</summary>
        <p class="question-hint">
          {text(round ? 'rule' : 'earlierRule')} {text('effect')}
        </p>
        <AnswerReview
          key={result.finishedAt}
          keys={round?.queue ?? keys}
          missed={missed}
          unanswered={unknown}
          answers={round?.given}
          seed={round?.seed ?? 0}
        />
      </details>
      <p>{children}</p>
    </ResultScreen>
  );
}
