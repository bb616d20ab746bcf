/** Downloads a family with its drawing when a question needs it. */
import type { FamilyId } from '../../../course/quiz/pictures/family.ts';
import type { Scene } from './drawing.ts';

const IMPORTS = import.meta.glob<Scene>('./drawings/*.tsx', { import: 'default' });
const loaded = new Map<FamilyId, Scene>();

export async function loadScene(family: FamilyId): Promise<Scene> {
  const scene = await IMPORTS[`./drawings/${family}.tsx`]?.();
  if (scene) loaded.set(family, scene);
  return loadedScene(family);
}

/** @throws Error unless `loadScene` has finished for this family. `loadQuestions` calls it. */
export function loadedScene(family: FamilyId): Scene {
  const scene = loaded.get(family);
  if (!scene) throw new Error(`The scene of the picture family "${family}" is not loaded.`);
  return scene;
}
