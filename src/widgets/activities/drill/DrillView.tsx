/**
 * The workbench of a troubleshooting drill. The cluster picture and the timeline stay hidden until the debrief, the
 * review after the learner has closed the ticket.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import type { DrillCase } from '#course/drill/case-number.ts';
import type { Debrief } from '#course/drill/debrief.ts';
import { DRILLS_BEFORE_EXAM, solvedDrills } from '#course/progress/learning-path.ts';
import type { Lang } from '#i18n/language.ts';
import { NextStepButton } from '../../study/progress/NextStepButton.tsx';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { showTab } from '../../workbench/browser.ts';
import type { WorkbenchProps } from '../../workbench/props.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { CauseQuestion } from './CauseQuestion.tsx';
import { casePath, drawCase } from './cases.ts';
import { DebriefView } from './DebriefView.tsx';
import type { CaseProps } from './FurtherReading.tsx';
import { saveReachedGoals } from './save-goals.ts';
import './drill.css';
import { ServerRoom } from './ServerRoom.tsx';
import { TicketView } from './TicketView.tsx';
import { drillTexts } from './texts.ts';
import { courseTicketStore, type TicketStore, TicketWork } from './ticket-work.ts';

interface Props extends CaseProps {
  readonly number: number;
  readonly store: TicketStore;
  readonly heading: Pick<WorkbenchProps, 'title' | 'back' | 'link'>;
  /** Extra content shown above the ticket. */
  readonly note?: ComponentChildren;
  /** Whether the debrief shows pass or fail. */
  readonly isGraded?: boolean;
  /**
   * Returns the link that leaves the debrief. Called when the debrief appears, because the target may depend on the
   * result. `path` is the learner's next step in the course.
   */
  readonly next: () => { readonly href: string; readonly label: string } | 'path';
}

/** The message about what the attempt counts as. In the course, only harm needs one. */
function gradeOf({ isPassed, result }: Debrief, lang: Lang, isGraded = false) {
  if (!isGraded) return result === 'harmed' ? { isPassed, text: drillTexts(lang)('notCounted') } : undefined;
  const failure = result === 'harmed' ? 'failed.harm' : 'failed.open';
  return { isPassed, text: drillTexts(lang)(isPassed ? 'passed' : failure) };
}

let visits = 0;

export function TicketWorkbench({ number, incident, lessons, store, heading, note, isGraded, next }: Props) {
  const lang = useLang();
  const name = `drill-${number}`;
  // Create a new scene for each visit, so that returning to a drill without a page load opens its saved attempt.
  const visit = useMemo(() => visits++, [number]);
  const scene = openScene(`${name} ${visit}`, { scenario: incident.start, lang });
  const work = useMemo(() => new TicketWork(number, incident, scene, store), [scene]);
  const session = useExercise({
    scene,
    name,
    store: work,
    fields: () => work.fields(),
    onHelp: (kind) => work.count(kind),
  });
  useEffect(() => {
    void session.open().then(() => work.opened());
    return () => scene.setPace('paused');
  }, [work]);
  useEffect(() => saveReachedGoals(incident, scene, session.save), [scene]);
  const andSave = (act: () => void) => () => {
    act();
    session.save();
  };
  const closing = work.closing.value;
  const isDebrief = closing?.isAsking === false;
  // Leave the web interface once the ticket is closed: the question about the cause and the debrief need the space,
  // and the debrief refers to the timeline.
  useEffect(() => closing && showTab(scene, undefined), [scene, Boolean(closing)]);
  const hosts = useMemo(() => incident.start.cluster.hosts.map((host) => host.name), [incident]);
  const exit = useMemo(() => (isDebrief ? next() : undefined), [isDebrief]);
  const taskPane = !closing ? (
    <TicketView
      incident={incident}
      lessons={lessons}
      work={work}
      scene={scene}
      onHint={andSave(() => work.showHint())}
      onClose={() => scene.continueHere(andSave(() => work.close()))}
    />
  ) : exit ? (
    <DebriefView
      incident={incident}
      closing={closing}
      lessons={lessons}
      earlier={work.earlier}
      grade={gradeOf(closing.debrief, lang, isGraded)}
      exit={(isPrimary) =>
        exit === 'path' ? (
          <NextStepButton isPrimary={isPrimary} />
        ) : (
          <LinkButton isPrimary={isPrimary} href={exit.href}>
            {exit.label}
          </LinkButton>
        )
      }
    />
  ) : (
    <CauseQuestion incident={incident} onAnswer={(id) => work.answer(id)} />
  );
  return (
    <Workbench
      name={name}
      scene={scene}
      hosts={hosts}
      {...heading}
      layout="page"
      taskPane={
        <>
          {note}
          {taskPane}
        </>
      }
      conceal={!isDebrief}
      isGuided
      offersInputMode
      hidesBanner
      picture={
        isDebrief ? undefined : <ServerRoom key={scene.runs.value} incident={incident} scene={scene} />
      }
      onReset={() => void work.restart()}
    />
  );
}

export function DrillView({ drillCase, ...props }: CaseProps & { readonly drillCase: DrillCase }) {
  const lang = useLang();
  const { number, drillId, ticket } = drillCase;
  const text = drillTexts(lang);
  const back = { href: pagePath(lang, 'drills'), label: text('queue') };
  const link = () => `${location.origin}${casePath(lang, number)}`;
  const next: Props['next'] = () => {
    const { record } = progressStore;
    const endsStop =
      solvedDrills(record) === DRILLS_BEFORE_EXAM && progressStore.get('drills', drillId)?.isSolved;
    return endsStop ? 'path' : { href: casePath(lang, drawCase(record, [ticket])), label: text('again') };
  };
  return (
    <TicketWorkbench
      {...props}
      number={number}
      store={courseTicketStore(progressStore, drillId)}
      heading={{ title: text('case', { number }), back, link }}
      next={next}
    />
  );
}
