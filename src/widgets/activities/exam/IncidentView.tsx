/**
 * The workbench for an exam incident (a troubleshooting ticket). Unlike a practice drill, it has no hints or undo and
 * does not show the number that identifies the ticket's variant.
 */
import { useEffect, useMemo } from 'preact/hooks';
import { debriefOf, isFixed } from '#course/drill/debrief.ts';
import type { Incident } from '#course/drill/incident.ts';
import type { Attempt } from '#course/exam/attempt.ts';
import { INCIDENTS_TO_PASS } from '#course/exam/blueprint.ts';
import {
  type ExamIncident,
  incidentsOf,
  isIncidentPassed,
  leaveIncident,
  saveIncident,
  withIncidentRevision,
} from '#course/exam/incidents.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { showTab } from '../../workbench/browser.ts';
import { onLearnerInput } from '../../workbench/scene/inputs.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { quickSave } from '../../workbench/scene/quick-save.ts';
import { TaskPaneFrame } from '../../workbench/task-pane/TaskPaneFrame.tsx';
import { useExercise } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { CauseQuestion } from '../drill/CauseQuestion.tsx';
import { DebriefView } from '../drill/DebriefView.tsx';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import { saveReachedGoals } from '../drill/save-goals.ts';
import { drillTexts } from '../drill/texts.ts';
import { useTicketFold } from '../drill/useTicketFold.tsx';
import { WaitButton } from '../drill/WaitButton.tsx';
import '../drill/drill.css';
import { ServerRoom } from '../drill/ServerRoom.tsx';
import { TicketBrief, useGoalsMet } from '../drill/TicketBrief.tsx';
import { hasOtherSetup } from '../drill/ticket-work.ts';
import { answerIncident, changeAttempt, examPartStore } from './actions.ts';
import { Submit } from './Submit.tsx';
import { Timer } from './Timer.tsx';
import { examTexts } from './texts.ts';

interface Props {
  readonly attempt: Attempt;
  readonly drawn: ExamIncident;
  readonly incident: Incident;
  readonly lessons: LessonLinks;
}

let mountCount = 0;

export function IncidentView({ attempt, drawn, incident, lessons }: Props) {
  const lang = useLang();
  const text = examTexts(lang);
  const { verdict, result } = drawn;
  const earlierIncidents = incidentsOf(attempt).slice(0, -1);
  const name = `exam-incident-${earlierIncidents.length + 1}`;
  // Give each mount its own scene, because the incidents of a later attempt reuse the same names.
  const mountId = useMemo(() => mountCount++, []);
  const scene = openScene(`${name} ${mountId}`, { scenario: incident.start, lang });
  const save = (run: string | undefined, closed?: ExamIncident['verdict']) => {
    if (run !== undefined)
      asOwner(scene, () =>
        changeAttempt(attempt, (now) =>
          saveIncident(withIncidentRevision(now, incident.exercise.revision), run, closed),
        ),
      );
  };
  const session = useExercise({
    scene,
    name,
    store: {
      ...examPartStore(attempt, (latest) => incidentsOf(latest)[earlierIncidents.length]?.run),
      read: () =>
        drawn.run === undefined || hasOtherSetup(drawn.run, incident) ? undefined : { run: drawn.run },
      write: ({ run }) => save(run),
    },
  });
  useEffect(() => saveReachedGoals(incident, scene, session.save), [scene]);
  // Save after every input. Waiting for the autosave would let the candidate undo an input by reloading quickly.
  useEffect(() => onLearnerInput(scene, () => scene.keptRun.peek() ?? save(quickSave(scene))), [scene]);
  useEffect(() => () => scene.setPace('paused'), [scene]);

  const isReady = scene.runs.value > 0;
  const isClosed = isReady && verdict !== undefined;
  const judge = () => scene.world && debriefOf(incident, scene.world, scene.run?.entries ?? []);
  const debrief = useMemo(() => isClosed && judge(), [isClosed]);
  useEffect(() => {
    if (!isClosed) return;
    scene.setPace('paused');
    showTab(scene, undefined);
  }, [isClosed]);
  const close = () => {
    const judged = judge();
    if (!judged) return;
    save(quickSave(scene), { isSolved: isFixed(judged), isHarmless: judged.harms.length === 0 });
  };
  const met = useGoalsMet(incident, scene);
  const fold = useTicketFold(incident.exercise.title, met);
  const isRestored = met.every(Boolean);

  const isPassed = isIncidentPassed(drawn);
  const taskPane = !isReady ? (
    <p role="status">{text('preparing')}</p>
  ) : !debrief ? (
    <TaskPaneFrame
      class="drill drill-ticket"
      stepKey="ticket"
      takesFocus
      title={incident.exercise.title}
      position={
        <>
          <Timer attempt={attempt} onExpired={close} />
          <span>{drillTexts(lang)('from', { from: incident.from })}</span>
          {fold.button}
        </>
      }
      actions={
        <>
          <WaitButton scene={scene} />
          <Submit
            summary={text(isRestored ? 'incident.submit' : 'incident.submitOpen')}
            isReady={isRestored}
            onSubmit={close}
          />
        </>
      }
    >
      <TicketBrief incident={incident} met={met} />
      <p class="guide-note">{text('incident.brief')}</p>
    </TaskPaneFrame>
  ) : !result ? (
    <CauseQuestion incident={incident} onAnswer={(id) => answerIncident(attempt, id, incident.cause.id)} />
  ) : (
    <DebriefView
      incident={incident}
      lessons={lessons}
      closing={{ debrief, help: {}, isAsking: false, answer: result.answer }}
      grade={{ isPassed, text: text(isPassed ? 'incident.passed' : 'incident.failed') }}
      exit={(isPrimary) => (
        <Button isPrimary={isPrimary} onClick={() => changeAttempt(attempt, leaveIncident)}>
          {text('incident.leave')}
        </Button>
      )}
    />
  );
  const hosts = useMemo(() => incident.start.cluster.hosts.map((host) => host.name), [incident]);
  const number = earlierIncidents.filter(isIncidentPassed).length + 1;
  return (
    <Workbench
      name={name}
      scene={scene}
      hosts={hosts}
      taskPane={taskPane}
      layout="page"
      title={text('incident.title', { number, total: INCIDENTS_TO_PASS })}
      isFinal={!result}
      conceal={!result}
      isGuided
      clockLabel={text('simulatedTime')}
      back={{ href: pagePath(lang, 'exam'), label: text('pause') }}
      offersInputMode
      hidesBanner
      picture={result ? undefined : <ServerRoom key={scene.runs.value} incident={incident} scene={scene} />}
    />
  );
}
