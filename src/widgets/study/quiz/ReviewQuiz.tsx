/** The quizzes under "Review": one across the whole course, and one for each part. The link names the chosen one. */
import type { JSX } from 'preact';
import type { Lang } from '../../../i18n/language.ts';
import { Choice } from '../../ui/controls/Choice.tsx';
import '../../ui/controls/fields.css';
import { linkCodec, whole } from '../../ui/controls/link-fields.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLinkedSettings } from '../../ui/frame/useLinkedSettings.ts';
import Quiz, { type QuizProps } from './Quiz.tsx';
import { quizTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  /** The mixed quiz, and then those of the parts in their order. */
  readonly quizzes: readonly (QuizProps & { readonly title: string })[];
}

function ReviewQuiz({ lang, quizzes }: Props): JSX.Element {
  const linked = useLinkedSettings(linkCodec('quiz', { part: 0 }, { part: whole(0, quizzes.length - 1) }));
  const chosen = quizzes[linked.settings.part];
  return (
    <div class="quiz-review not-content" data-pagefind-ignore>
      <Choice
        legend={quizTexts(lang)('topic')}
        options={quizzes.map(({ title }, value) => ({ value, label: title }))}
        {...linked.field('part')}
      />
      {chosen && <Quiz key={chosen.quiz} {...chosen} />}
    </div>
  );
}

export default withErrorBoundary(ReviewQuiz);
