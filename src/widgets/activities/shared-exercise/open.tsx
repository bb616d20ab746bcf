/** Opens a shared exercise from a link or a file. Loaded on demand. */
import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { fingerprintOf } from '#course/base/fingerprint.ts';
import { BYTES_MAX } from '#course/exercise/read.ts';
import { packFile, unpackFile } from '#course/files/packed.ts';
import type { FileProblem } from '#course/files/problem.ts';
import { readStandaloneExercise, type StandaloneProblem } from '#course/make-exercise/standalone-exercise.ts';
import type { Lang } from '#i18n/language.ts';
import { useBestAttempts } from '../../study/grading/useBestAttempts.ts';
import { readText } from '../../ui/files/read-text.ts';
import { linkWith } from '../../ui/frame/address.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { progressStore } from '../../ui/progress/store.ts';
import type { LessonLinks } from '../drill/FurtherReading.tsx';
import { exerciseProblemText } from './link-and-messages.ts';
import { PlayedFile } from './PlayedFile.tsx';
import type { ExercisePageContext } from './page-context.ts';
import { SavedAttempt } from './saved-attempt.ts';
import { EXERCISE_PART, sharedTexts } from './texts.ts';

/** Packs the chosen file into a link field, or returns an error message. */
export async function packExerciseFile(
  lang: Lang,
  chosen: File,
): Promise<{ readonly field: string } | { readonly message: string }> {
  const refuse = (problem: StandaloneProblem) => ({
    message: `${chosen.name}: ${exerciseProblemText(lang, problem)}`,
  });
  const read = await readText(chosen, BYTES_MAX);
  if ('problem' in read) return refuse(read);
  const parsed = readStandaloneExercise(read.text);
  return 'problem' in parsed ? refuse(parsed) : { field: packFile(read.text) };
}

function readLink(field: string) {
  const damaged: FileProblem = { problem: 'damaged-link' };
  const unpacked = field === '' ? damaged : unpackFile(field, BYTES_MAX);
  if ('problem' in unpacked) return unpacked;
  const read = readStandaloneExercise(unpacked.text);
  return 'problem' in read ? read : { ...read, source: unpacked.text };
}

interface AttemptProps {
  readonly id: string;
  /** The text of the exercise's file. */
  readonly source: string;
  readonly children: ComponentChildren;
}

/** A record does not hold the exercise, so attempts from two devices can be compared only here. */
function WithBestAttempt({ id, source, children }: AttemptProps) {
  const text = sharedTexts(useLang());
  const isSettled = useBestAttempts(new Map([[id, { id, title: id, kind: 'exercise', file: source }]]), []);
  return isSettled ? (
    children
  ) : (
    <p class="played-page" role="status">
      {text('comparing')}
    </p>
  );
}

interface Props {
  readonly lessons: LessonLinks;
  readonly field: string;
  readonly refuse: (message: string) => ComponentChildren;
}

export function LinkedExercise({ lessons, field, refuse }: Props) {
  const lang = useLang();
  const read = useMemo(() => readLink(field), []);
  if ('problem' in read) return <>{refuse(exerciseProblemText(lang, read))}</>;
  const text = sharedTexts(lang);
  const other = { href: pagePath(lang, 'exercise'), label: text('other') };
  // Anyone can choose an id, so the work is keyed by the exercise's content. Texts are excluded, so that correcting
  // one keeps the work.
  const { texts: _, ...logic } = read.file;
  const setting: ExercisePageContext = {
    lang,
    lessons,
    back: { ...other, label: text('back') },
    next: other,
    attempt: new SavedAttempt(progressStore, `exercise:${fingerprintOf(logic)}`),
    note: text('note'),
    ending: text('ending'),
    link: () => linkWith(EXERCISE_PART, { file: field }),
  };
  return (
    <WithBestAttempt id={setting.attempt.key} source={read.source}>
      <PlayedFile setting={setting} refuse={refuse} file={read.file} />
    </WithBestAttempt>
  );
}
