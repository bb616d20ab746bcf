/** The live demo: a script that runs in the workbench and can be taken over at any moment. */
import { useCallback } from 'preact/hooks';
import type { DemoPlan } from '../../../course/demo/plan.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { Start } from '../../../course/start/start.ts';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import type { ClusterView } from '../../workbench/picture/view.ts';
import { linkedFields } from '../../workbench/scene/linked-run.ts';
import { openScene } from '../../workbench/scene/page-scenes.ts';
import { useExercise } from '../../workbench/useExercise.ts';
import { Workbench } from '../../workbench/Workbench.tsx';
import { PlayButton } from './DemoControls.tsx';
import { DemoGuide, type Outline } from './DemoGuide.tsx';
import { ASLEEP, hasCommands, layoutOf, shownIndex, showsResult } from './model.ts';
import { planOnPage } from './page-plan.ts';
import { isForAudience, withoutPastDowntime } from './slide-picture.ts';
import { demoTexts } from './texts.ts';
import { usePerformer } from './usePerformer.ts';

interface DemoProps {
  readonly lang: Lang;
  readonly scene: string;
  readonly scenario: string | Start;
  /** Defaults to the course's live demo. */
  readonly recorded?: readonly Step[];
  /** Defaults to that of the deck on a slide, and to all steps elsewhere. */
  readonly plan?: DemoPlan;
  readonly hosts: readonly string[];
  readonly outline: Outline;
  /** Index of the first step, normally and in the short talk. */
  readonly from: number;
  readonly shortFrom?: number | undefined;
  readonly onSlide: boolean;
}

function Demo(props: DemoProps) {
  const { lang, scene: name, scenario, hosts, outline, from, onSlide } = props;
  const scene = openScene(name, { scenario, lang, pace: 'paused' });
  // A talk saves its own state.
  const place = { scene, name, session: hosts[0] ?? '' };
  const plan = props.plan ?? (onSlide ? planOnPage() : {});
  const performer = usePerformer(place, props, plan);
  const { link } = useExercise({
    ...place,
    store: onSlide ? undefined : 'page',
    fields: () => performer?.linkFields ?? linkedFields(place) ?? {},
  });
  const play = performer?.play.value ?? { ...ASLEEP, stepIndex: from };
  const step = performer?.steps[shownIndex(play)];
  const shared = { lang, play, performer };
  const isManual = play.state.kind === 'taken-over' || play.state.kind === 'finished';
  const layout = onSlide ? layoutOf(step, play, step && plan?.layouts?.[step.id]) : undefined;
  const stepMs = performer?.shown.memory.marks[shownIndex(play)]?.atMs ?? Number.POSITIVE_INFINITY;
  const firstStepMs = performer?.shown.memory.marks[performer.from]?.atMs ?? 0;
  const slidePicture = useCallback((view: ClusterView) => withoutPastDowntime(view, stepMs), [stepMs]);
  // The first step of a choice is not known before the script has loaded.
  const opening = plan?.steps ? { title: '', caption: '', count: plan.steps.length } : outline;
  return (
    <Workbench
      {...{ lang, name, scene, hosts, link }}
      title={demoTexts(lang)('title')}
      layout={onSlide ? 'slide' : 'embedded'}
      guide={<DemoGuide {...shared} outline={opening} layout={layout} onSlide={onSlide} />}
      transport={isManual ? undefined : <PlayButton {...shared} />}
      view={step?.view}
      adaptPicture={onSlide ? slidePicture : undefined}
      showsPhase={onSlide ? (phase) => isForAudience(phase, firstStepMs) : undefined}
      pane={layout === 'picture' || (step && !hasCommands(step)) ? 'cluster' : 'terminal'}
      highlight={showsResult(play) ? step?.show : undefined}
      outputFrom={play.outputFrom}
    />
  );
}

export default guarded(Demo);
