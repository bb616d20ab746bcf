/**
 * The recording stages of "Make an exercise": the trainer prepares the cluster and marks the start, then solves the task.
 */
import { Flag } from 'lucide-preact';
import { useMemo, useState } from 'preact/hooks';
import { type Action, actionsOf, busyHost, type Mark } from '#course/make-exercise/marks.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { Select } from '../../ui/controls/Select.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import Begin from '../../workbench/cluster-form/Begin.tsx';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { withMarks } from './draft.ts';
import { makeExerciseTexts } from './texts.ts';
import { type DraftSession, MAKE_EXERCISE_SCENE } from './useDraft.ts';
import type { Recorder } from './useRecording.ts';

const START_NOW_OPTION = -1;
const LABEL_LENGTH_MAX = 60;

interface Props extends DraftSession {
  readonly scene: ClusterScene;
  readonly recorder: Recorder | undefined;
}

function presentMark(scene: ClusterScene): Mark {
  const { position, atMs } = scene.mark();
  return { position, afterMs: atMs - scene.startMs.peek() };
}

/**
 * Returns the trainer's actions up to the displayed time, the host that is still running a command (`busy`), and
 * whether the scene is ready.
 */
function useRun(scene: ClusterScene) {
  scene.version.value;
  const { position } = scene.mark();
  const busy = scene.world && busyHost(scene.world);
  const actions = useMemo(() => {
    const { run, world } = scene;
    if (!run || !world) return [];
    return actionsOf(
      { ...run, entries: run.entries.slice(0, position), startMs: scene.startMs.peek() },
      world,
    );
  }, [position, busy, scene.generation.value]);
  return { actions, busy, isReady: scene.status.value === 'ready' };
}

function Notes({ scene, busy }: Pick<Props, 'scene'> & { readonly busy: string | undefined }) {
  const text = makeExerciseTexts(useLang());
  return (
    <>
      {busy === undefined ? null : <p class="field-hint">{text('busy', { host: busy })}</p>}
      {scene.isInPast.value ? <p class="field-hint">{text('inPast')}</p> : null}
    </>
  );
}

/** Warns about actions made after the last step ended, since the workbench stays usable. */
export function LateActions({ scene, draft }: Pick<Props, 'scene' | 'draft'>) {
  const lang = useLang();
  const end = draft.marks.at(-1)?.position ?? 0;
  const hasLate = useRun(scene).actions.some(({ mark }) => mark.position >= end);
  return hasLate ? <p class="maker-warning">{makeExerciseTexts(lang)('lateActions')}</p> : null;
}

export function BuildStage({ scene, recorder, update }: Props) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const { actions, busy, isReady } = useRun(scene);
  const [chosen, setChosen] = useState(START_NOW_OPTION);
  const earlier = actions.find(({ mark }) => mark.position === chosen)?.mark;
  const options = actions.map((action, index) => ({
    value: action.mark.position,
    label: text('build.before', {
      number: index + 1,
      action: recorder?.actionText(action.input, lang).slice(0, LABEL_LENGTH_MAX) ?? '',
    }),
  }));
  return (
    <>
      <p>{text('build.how')}</p>
      <p>{text('build.then')}</p>
      {actions.length === 0 ? null : (
        <Select
          id="maker-start"
          label={text('build.start')}
          options={[{ value: START_NOW_OPTION, label: text('build.now') }, ...options]}
          value={earlier?.position ?? START_NOW_OPTION}
          onChange={setChosen}
        />
      )}
      <div class="button-row">
        <Button
          isPrimary
          disabled={!isReady || (!earlier && busy !== undefined)}
          onClick={() => update({ stage: 'solve', marks: [earlier ?? presentMark(scene)] })}
        >
          <Flag /> {text('build.mark')}
        </Button>
      </div>
      <Notes scene={scene} busy={busy} />
      <Begin lang={lang} scene={MAKE_EXERCISE_SCENE} scenario="pair-qdevice" />
    </>
  );
}

function StepList({
  recorder,
  steps,
}: Pick<Props, 'recorder'> & { readonly steps: readonly (readonly Action[])[] }) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  return (
    <div class="maker-actions">
      {steps.map((actions, index) => (
        <div key={index}>
          <p class="field-label">
            {steps.length > 1 ? text('step', { number: index + 1 }) : text('solve.recorded')}
          </p>
          {actions.length === 0 ? (
            <p class="field-hint">{text('solve.nothing')}</p>
          ) : (
            <ol>
              {actions.map((action) => (
                <li key={action.mark.position} data-kind={action.input.kind}>
                  {recorder?.actionText(action.input, lang)}
                </li>
              ))}
            </ol>
          )}
        </div>
      ))}
    </div>
  );
}

export function SolveStage({ scene, recorder, draft, update }: Props) {
  const text = makeExerciseTexts(useLang());
  const { actions, busy, isReady } = useRun(scene);
  const { marks } = draft;
  const steps = marks.map(({ position }, index) =>
    actions.filter(
      ({ mark }) => mark.position >= position && mark.position < (marks[index + 1]?.position ?? Infinity),
    ),
  );
  const hasOpenStep = Boolean(steps.at(-1)?.length);
  const canMark = isReady && busy === undefined;
  const marksWithStepEnded = () => (hasOpenStep ? [...marks, presentMark(scene)] : marks);
  const finish = () => {
    update({ stage: 'goals', marks: marksWithStepEnded() });
    scene.setPace('paused');
  };
  const [isConfirmingRestart, setConfirmingRestart] = useState(false);
  const onRestartAnswer = (isSure: boolean) => {
    setConfirmingRestart(false);
    if (!isSure) return;
    const [start] = marks;
    scene.guard.release(start?.position);
    if (start) scene.returnTo({ position: start.position, atMs: scene.startMs.peek() + start.afterMs });
    update({ ...withMarks(draft, 1), goals: [] });
  };
  return (
    <>
      <p>{text('solve.how')}</p>
      <StepList recorder={recorder} steps={steps} />
      {marks.length === 1 && !hasOpenStep ? (
        <p class="field-hint">{text(actions.length > 1 ? 'solve.markedLate' : 'solve.needsAction')}</p>
      ) : null}
      <div class="button-row">
        <Button isPrimary disabled={!canMark || (!hasOpenStep && marks.length < 2)} onClick={finish}>
          {text('solve.done')}
        </Button>
        <Button
          disabled={!canMark}
          aria-disabled={!hasOpenStep}
          onClick={() => update({ marks: marksWithStepEnded() })}
        >
          {text('solve.endStep')}
        </Button>
      </div>
      <Notes scene={scene} busy={busy} />
      <p class="field-hint">{text('solve.steps')}</p>
      <div class="button-row">
        <button type="button" class="button-link" onClick={() => update(withMarks(draft, marks.length - 1))}>
          {text(marks.length > 1 ? 'solve.reopen' : 'solve.moveStart')}
        </button>
        <button
          type="button"
          class="button-link"
          disabled={!isReady}
          onClick={() => setConfirmingRestart(true)}
        >
          {text('solve.again')}
        </button>
      </div>
      {isConfirmingRestart ? (
        <Confirm
          text={text}
          title={text('solve.againTitle')}
          warning={text('solve.againWarning')}
          action={text('solve.again')}
          onAnswer={onRestartAnswer}
        />
      ) : null}
    </>
  );
}
