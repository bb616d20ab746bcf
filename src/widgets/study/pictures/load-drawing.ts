/** Lazily loads and caches the generator and SVG drawing for one type (family) of picture question. */
import type { FamilyId } from '#course/quiz/pictures/family.ts';
import type { FamilyDrawing } from './drawing.ts';

const IMPORTS = import.meta.glob<FamilyDrawing>('./drawings/*.tsx', { import: 'default' });
const loaded = new Map<FamilyId, FamilyDrawing>();

export async function loadDrawing(family: FamilyId): Promise<FamilyDrawing> {
  const drawing = await IMPORTS[`./drawings/${family}.tsx`]?.();
  if (drawing) loaded.set(family, drawing);
  return loadedDrawing(family);
}

/** @throws Error unless `loadDrawing` has finished for this family. `loadQuestions` calls it. */
export function loadedDrawing(family: FamilyId): FamilyDrawing {
  const drawing = loaded.get(family);
  if (!drawing) throw new Error(`The drawing of the picture family "${family}" is not loaded.`);
  return drawing;
}
