/** The form for adding one of the custom exercises that the trainer has saved in this browser. */
import { useEffect, useState } from 'preact/hooks';
import type { NewTask } from '#course/assignment/syllabus.ts';
import type { Lang } from '#i18n/language.ts';
import { Select } from '../../../ui/controls/Select.tsx';
import { ownExercises } from '../../../ui/files/document-store.ts';
import { useLang } from '../../../ui/frame/lang.ts';
import { pagePath } from '../../../ui/frame/page-path.ts';
import { assignmentTexts } from '../texts.ts';
import { customExerciseTask } from './new-task.ts';
import { AddForm } from './pickers.tsx';
import { createAssignmentTexts } from './texts.ts';

interface Props {
  readonly onTasks: (tasks: readonly (NewTask | string)[]) => void;
}

async function customExerciseOptions(lang: Lang) {
  const options = ownExercises.ids().map(async (id) => {
    const task = await customExerciseTask(lang, id);
    return { value: id, label: typeof task === 'string' ? id : task.title };
  });
  return (await Promise.all(options)).toReversed();
}

export function ExercisePicker({ onTasks }: Props) {
  const lang = useLang();
  const text = createAssignmentTexts(lang);
  const [options, setOptions] = useState<Awaited<ReturnType<typeof customExerciseOptions>>>();
  const [chosen, setChosen] = useState<string>();
  useEffect(() => void customExerciseOptions(lang).then(setOptions), []);
  const id = chosen ?? options?.[0]?.value;
  return options && id !== undefined ? (
    <AddForm onAdd={async () => onTasks([await customExerciseTask(lang, id)])}>
      <Select
        id="composer-exercise"
        label={assignmentTexts(lang)('kind.exercise')}
        options={options}
        value={id}
        onChange={setChosen}
      />
    </AddForm>
  ) : (
    <p>
      {text(options ? 'noExercises' : 'loadingExercises')}{' '}
      <a href={pagePath(lang, 'trainer/exercise')}>{text('makeExercise')}</a>
    </p>
  );
}
