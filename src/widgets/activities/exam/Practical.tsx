/** The practical part: the workbench with the exam's tasks. It loads only when that part starts. */
import { useEffect } from 'preact/hooks';
import type { Attempt } from '../../../course/exam/attempt.ts';
import { practicalStart } from '../../../course/exam/tasks.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { type ClusterScene, openScene } from '../../workbench/scene/page-scenes.ts';
import { saveAfterInput } from '../../workbench/scene/save-after-input.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { type OpenPractical, PracticalGuide, saveRun } from './PracticalGuide.tsx';
import { examTexts } from './texts.ts';

const HOSTS = ['PMX1', 'PMX2', 'zeuge'];
const PACE = '10';
const SAVE_EVERY_MS = 20_000;

interface Props {
  readonly lang: Lang;
  readonly attempt: Attempt;
  readonly practical: OpenPractical;
}

/** Saves the run after each input, now and then while time passes, and when the page is hidden. */
function keepRun(scene: ClusterScene, { attempt, practical }: Props): () => void {
  const save = () => saveRun(scene, attempt, practical);
  // A tab in the background must not overwrite the work of the one in front.
  const interval = setInterval(() => document.hidden || save(), SAVE_EVERY_MS);
  const onHide = () => document.hidden && save();
  document.addEventListener('visibilitychange', onHide);
  const stop = saveAfterInput(scene, save);
  return () => {
    stop();
    clearInterval(interval);
    document.removeEventListener('visibilitychange', onHide);
    scene.setPace('paused');
  };
}

export function Practical(props: Props) {
  const { lang, practical } = props;
  const text = examTexts(lang);
  const name = `exam-${practical.seed}`;
  const scene = openScene(name, { scenario: practicalStart(practical.seed), lang, pace: PACE });
  useEffect(() => {
    const { run } = practical;
    // Submitting has stopped the clock of a cluster that the learner now continues with.
    if (scene.status.peek() === 'ready') scene.setPace(PACE);
    void scene.wake(run === undefined ? undefined : () => scene.open(run));
    return keepRun(scene, props);
  }, [scene]);
  const isReady = scene.runs.value > 0;
  return (
    <Workbench
      {...{ lang, name, scene }}
      hosts={HOSTS}
      title={text('practical')}
      layout="page"
      conceal
      guide={isReady ? <PracticalGuide {...props} scene={scene} /> : <p role="status">{text('preparing')}</p>}
    />
  );
}
