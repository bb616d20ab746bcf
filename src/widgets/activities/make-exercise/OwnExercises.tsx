/** Lists the exercises saved in this browser, with actions to share, edit, delete and import them. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import type { ValidationResult } from '#course/make-exercise/validate-file.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Confirm } from '../../ui/controls/Confirm.tsx';
import { ownExercises } from '../../ui/files/document-store.ts';
import { Dialog } from '../../ui/frame/Dialog.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useLeaveWarning } from '../../ui/frame/useLeaveWarning.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { exerciseProblemText } from '../shared-exercise/link-and-messages.ts';
import { Import } from './Import.tsx';
import { deleteExercise, savedExercisesVersion, saveExercise } from './saved-exercises.ts';
import { hasPassed, Problems, Validation } from './Validation.tsx';
import './make-exercise.css';
import { ExerciseTextsForm } from './ExerciseTextsForm.tsx';
import { Share } from './Share.tsx';
import { makeExerciseTexts } from './texts.ts';

interface RowProps {
  readonly tools: typeof import('./files.ts');
  readonly id: string;
  readonly source: string;
}

type Words = ReturnType<RowProps['tools']['formTextsOf']>;

interface EditProps extends RowProps {
  readonly file: ExerciseFile;
  /** Unsaved changes. The row holds them, so that closing the dialog loses nothing. */
  readonly edits: Words | undefined;
  readonly setEdits: (words: Words | undefined) => void;
}

/**
 * The form for editing a saved exercise's texts. The changed file is checked again before it replaces the saved one.
 */
function EditTexts({ tools, id, source, file, edits, setEdits }: EditProps) {
  const lang = useLang();
  const text = makeExerciseTexts(lang);
  const root = useRef<HTMLDivElement>(null);
  const words = edits ?? tools.formTextsOf(file, lang);
  const goals = file.steps.map((step) =>
    (step.goals ?? []).map((check) => ({ check, sentence: tools.goalText(check, lang) })),
  );
  const [files, setFiles] = useState<readonly [string]>();
  const [failed, setFailed] = useState<ValidationResult>();
  const onResult = (result: ValidationResult) => {
    if (files && hasPassed(result)) {
      saveExercise(id, files[0]);
      setEdits(undefined);
      root.current?.closest('dialog')?.close();
    } else setFailed(result);
  };
  const submit = () => {
    setFailed(undefined);
    setFiles([tools.rewriteTexts(source, file, lang, words)]);
  };
  return (
    <div ref={root}>
      <ExerciseTextsForm words={words} goals={goals} onChange={setEdits} onSubmit={submit}>
        <p class="field-hint">{text('list.editNote')}</p>
        <div class="button-row">
          <Button type="submit" isPrimary>
            {text('list.save')}
          </Button>
        </div>
        {files ? <Validation files={files} onResult={onResult} /> : null}
        <div role="alert" class="maker-notice">
          {failed ? <Problems result={failed} /> : null}
        </div>
      </ExerciseTextsForm>
    </div>
  );
}

function Row({ onDelete, ...props }: RowProps & { readonly onDelete: () => void }) {
  const lang = useLang();
  const { tools, id, source } = props;
  const text = makeExerciseTexts(lang);
  const read = useMemo(() => tools.readStandaloneExercise(source), [source]);
  const [open, setOpen] = useState<'share' | 'edit' | 'delete'>();
  const [edits, setEdits] = useState<Words>();
  useLeaveWarning(edits !== undefined);
  const file = 'file' in read ? read.file : undefined;
  const title = file ? tools.formTextsOf(file, lang).title : id;
  const close = () => setOpen(undefined);
  return (
    <li>
      <div>
        <p class="maker-name">{title}</p>
        <p class="field-hint">
          {'problem' in read
            ? exerciseProblemText(lang, read)
            : `${text(read.file.kind === 'drill' ? 'kind.drill' : 'kind.lab')} · ${id}`}
        </p>
        {edits ? <p class="maker-warning">{text('list.unsaved')}</p> : null}
      </div>
      <fieldset class="button-row" aria-label={title}>
        {file ? <Button onClick={() => setOpen('share')}>{text('list.share')}</Button> : null}
        {file ? <Button onClick={() => setOpen('edit')}>{text('list.edit')}</Button> : null}
        <Button onClick={() => setOpen('delete')}>{text('list.delete')}</Button>
      </fieldset>
      {file && (open === 'share' || open === 'edit') ? (
        <Dialog title={title} close={text('close')} onClose={close}>
          {open === 'share' ? (
            <Share id={id} file={source} />
          ) : (
            <EditTexts {...props} file={file} edits={edits} setEdits={setEdits} />
          )}
        </Dialog>
      ) : null}
      {open === 'delete' ? (
        <Confirm
          text={text}
          title={text('list.deleteTitle')}
          warning={text('list.deleteWarning', { title })}
          action={text('list.delete')}
          onAnswer={(isSure) => (isSure ? onDelete() : close())}
        />
      ) : null}
    </li>
  );
}

function OwnExercises() {
  const text = makeExerciseTexts(useLang());
  const heading = useRef<HTMLHeadingElement>(null);
  const [ids, setIds] = useState<readonly string[]>();
  useEffect(() => setIds(ownExercises.ids()), [savedExercisesVersion.value]);
  const tools = useModule(() => import('./files.ts'), Boolean(ids?.length));
  const remove = (id: string) => {
    deleteExercise(id);
    heading.current?.focus();
  };
  return (
    <section class="maker-list maker-stack not-content" aria-labelledby="own-exercises" data-pagefind-ignore>
      <h2 id="own-exercises" ref={heading} tabIndex={-1}>
        {text('list.title')}
      </h2>
      <p>{text(ids?.length ? 'list.kept' : 'list.empty')}</p>
      {tools && ids?.length ? (
        <ul class="plain-list">
          {ids.toReversed().map((id) => (
            <Row
              key={id}
              tools={tools}
              id={id}
              source={ownExercises.read(id) ?? ''}
              onDelete={() => remove(id)}
            />
          ))}
        </ul>
      ) : null}
      <Import />
    </section>
  );
}

export default withErrorBoundary(OwnExercises);
