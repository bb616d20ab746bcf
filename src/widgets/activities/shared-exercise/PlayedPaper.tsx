/** Runs a shared or assigned exercise that needs no cluster, using the task pane of the pen-and-paper labs. */
import { useLayoutEffect, useMemo } from 'preact/hooks';
import PaperLab from '../lab/PaperLab.tsx';
import type { ExercisePageContext } from './page-context.ts';
import type { PaperExercise } from './paper.ts';
import { StepsStore } from './saved-attempt.ts';
import { NextLink, Note } from './TaskPaneExtras.tsx';

export function PlayedPaper({
  setting,
  paper,
}: {
  readonly setting: ExercisePageContext;
  readonly paper: PaperExercise;
}) {
  const { lang, attempt, back } = setting;
  const { title, tool, ...lab } = paper;
  const store = useMemo(() => new StepsStore(attempt, paper), []);
  useLayoutEffect(() => {
    const pane = document.querySelector(`.lab-tool[data-tool="${tool}"]`);
    pane?.removeAttribute('hidden');
    return () => pane?.setAttribute('hidden', '');
  }, [tool]);
  return (
    <div class="played-paper">
      <a href={back.href}>← {back.label}</a>
      <h2>{title}</h2>
      <Note setting={setting} />
      <PaperLab
        {...lab}
        lang={lang}
        store={store}
        name="paper-exercise"
        lesson={{ ...back, path: back.href }}
        ending={{ content: <p>{setting.ending}</p>, actions: <NextLink setting={setting} /> }}
      />
    </div>
  );
}
