/** Runs one task of a saved assignment, and saves the work under the assignment's keys. */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type AssignedTask, assignedRevision } from '#course/assignment/assignment.ts';
import { savedAssignment, workKey } from '#course/assignment/saved.ts';
import { parseCase } from '#course/drill/case-number.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { pickRevision } from '#course/exercise/revision.ts';
import type { Lang } from '#i18n/language.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { loadExercise } from '../../workbench/exercises.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import { loadIncident } from '../drill/load-incident.ts';
import { PlayedLab } from '../shared-exercise/PlayedLab.tsx';
import { PlayedPaper } from '../shared-exercise/PlayedPaper.tsx';
import { PlayedTicket } from '../shared-exercise/PlayedTicket.tsx';
import type { ExercisePageContext, Link } from '../shared-exercise/page-context.ts';
import type { PaperExercise } from '../shared-exercise/paper.ts';
import { SavedAttempt } from '../shared-exercise/saved-attempt.ts';
import { taskTexts } from './texts.ts';

/** Course data prepared at build time. */
export interface TaskCourseData {
  readonly lang: Lang;
  readonly tickets: readonly TicketEntry[];
  readonly lessons: LessonLinks;
  readonly paperLabs: readonly PaperExercise[];
}

function Refusal({ message, back }: { readonly message: string; readonly back: Link }) {
  return (
    <div class="played-page">
      <p class="played-problem" role="alert">
        {message}
      </p>
      <LinkButton isPrimary href={back.href}>
        {back.label}
      </LinkButton>
    </div>
  );
}

/** Swallows a `RangeError`, which means that the course has no exercise of that id and revision. */
function ignoreUnknownExercise(error: unknown): undefined {
  if (!(error instanceof RangeError)) throw error;
  return undefined;
}

async function loadTaskContent(
  task: AssignedTask,
  course: TaskCourseData,
  setting: ExercisePageContext,
): Promise<ComponentChildren> {
  const { lang } = course;
  const refuse = (message: string) => <Refusal message={message} back={setting.back} />;
  const unknownTaskView = refuse(taskTexts(lang)('unknown', { title: task.title }));
  if (task.kind === 'drill') {
    const drillCase = parseCase(course.tickets, String(task.case));
    const incident =
      drillCase && (await loadIncident(drillCase, lang, assignedRevision(task)).catch(ignoreUnknownExercise));
    return incident ? (
      <PlayedTicket setting={setting} incident={incident} number={task.case} />
    ) : (
      unknownTaskView
    );
  }
  if (task.kind === 'exercise') {
    const { OwnExercise } = await importWithRetry(() => import('./OwnExercise.tsx'));
    return <OwnExercise setting={setting} refuse={refuse} text={task.file} />;
  }
  if (task.kind !== 'lab') return refuse(taskTexts(lang)('elsewhere', { title: task.title }));
  if (!task.start) {
    const paper = pickRevision(
      course.paperLabs.filter(({ id }) => id === task.lab),
      assignedRevision(task),
    );
    return paper ? <PlayedPaper setting={setting} paper={paper} /> : unknownTaskView;
  }
  const lab = await loadExercise(task.lab, lang, {}, assignedRevision(task)).catch(ignoreUnknownExercise);
  return lab?.kind === 'lab' ? <PlayedLab setting={setting} lab={lab} start={task.start} /> : unknownTaskView;
}

interface Props {
  readonly course: TaskCourseData;
  readonly id: string;
  readonly taskId: string;
}

export function TaskView({ course, id, taskId }: Props) {
  const { lang, lessons } = course;
  const text = taskTexts(lang);
  const assignment = useMemo(() => savedAssignment(progressStore.record, id), []);
  const task = assignment?.tasks.find((one) => one.id === taskId);
  const href = pagePath(lang, 'assignment') + (assignment ? fragmentTo('assignment', { id }) : '');
  const back = { href, label: text('back') };
  const [content, setContent] = useState<ComponentChildren>();
  useEffect(() => {
    if (!assignment || !task) return;
    const { title, tasks } = assignment;
    const positionNote = text('note', { title, number: tasks.indexOf(task) + 1, tasks: tasks.length });
    const setting: ExercisePageContext = {
      lang,
      lessons,
      back,
      attempt: new SavedAttempt(progressStore, workKey(id, taskId)),
      note: task.kind === 'exercise' ? `${positionNote} ${text('own')}` : positionNote,
      ending: text('ending'),
      next: { href, label: text('next') },
    };
    loadTaskContent(task, course, setting).then(setContent, (error: unknown) =>
      setContent(<Refusal message={text('failed', { message: String(error) })} back={back} />),
    );
  }, []);
  if (!task) return <Refusal message={text(assignment ? 'noTask' : 'noAssignment')} back={back} />;
  return <>{content ?? <p role="status">{text('loading')}</p>}</>;
}
