/** The page for shared exercises: runs the exercise encoded in the URL, or asks for a file. */
import { useEffect, useState } from 'preact/hooks';
import type { Lang } from '../../../i18n/language.ts';
import { FileDrop } from '../../ui/files/FileDrop.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import './played.css';
import { EXERCISE_PART, sharedTexts } from './texts.ts';
import { useFragmentFields } from './useFragmentFields.ts';

interface Props {
  readonly lang: Lang;
  readonly lessons: LessonLinks;
}

const loadPlayer = () => import('./open.tsx');

/** Asks for an exercise file and encodes it in the URL, so that it survives a reload or a language switch. */
function ExerciseFilePicker({ lang, problem = '' }: { readonly lang: Lang; readonly problem?: string }) {
  const text = sharedTexts(lang);
  const [message, setMessage] = useState('');
  // Screen readers announce an alert only if its text is set after the element exists.
  useEffect(() => setMessage(problem), [problem]);
  const open = async ([chosen]: readonly File[]) => {
    if (!chosen) return;
    setMessage('');
    const packed = await (await importWithRetry(loadPlayer)).packExerciseFile(lang, chosen);
    if ('message' in packed) return setMessage(packed.message);
    // If the URL already holds this exercise, nothing reloads, so restore the earlier error message.
    setMessage(problem);
    location.replace(fragmentTo(EXERCISE_PART, { file: packed.field }));
  };
  return (
    <div class="played-page">
      <p class="played-problem" role="alert">
        {message}
      </p>
      <p>{text('intro')}</p>
      <FileDrop lang={lang} label={text('choose')} accept=".yaml,.yml,.json,.txt" onFiles={open} />
      <p>{text('privacy')}</p>
      <p>
        <a href={pagePath(lang, 'trainer/exercise')}>{text('make')}</a>
      </p>
    </div>
  );
}

function SharedExercise({ lang, lessons }: Props) {
  const fields = useFragmentFields(EXERCISE_PART);
  const player = useModule(loadPlayer, Boolean(fields));
  if (!fields) return <ExerciseFilePicker lang={lang} />;
  if (!player) return <p role="status">{sharedTexts(lang)('loading')}</p>;
  const field = fields.file ?? '';
  const refuse = (problem: string) => <ExerciseFilePicker lang={lang} problem={problem} />;
  return <player.LinkedExercise key={field} lang={lang} lessons={lessons} field={field} refuse={refuse} />;
}

export default withErrorBoundary(SharedExercise);
