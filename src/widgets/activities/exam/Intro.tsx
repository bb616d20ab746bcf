/** The rules of the exam, and the button that starts it. */
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import {
  BLOCKS,
  EXAM_SIZE,
  INCIDENT_MINUTES,
  INCIDENTS_TO_PASS,
  PRACTICAL_MINUTES,
  sizeOf,
  WRITTEN_MINUTES,
} from '#course/exam/blueprint.ts';
import { EXTENSION_MINUTES } from '#course/exam/clock.ts';
import { TASKS, TASKS_TO_PASS } from '#course/exam/tasks.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { startExam } from './actions.ts';
import { Coverage } from './Coverage.tsx';
import type { ExamCourseData } from './course.ts';
import { StorageWarning } from './StorageWarning.tsx';
import { examTexts } from './texts.ts';
import { blockName, writtenRule } from './topic-names.ts';

/** The exam's sizes and time limits, as placeholder values for its texts. */
export const RULES = {
  questions: EXAM_SIZE,
  total: TASKS.length,
  needed: TASKS_TO_PASS,
  extension: EXTENSION_MINUTES,
  writtenMinutes: WRITTEN_MINUTES,
  practicalMinutes: PRACTICAL_MINUTES,
  incidents: INCIDENTS_TO_PASS,
  incidentMinutes: INCIDENT_MINUTES,
};

interface StartProps {
  readonly label: string;
  readonly isPrimary: boolean;
  readonly isDisabled?: boolean;
}

export function StartButton({ label, isPrimary, isDisabled = false }: StartProps) {
  const lang = useLang();
  const text = examTexts(lang);
  const [status, setStatus] = useState<'loading' | 'notLoaded'>();
  const start = () => {
    setStatus('loading');
    startExam(lang).catch(() => setStatus('notLoaded'));
  };
  return (
    <p class="exam-start">
      <Button isPrimary={isPrimary} disabled={isDisabled} onClick={start}>
        {label}
      </Button>{' '}
      <span role="status">{status ? text(status) : ''}</span>
    </p>
  );
}

interface Props {
  readonly course: ExamCourseData;
  readonly isLoaded: boolean;
}

export function Intro({ course, isLoaded }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  return (
    <div class="exam-page">
      <Coverage course={course} />
      <div class="exam-parts">
        <section class="exam-card">
          <h2>{text('written')}</h2>
          <p class="exam-size">{text('writtenSize', RULES)}</p>
          <ul class="exam-blocks">
            {course.parts.map(({ title, modules }) => (
              <li key={title}>
                <b>{title}</b>
                {BLOCKS.filter((block) => modules.includes(block.modules[0] ?? '')).map((block) => (
                  <Fragment key={block.id}>
                    <span>{blockName(lang, block)}</span> <span>{sizeOf(block)}</span>{' '}
                  </Fragment>
                ))}
              </li>
            ))}
          </ul>
          <p>{writtenRule(lang)}</p>
        </section>
        <section class="exam-card">
          <h2>{text('build')}</h2>
          <p class="exam-size">{text('practicalSize', RULES)}</p>
          <p>{text('practicalAbout')}</p>
          <p>{text('practicalRule', RULES)}</p>
        </section>
        <section class="exam-card">
          <h2>{text('incidents')}</h2>
          <p class="exam-size">{text('incidentsSize', RULES)}</p>
          <p>{text('incidentsAbout')}</p>
          <p>{text('incidentsRule')}</p>
        </section>
      </div>
      <StorageWarning />
      <StartButton label={text('start')} isPrimary isDisabled={!isLoaded} />
      <p class="exam-prose">{text('timeRule', RULES)}</p>
      <p class="exam-prose exam-note">{text('selfAssessedRule')}</p>
      <noscript>
        <p>{text('noScript')}</p>
      </noscript>
    </div>
  );
}
