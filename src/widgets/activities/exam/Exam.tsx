/** The final exam. Which part it shows follows from the learner record alone, so it resumes anywhere. */
import { useMemo, useRef } from 'preact/hooks';
import { readAttempts } from '../../../course/exam/attempt.ts';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import type { Lang } from '../../ui/frame/texts.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import './exam.css';
import './parts.css';
import { Intro } from './Intro.tsx';
import { Results } from './Results.tsx';
import type { Tasks } from './TaskList.tsx';
import { examTexts } from './texts.ts';
import { WithQuestions } from './WithQuestions.tsx';
import { Written } from './Written.tsx';

interface Props {
  readonly lang: Lang;
  /** With their placeholders. A result lists them without loading the simulator. */
  readonly tasks: Tasks;
}

function Part({ lang, tasks }: Props) {
  const { record, isLoaded } = useRecord();
  const attempts = useMemo(() => readAttempts(record), [record]);
  const open = attempts.findLast(({ clock }) => clock);
  const lastOpen = useRef<number>();
  if (open) lastOpen.current = open.startedAt;
  const practical = open?.practical;
  const module = useModule(() => import('./Practical.tsx'), practical !== undefined);
  if (attempts.length === 0) return <Intro lang={lang} isLoaded={isLoaded} />;
  if (!open) return <Results lang={lang} tasks={tasks} attempts={attempts} justEnded={lastOpen.current} />;
  if (!practical) {
    return (
      <WithQuestions key={open.startedAt} lang={lang} keys={open.questions}>
        {(questions) => <Written lang={lang} attempt={open} questions={questions} />}
      </WithQuestions>
    );
  }
  if (!module) return <p role="status">{examTexts(lang)('preparing')}</p>;
  return <module.Practical key={practical.seed} lang={lang} attempt={open} practical={practical} />;
}

function Exam(props: Props) {
  return (
    <div class="exam not-content" data-pagefind-ignore>
      <Part {...props} />
    </div>
  );
}

export default guarded(Exam);
