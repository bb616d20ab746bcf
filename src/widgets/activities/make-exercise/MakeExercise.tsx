/** The workbench on which a trainer records an exercise. */
import type { Start } from '#course/start/start.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import type { WorkbenchProps } from '../../workbench/props.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { StagePane } from './StagePane.tsx';
import './make-exercise.css';
import { makeExerciseTexts } from './texts.ts';
import { MAKE_EXERCISE_SCENE, useDraft } from './useDraft.ts';

interface Props extends Pick<WorkbenchProps, 'hosts' | 'title' | 'back' | 'firstPicture'> {
  readonly start: Start;
}

function MakeExercise({ start, ...shared }: Props) {
  const lang = useLang();
  const scene = openScene(MAKE_EXERCISE_SCENE, { scenario: start, lang, pace: '10' });
  const session = useDraft(scene);
  const text = makeExerciseTexts(lang);
  return (
    <Workbench
      {...shared}
      name={MAKE_EXERCISE_SCENE}
      scene={scene}
      layout="page"
      taskPane={<StagePane scene={scene} session={session} />}
      pane="cluster"
      offersInputMode
      resetAs={{ label: text('reset.accept'), topic: 'recording' }}
    />
  );
}

export default withErrorBoundary(MakeExercise);
