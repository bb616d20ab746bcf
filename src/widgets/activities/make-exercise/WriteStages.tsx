/** The stages of "Make an exercise" after recording: choosing goals, writing texts, checking and sharing. */
import { useMemo, useState } from 'preact/hooks';
import type { RecordedExercise } from '#course/make-exercise/record.ts';
import type { ValidationResult } from '#course/make-exercise/validate-file.ts';
import type { FormTexts } from '#course/make-exercise/write-file.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Choice } from '../../ui/controls/Choice.tsx';
import { Status } from '../../ui/drawings/StatusIcon.tsx';
import { ownExercises } from '../../ui/files/document-store.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { Draft } from './draft.ts';
import { ExerciseTextsForm } from './ExerciseTextsForm.tsx';
import { chosenOffers, GoalChoice } from './GoalChoice.tsx';
import { Share } from './Share.tsx';
import { savedExercisesVersion, saveExercise } from './saved-exercises.ts';
import { makeExerciseTexts } from './texts.ts';
import type { DraftSession } from './useDraft.ts';
import type { Recorder } from './useRecording.ts';
import { hasPassed, Problems, Validation } from './Validation.tsx';

const KINDS = ['lab', 'drill'] as const;

interface Props extends DraftSession {
  readonly recorded: RecordedExercise;
}

/** Returns the draft's texts with exactly one entry per recorded step. */
function draftTexts({ words, marks }: Draft): FormTexts {
  const steps = marks.slice(1).map((_, index) => words.steps[index] ?? { title: '', task: '', hints: '' });
  return { ...words, steps };
}

export function GoalStage({
  recorded,
  recorder,
  draft,
  update,
  onBack,
}: Props & { readonly recorder: Recorder; readonly onBack: () => void }) {
  const text = makeExerciseTexts(useLang());
  const isComplete = chosenOffers(recorded, draft.goals).every((offers) => offers.length > 0);
  return (
    <>
      <GoalChoice
        recorder={recorder}
        recorded={recorded}
        goals={draft.goals}
        onChange={(goals) => update({ goals })}
      />
      <div class="button-row">
        <Button isPrimary disabled={!isComplete} onClick={() => update({ stage: 'texts' })}>
          {text('goals.next')}
        </Button>
        <Button onClick={onBack}>{text('back')}</Button>
      </div>
    </>
  );
}

interface TextProps extends Omit<Props, 'recorded'> {
  /** Undefined while the run is being replayed. The goals' fields appear after that. */
  readonly recorded: RecordedExercise | undefined;
  readonly recorder: Recorder | undefined;
}

export function TextStage({ recorded, recorder, draft, update }: TextProps) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const goals =
    recorded && recorder
      ? chosenOffers(recorded, draft.goals).map((offers) =>
          offers.map(({ check }) => ({ check, sentence: recorder.goalText(check, lang) })),
        )
      : [];
  return (
    <ExerciseTextsForm
      words={draftTexts(draft)}
      goals={goals}
      // The texts of steps that were reopened are kept, in case those steps are recorded again.
      onChange={(words) =>
        update({
          words: { ...words, steps: [...words.steps, ...draft.words.steps.slice(words.steps.length)] },
        })
      }
      onSubmit={() => update({ stage: 'check' })}
    >
      <div>
        <Choice
          id="maker-kind"
          legend={text('kind')}
          options={KINDS.map((value) => ({ value, label: text(`kind.${value}`) }))}
          value={draft.kind}
          onChange={(kind) => update({ kind })}
        />
        <p class="field-hint">{text(`kindHint.${draft.kind}`)}</p>
      </div>
      <div class="button-row">
        <Button type="submit" isPrimary>
          {text('words.check')}
        </Button>
        <Button onClick={() => update({ stage: 'goals' })}>{text('back')}</Button>
      </div>
    </ExerciseTextsForm>
  );
}

export function ValidationStage({ recorded, draft, update }: Props) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const tools = useModule(() => import('./files.ts'), true);
  const [failed, setFailed] = useState<ValidationResult>();
  const written = useMemo(() => {
    if (!tools) return undefined;
    const id = draft.id ?? tools.uniqueExerciseId(draft.words.title, ownExercises.ids());
    const goals = chosenOffers(recorded, draft.goals).map((offers) => offers.map(({ check }) => check));
    const files = [
      tools.writeExercise(recorded, { id, kind: draft.kind, lang, words: draftTexts(draft), goals }),
    ] as const;
    return { id, files };
  }, [tools]);
  const onResult = (result: ValidationResult) => {
    if (written && hasPassed(result)) {
      saveExercise(written.id, written.files[0]);
      update({ stage: 'share', id: written.id });
    } else setFailed(result);
  };
  return (
    <>
      <p>{text('check.how')}</p>
      {written ? <Validation files={written.files} onResult={onResult} /> : null}
      <div class="maker-stack" role="alert">
        {failed ? <Problems result={failed} isRecorded /> : null}
      </div>
      <div class="button-row">
        <Button onClick={() => update({ stage: 'goals' })}>{text('check.toGoals')}</Button>
        <Button onClick={() => update({ stage: 'texts' })}>{text('check.toTexts')}</Button>
      </div>
    </>
  );
}

export function ShareStage({ draft: { id = '' }, update, startNew }: Omit<Props, 'recorded'>) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const file = useMemo(() => ownExercises.read(id), [id, savedExercisesVersion.value]);
  // Reload the texts from the saved file, because the trainer may have edited them in the list of saved exercises.
  const editTexts = async (): Promise<void> => {
    const tools = await importWithRetry(() => import('./files.ts'));
    const read = tools.readStandaloneExercise(ownExercises.read(id) ?? '');
    update({ stage: 'texts', ...('file' in read && { words: tools.formTextsOf(read.file, lang) }) });
  };
  return (
    <>
      {file === undefined ? (
        <p>{text('share.deleted')}</p>
      ) : (
        <>
          <p>
            <Status tone="healthy">{text('share.checked')}</Status>
          </p>
          <Share id={id} file={file} />
        </>
      )}
      <div class="button-row">
        <button type="button" class="button-link" onClick={editTexts}>
          {text('share.change')}
        </button>
        <button type="button" class="button-link" onClick={startNew}>
          {text('share.new')}
        </button>
      </div>
    </>
  );
}
