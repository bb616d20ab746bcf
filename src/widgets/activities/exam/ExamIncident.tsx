/** Loads and shows the incident (a troubleshooting ticket) that the candidate is working on in the practical exam. */
import { useMemo } from 'preact/hooks';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import type { Attempt } from '#course/exam/attempt.ts';
import type { ExamIncident as Drawn } from '#course/exam/incidents.ts';
import { revisionOfPart } from '#course/exercise/revision.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { playableRevision } from '../../workbench/exercises.ts';
import { loadIncident } from '../drill/load-incident.ts';
import type { ExamCourseData } from './course.ts';
import { IncidentView } from './IncidentView.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly course: ExamCourseData;
  readonly attempt: Attempt;
  readonly drawn: Drawn;
}

export function ExamIncident({ course: { tickets, lessons }, attempt, drawn }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  const drillCase = useMemo(
    () => parseCase(tickets, String(caseNumberOf(tickets, drawn.drill, drawn.variant))),
    [],
  );
  const incident = useModule(
    async () =>
      drillCase &&
      loadIncident(drillCase, lang, playableRevision(drillCase.ticket.id, revisionOfPart(drawn))),
    true,
  );
  if (!incident) return <p role="status">{text('preparing')}</p>;
  return <IncidentView attempt={attempt} drawn={drawn} incident={incident} lessons={lessons} />;
}
