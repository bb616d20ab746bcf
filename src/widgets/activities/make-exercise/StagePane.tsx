/**
 * The task pane of "Make an exercise", which takes the trainer through the stages from building a cluster to sharing the
 * exercise.
 */
import { useEffect, useRef } from 'preact/hooks';
import type { Lang } from '#i18n/language.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { type Draft, withMarks } from './draft.ts';
import { BuildStage, LateActions, SolveStage } from './RecordStages.tsx';
import type { Recording } from './recorder.ts';
import { makeExerciseTexts } from './texts.ts';
import type { DraftSession } from './useDraft.ts';
import { useRecording } from './useRecording.ts';
import { GoalStage, ShareStage, TextStage, ValidationStage } from './WriteStages.tsx';

const STAGES: readonly Draft['stage'][] = ['build', 'solve', 'goals', 'texts', 'check', 'share'];

interface Props {
  readonly scene: ClusterScene;
}

function problemText(lang: Lang, refusal: Extract<Recording, { readonly problem: string }>): string {
  const text = makeExerciseTexts(lang);
  const sentence = text(`record.${refusal.problem}`, { ...refusal });
  if (!('step' in refusal)) return sentence;
  return `${refusal.step === 0 ? text('record.inSetup') : text('record.inStep', { step: refusal.step })} ${sentence}`;
}

function Stage({ scene, ...session }: Props & DraftSession) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const { draft, update } = session;
  const { stage, marks } = draft;
  const recorder = useModule(() => import('./recorder.ts'), scene.status.value === 'ready');
  const isRecording = stage === 'build' || stage === 'solve';
  const recorded = useRecording(scene, recorder, isRecording ? undefined : marks);
  const shared = { scene, ...session };
  const reopenLastStep = () => {
    update(withMarks(draft, marks.length - 1));
    if (scene.pace.peek() === 'paused' && !scene.isInPast.peek()) scene.returnToPresent();
  };

  if (stage === 'build') return <BuildStage {...shared} recorder={recorder} />;
  if (stage === 'solve') return <SolveStage {...shared} recorder={recorder} />;
  if (stage === 'texts')
    return (
      <TextStage
        {...shared}
        recorder={recorder}
        recorded={recorded && 'problem' in recorded ? undefined : recorded}
      />
    );
  if (stage === 'share') return <ShareStage {...shared} />;
  if (!recorded || !recorder || 'problem' in recorded) {
    return (
      <>
        <p role="status" class={recorded ? 'maker-warning' : undefined}>
          {recorded && 'problem' in recorded ? problemText(lang, recorded) : text('record.running')}
        </p>
        <div class="button-row">
          <Button onClick={reopenLastStep}>{text(recorded ? 'back' : 'cancel')}</Button>
        </div>
      </>
    );
  }
  return stage === 'goals' ? (
    <GoalStage {...shared} recorded={recorded} recorder={recorder} onBack={reopenLastStep} />
  ) : (
    <ValidationStage {...shared} recorded={recorded} />
  );
}

export function StagePane({ scene, session }: Props & { readonly session: DraftSession }) {
  const text = makeExerciseTexts(useLang());
  const { draft, hasLostMark, dialog } = session;
  const heading = useRef<HTMLHeadingElement>(null);
  const hasActed = useRef(false);
  useEffect(() => {
    // Focus the heading, because the clicked button no longer exists. If an undo changed the stage, leave the focus
    // in the toolbar.
    if (hasActed.current && !hasLostMark) heading.current?.focus();
  }, [draft.stage]);
  const update: DraftSession['update'] = (changes) => {
    hasActed.current = true;
    session.update(changes);
  };
  const startNew = () => {
    hasActed.current = true;
    session.startNew();
  };
  return (
    <div class="maker-guide maker-stack">
      <h2 ref={heading} tabIndex={-1}>
        <small>{text('stageOf', { number: STAGES.indexOf(draft.stage) + 1, count: STAGES.length })}</small>{' '}
        {text(`stage.${draft.stage}`)}
      </h2>
      <div role="status" {...announced} class="maker-notice">
        {hasLostMark ? (
          <p class="maker-warning">{text(draft.stage === 'build' ? 'lostStart' : 'lostStep')}</p>
        ) : null}
        {draft.stage === 'goals' || draft.stage === 'texts' ? (
          <LateActions scene={scene} draft={draft} />
        ) : null}
      </div>
      <Stage scene={scene} {...session} update={update} startNew={startNew} />
      <a class="maker-list-link" href="#own-exercises">
        {text('list.title')}
      </a>
      {dialog}
    </div>
  );
}
