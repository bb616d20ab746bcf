/** Sorts the labs into kinds that differ in layout, and finds the hardest case of each. */
import type { Exercise } from '#course/exercise/exercise.ts';
import { commandsOf } from '#course/script/script.ts';
import { BUILD_A_CLUSTER_ID, builtInCatalog, guideOf } from '#site/exercises/catalog.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { firstStepLines } from '../../unit/widgets/activities/lab/task-pane-lines.ts';

const ENTRIES = builtInCatalog().filter(({ kind, id }) => kind === 'lab' && id !== BUILD_A_CLUSTER_ID);

/** Every lab but "Build a cluster", which has tests of its own. */
export const loadLabs = (lang: 'de' | 'en') => Promise.all(ENTRIES.map(({ id }) => loadExercise(id, lang)));

/** The first of the items for which `size` is greatest. */
export const largest = <T>(items: readonly T[], size: (item: T) => number): T =>
  items.reduce((most, item) => (size(item) > size(most) ? item : most));

function kindsOf({ id, start, tool, view, steps: [step] }: Exercise): string[] {
  if (!start) return [tool ? `pen and paper with the ${tool}` : 'pen and paper'];
  const opening = step.prediction ? 'a prediction' : step.goals.length > 0 ? 'goals' : 'a question';
  const hasCommand = commandsOf(step.solution).some(({ text }) => step.task.includes(`\`${text}\``));
  return [
    view === 'pool' ? 'a pool' : `the cluster ${start.cluster}`,
    opening,
    ...(hasCommand ? ['a command in the text'] : []),
    ...(ENTRIES.some((entry) => guideOf(entry) === id) ? ["a guide's lab"] : []),
  ];
}

/** For each kind, the lab whose first step has the most text. One lab can stand for several kinds. */
export function hardestOfEachKind(labs: readonly Exercise[]) {
  const kinds = [...new Set(labs.flatMap(kindsOf))];
  const hardest = (kind: string) =>
    largest(
      labs.filter((lab) => kindsOf(lab).includes(kind)),
      firstStepLines,
    );
  return [...Map.groupBy(kinds, hardest)].map(([lab, kinds]) => ({ lab, kinds }));
}
