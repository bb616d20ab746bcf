/**
 * Lists the results of an exam attempt's incidents (troubleshooting tickets), with a button that starts the next one.
 */
import type { Attempt } from '#course/exam/attempt.ts';
import {
  type ExamIncident,
  incidentsOf,
  isIncidentPassed,
  isLastIncidentFailed,
  missingIncidents,
  passedIncidents,
} from '#course/exam/incidents.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { beginIncident } from './actions.ts';
import { type ExamCourseData, ticketTitle } from './course.ts';
import { RULES } from './Intro.tsx';
import { examTexts } from './texts.ts';
import { PassBadge } from './WrittenResult.tsx';

interface Props {
  readonly course: ExamCourseData;
  readonly attempt: Attempt;
  /** Whether solving an incident is the next step towards passing the exam. Highlights the button. */
  readonly isNext: boolean;
}

const CRITERIA = ['isSolved', 'isHarmless', 'isCauseRight'] as const;

const unmetCriteria = ({ result }: ExamIncident) => CRITERIA.filter((criterion) => !result?.[criterion]);

export function IncidentResults({ course, attempt, isNext }: Props) {
  const text = examTexts(useLang());
  const incidents = incidentsOf(attempt);
  const hasPassedEnough = missingIncidents(attempt) === 0;
  const passed = passedIncidents(attempt).length;
  return (
    <section class="exam-card exam-incidents">
      <h3>
        {text('incidents')} {hasPassedEnough ? <PassBadge isPassed /> : null}
      </h3>
      <p class="exam-size">
        {text(incidents.length > 0 ? 'incidentsPassed' : 'incidentsSize', { ...RULES, passed })}
      </p>
      {incidents.length > 0 ? (
        <ol>
          {incidents.map((incident, at) => (
            <li key={at}>
              {ticketTitle(course, incident.drill)} <PassBadge isPassed={isIncidentPassed(incident)} />
              <p class="exam-note">
                {unmetCriteria(incident)
                  .map((criterion) => text(`incident.not.${criterion}`))
                  .join(' ')}
              </p>
            </li>
          ))}
        </ol>
      ) : (
        <p>{text('incidentsAbout')}</p>
      )}
      <p class="exam-note">{text('incidentsRule')}</p>
      {hasPassedEnough ? null : attempt.practical?.result ? (
        <p class="exam-start">
          <Button isPrimary={isNext} onClick={() => beginIncident(attempt, course.tickets)}>
            {text(isLastIncidentFailed(attempt) ? 'incident.repeat' : 'incident.start', {
              number: passed + 1,
            })}
          </Button>
        </p>
      ) : (
        <p>{text('incidentsLater')}</p>
      )}
    </section>
  );
}
