/**
 * Runs an exercise from a file as a paper lab (questions only), a troubleshooting ticket or a cluster lab, or
 * explains why it cannot run.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { ExerciseFile } from '#course/exercise/schema.ts';
import { bindStandalone, standaloneIncident } from '#course/make-exercise/standalone-exercise.ts';
import type { Start } from '#course/start/start.ts';
import { checkSentences } from '../../ui/text/check-sentences.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';
import { TaskRunner } from '../../workbench/scene/task-runner.ts';
import { foreignTexts, markForeignTexts } from './foreign-texts.ts';
import { PlayedLab } from './PlayedLab.tsx';
import { PlayedPaper } from './PlayedPaper.tsx';
import { PlayedTicket } from './PlayedTicket.tsx';
import type { ExercisePageContext } from './page-context.ts';
import { paperExerciseOf } from './paper.ts';
import { sharedTexts } from './texts.ts';
import { SETUP_SECONDS_MAX, type SetupProblem, trySetup } from './try-setup.ts';

interface Props {
  readonly setting: ExercisePageContext;
  readonly file: ExerciseFile;
  /** Renders an error message with a way to continue. */
  readonly refuse: (message: string) => ComponentChildren;
}

interface SetupProps extends Omit<Props, 'file'> {
  readonly start: Start;
  readonly children: ComponentChildren;
}

/**
 * Renders its children once the exercise's initial cluster has been built. Until then it shows the progress, or the
 * error if building fails.
 */
function AfterSetup({ setting: { lang, back }, start, refuse, children }: SetupProps) {
  const text = sharedTexts(lang);
  const runner = useMemo(() => new TaskRunner(), []);
  const [tried, setTried] = useState<{ readonly problem: SetupProblem | undefined }>();
  useEffect(() => {
    void runner.run(trySetup(buildCluster(start, lang)), (problem) => setTried({ problem }));
    return () => runner.abort();
  }, []);
  if (!tried) {
    return (
      <div class="played-page">
        <p role="status">{text('preparing')}</p>
        <progress value={runner.progress.value ?? 0} aria-label={text('preparing')} />
        <a href={back.href}>{back.label}</a>
      </div>
    );
  }
  if (!tried.problem) return <>{children}</>;
  const { cause, message } = tried.problem;
  const detail = cause === 'command' || cause === 'start' ? ` ${text('problem.detail', { message })}` : '';
  return <>{refuse(text(`setup.${cause}`, { seconds: SETUP_SECONDS_MAX }) + detail)}</>;
}

export function PlayedFile({ file, setting, refuse }: Props) {
  const { lang } = setting;
  const { incident, exercise } = useMemo(() => {
    const sentences = checkSentences(lang);
    return {
      incident: standaloneIncident(file, lang, sentences),
      exercise: bindStandalone(file, lang, sentences),
    };
  }, []);
  useEffect(() => markForeignTexts(foreignTexts(file, lang, incident?.names), lang), []);
  const { start } = exercise;
  if (!start) return <PlayedPaper setting={setting} paper={paperExerciseOf(exercise)} />;
  return (
    <AfterSetup setting={setting} start={start} refuse={refuse}>
      {incident ? (
        <PlayedTicket setting={setting} incident={incident} />
      ) : (
        <PlayedLab setting={setting} start={start} lab={exercise} />
      )}
    </AfterSetup>
  );
}
