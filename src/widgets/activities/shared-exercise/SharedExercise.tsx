/** The page for shared exercises: runs the exercise encoded in the URL, or asks for a file. */
import { useEffect, useState } from 'preact/hooks';
import { FileDrop } from '../../ui/files/FileDrop.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { fragmentTo } from '../../ui/frame/fragment.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import './played.css';
import { EXERCISE_PART, sharedTexts } from './texts.ts';
import { useFragmentFields } from './useFragmentFields.ts';

const loadPlayer = () => import('./open.tsx');

/** Asks for an exercise file and encodes it in the URL, so that it survives a reload or a language switch. */
function ExerciseFilePicker({ problem = '' }: { readonly problem?: string }) {
  const lang = useLang();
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
      <FileDrop label={text('choose')} accept=".yaml,.yml,.json,.txt" onFiles={open} />
      <p>{text('privacy')}</p>
      <p>
        <a href={pagePath(lang, 'trainer/exercise')}>{text('make')}</a>
      </p>
    </div>
  );
}

function SharedExercise({ lessons }: { readonly lessons: LessonLinks }) {
  const lang = useLang();
  const fields = useFragmentFields(EXERCISE_PART);
  const player = useModule(loadPlayer, Boolean(fields));
  if (!fields) return <ExerciseFilePicker />;
  if (!player) return <p role="status">{sharedTexts(lang)('loading')}</p>;
  const field = fields.file ?? '';
  const refuse = (problem: string) => <ExerciseFilePicker problem={problem} />;
  return <player.LinkedExercise key={field} lessons={lessons} field={field} refuse={refuse} />;
}

export default withErrorBoundary(SharedExercise);
