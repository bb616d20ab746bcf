import type { Step } from '#course/exercise/exercise.ts';
import { useLang } from '#widgets/ui/frame/lang.ts';
import { useModule } from '#widgets/ui/frame/useModule.ts';

/** The steps of the course's live demo; undefined until they have loaded. */
export function useLiveSteps(): readonly Step[] | undefined {
  const lang = useLang();
  const load = async () => {
    const { loadExercise } = await import('#widgets/workbench/exercises.ts');
    return loadExercise('live-demo', lang);
  };
  return useModule(load, true)?.steps;
}
