/** The learner's page. It shows the list of saved assignments, a single assignment, or one of its quizzes or exams. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { savedAssignment, withoutAssignment } from '#course/assignment/saved.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import type { Syllabus } from '#course/assignment/syllabus.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import type { Lang } from '#i18n/language.ts';
import { FileDrop } from '../../../ui/files/FileDrop.tsx';
import { onAddressChange, partInAddress, writePart } from '../../../ui/frame/address.ts';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../../ui/frame/lang.ts';
import { progressStore } from '../../../ui/progress/store.ts';
import { useProgress } from '../../../ui/progress/useProgress.ts';
import '../assignment.css';
import { ASSIGNMENT_FRAGMENT_KEY, savedAssignmentFragment } from '../links.ts';
import { type Notice, Notices } from '../Notices.tsx';
import { assignmentTexts } from '../texts.ts';
import { SavedAssignmentList } from './SavedAssignmentList.tsx';
import './learner.css';
import type { TaskOf } from '#course/assignment/assignment.ts';
import { useModule } from '../../../ui/frame/useModule.ts';
import { Overview } from './Overview.tsx';
import { openFile, openLink } from './open.ts';
import { type AssignmentContext, taskRows } from './task-rows.ts';

interface Props {
  readonly syllabus: Syllabus;
  readonly tickets: readonly TicketEntry[];
}

interface View {
  readonly id?: string | undefined;
  readonly task?: string | undefined;
  readonly notices: readonly Notice[];
}

function viewFromUrl(lang: Lang): View {
  const part = partInAddress(ASSIGNMENT_FRAGMENT_KEY);
  if (part.kind === 'absent') return { notices: [] };
  const { id, task, file = '' } = part.kind === 'fields' ? part.fields : {};
  if (id !== undefined) return { id, task, notices: [] };
  const opened = openLink(lang, file);
  // Shorten the URL only if the assignment was stored. Otherwise the URL is the only copy that survives a reload.
  if (opened.id !== undefined && opened.isStored) writePart(ASSIGNMENT_FRAGMENT_KEY, { id: opened.id });
  return opened;
}

interface QuestionTaskProps {
  readonly context: AssignmentContext;
  readonly title: string;
  readonly task: TaskOf<'quiz' | 'exam'>;
}

/** The page of an assigned quiz or exam. Its questions and their code are loaded when it opens. */
function QuestionTask({ context, title, task }: QuestionTaskProps) {
  const text = assignmentTexts(context.lang);
  const module = useModule(() => import('./questions/Questions.tsx'), true);
  return (
    <>
      <div class={task.kind === 'quiz' ? 'assignment-head learner-narrow' : 'assignment-head'}>
        <h2 tabIndex={-1}>{title}</h2>
        <a href={savedAssignmentFragment(context.id)}>{text('back')}</a>
      </div>
      {module ? <module.Questions context={context} task={task} /> : <p role="status">{text('loading')}</p>}
    </>
  );
}

function Assignments({ syllabus, tickets }: Props) {
  const lang = useLang();
  const text = assignmentTexts(lang);
  const { record, isLoaded } = useProgress();
  const [view, setView] = useState<View>({ notices: [] });
  const root = useRef<HTMLDivElement>(null);
  const hasNavigated = useRef(false);
  const navigate = (next: View) => {
    hasNavigated.current = true;
    setView(next);
  };
  useLayoutEffect(() => {
    setView(viewFromUrl(lang));
    return onAddressChange(() => navigate(viewFromUrl(lang)));
  }, []);
  useLayoutEffect(() => {
    if (hasNavigated.current) root.current?.querySelector<HTMLElement>('h2')?.focus();
  }, [view.id, view.task]);

  const show = (id: string | undefined, notices: readonly Notice[] = []) => {
    writePart(ASSIGNMENT_FRAGMENT_KEY, id === undefined ? null : { id });
    navigate({ id, notices });
  };
  const openFiles = async (files: readonly File[]) => {
    const opened = await Promise.all(files.map((file) => openFile(lang, file)));
    const notices = opened.flatMap((one) => one.notices);
    show(opened.length === 1 ? opened[0]?.id : undefined, notices);
  };
  const remove = (id: string) => {
    progressStore.update((latest) => withoutAssignment(latest, id, Date.now()));
    show(undefined, [{ text: text('removed') }]);
    root.current?.querySelector<HTMLElement>('h2')?.focus();
  };

  const { id } = view;
  const isSaved = id !== undefined && savedAssignmentIds(record).includes(id);
  // An assignment's id is derived from its content, so other changes to the saved progress do not require parsing it
  // again.
  const assignment = useMemo(() => (isSaved ? savedAssignment(record, id) : undefined), [view, isSaved]);
  const context = id !== undefined && assignment ? { lang, syllabus, record, id, assignment } : undefined;
  const row = context && taskRows(context).find(({ task, href }) => task.id === view.task && href);
  const isMissing = isLoaded && id !== undefined && !context;
  return (
    <div class="assignment assignment-stack learner not-content" ref={root}>
      <Notices notices={isMissing ? [{ text: text('missing'), isProblem: true }] : view.notices} />
      {!context ? (
        <SavedAssignmentList
          syllabus={syllabus}
          record={record}
          isLoaded={isLoaded}
          onOpen={show}
          onRemove={remove}
        >
          <FileDrop label={text('openFile')} accept=".json,.txt" isMultiple onFiles={openFiles} />
        </SavedAssignmentList>
      ) : row && 'questions' in row.task ? (
        <QuestionTask key={`${id}/${view.task}`} context={context} title={row.title} task={row.task} />
      ) : (
        <Overview
          key={id}
          context={context}
          tickets={tickets}
          onList={() => show(undefined)}
          onRemove={remove}
        />
      )}
    </div>
  );
}

export default withErrorBoundary(Assignments);
