/** Chooses one of the trainer's own exercises, from this browser or from files. */
import { useEffect, useState } from 'preact/hooks';
import { ASSIGNMENT_LIMITS } from '../../../../course/assignment/assignment.ts';
import type { NewTask } from '../../../../course/assignment/syllabus.ts';
import { Select } from '../../../ui/controls/Select.tsx';
import { FileDrop } from '../../../ui/files/FileDrop.tsx';
import { readText } from '../../../ui/files/read-text.ts';
import { ownExercises } from '../../../ui/files/shelf.ts';
import { fileProblemText } from '../../../ui/files/texts.ts';
import { pagePath } from '../../../ui/frame/page-path.ts';
import type { Lang } from '../../../ui/frame/texts.ts';
import { assignmentTexts } from '../texts.ts';
import { exerciseTask, ownExerciseTask } from './new-task.ts';
import { AddForm } from './pickers.tsx';
import { composerTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly onTasks: (tasks: readonly (NewTask | string)[]) => void;
}

async function taskOfFile(lang: Lang, file: File): Promise<NewTask | string> {
  const read = await readText(file, ASSIGNMENT_LIMITS.exercise);
  const task =
    'problem' in read ? fileProblemText(lang, 'exercise', read) : await exerciseTask(lang, read.text);
  return typeof task === 'string' ? `${file.name}: ${task}` : task;
}

async function ownOptions(lang: Lang) {
  const options = ownExercises.ids().map(async (id) => {
    const task = await ownExerciseTask(lang, id);
    return { value: id, label: typeof task === 'string' ? id : task.title };
  });
  return (await Promise.all(options)).toReversed();
}

export function ExercisePicker({ lang, onTasks }: Props) {
  const text = composerTexts(lang);
  const [options, setOptions] = useState<Awaited<ReturnType<typeof ownOptions>>>();
  const [chosen, setChosen] = useState<string>();
  useEffect(() => void ownOptions(lang).then(setOptions), []);
  const id = chosen ?? options?.[0]?.value;
  return (
    <>
      {options && id !== undefined ? (
        <AddForm lang={lang} onAdd={async () => onTasks([await ownExerciseTask(lang, id)])}>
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
      )}
      <FileDrop
        lang={lang}
        label={text('openExercise')}
        accept=".yaml,.yml,.json,.txt"
        isMultiple
        onFiles={async (files) => onTasks(await Promise.all(files.map((file) => taskOfFile(lang, file))))}
      />
    </>
  );
}
