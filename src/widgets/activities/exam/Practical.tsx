/** The practical part: the workbench with the exam's tasks. It loads only when that part starts. */
import { useEffect } from 'preact/hooks';
import type { Attempt } from '#course/exam/attempt.ts';
import { assignmentOf, EXAM_ID, practicalStart } from '#course/exam/tasks.ts';
import { revisionOfPart } from '#course/exercise/revision.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { loadExercise, playableRevision } from '../../workbench/exercises.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { examPartStore } from './actions.ts';
import { changePractical, type OpenPractical, PracticalTaskPane } from './PracticalTaskPane.tsx';
import { examTexts } from './texts.ts';

const HOSTS = ['PMX1', 'PMX2', 'zeuge'];
const PACE = '10';

interface Props {
  readonly attempt: Attempt;
  readonly practical: OpenPractical;
}

export function Practical(props: Props) {
  const lang = useLang();
  const { attempt, practical } = props;
  const text = examTexts(lang);
  const name = `exam-${practical.seed}`;
  const scene = openScene(name, { scenario: practicalStart(practical.seed), lang, pace: PACE });
  const revision = playableRevision(EXAM_ID, revisionOfPart(practical));
  const exercise = useModule(() => loadExercise(EXAM_ID, lang, assignmentOf(practical.seed), revision), true);
  useExercise({
    scene,
    name,
    store: {
      ...examPartStore(attempt, (latest) => latest.practical?.run),
      read: () => (practical.run === undefined ? undefined : { run: practical.run }),
      write: ({ run }) => changePractical(attempt, practical, (now) => ({ ...now, run, revision })),
    },
  });
  useEffect(() => {
    // Submitting pauses the simulation, so restart it if the learner continues with the same cluster.
    if (scene.status.peek() === 'ready') scene.setPace(PACE);
    return () => scene.setPace('paused');
  }, [scene]);
  const isReady = exercise && scene.runs.value > 0;
  return (
    <Workbench
      name={name}
      scene={scene}
      hosts={HOSTS}
      title={text('build')}
      layout="page"
      isGuided
      back={{ href: pagePath(lang, 'exam'), label: text('pause') }}
      clockLabel={text('simulatedTime')}
      conceal
      offersInputMode
      taskPane={
        isReady ? (
          <PracticalTaskPane {...props} scene={scene} exercise={exercise} />
        ) : (
          <p role="status">{text('preparing')}</p>
        )
      }
    />
  );
}
