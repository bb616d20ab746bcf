import { specOf } from '#shell/on-demand.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { lessonLink, stepLessons } from '#site/labs/catalog.ts';
import Lab from '#widgets/activities/lab/Lab.tsx';
import { newName, openPage, speedUp, untilText } from '../../workbench/page.tsx';

/** Opens a lab at its first step. `name` is that of its cluster, and of its part in `hash`. */
export async function openLab(id: string, mode: 'click' | 'type', { name = newName(), hash = '' } = {}) {
  const lab = await loadExercise(id, 'en');
  openPage(
    <Lab
      lang="en"
      id={id}
      name={name}
      title={lab.title}
      goal={lab.intro}
      start={lab.start}
      hosts={specOf(lab.start.cluster).hosts.map(({ name }) => name)}
      canBeOlder={false}
      lesson={lessonLink('en', id)}
      lessons={stepLessons(lab)}
      isGuided={lab.guided ?? false}
    />,
    { mode, hash },
  );
  await untilText('.guide h2', lab.steps[0].title);
  await speedUp();
  return lab;
}
