/**
 * `TEST_EXERCISES=how-to/clear-ha-error,lose-quorum,drills/space` limits the sweeps over all exercises to those that a
 * change in these folders of `labs/` can affect. A guide's page counts as part of its folder.
 */
import { it } from 'vitest';
import { leadsOn } from '../../../src/course/how-to/guide.ts';
import { allInstructions } from '../../../src/course/how-to/outline.ts';
import { builtInCatalog } from '../../../src/site/exercises/catalog.ts';
import { loadGuide } from '../../../src/site/how-to/files.ts';

/** The folders that a result depends on. Undefined if they are not known. */
type Folders = readonly string[] | undefined;

/** A lab in TypeScript can import anything, so only the folders of YAML exercises are known. */
const yamlExercises = () => builtInCatalog().filter(({ source }) => source);

/** A lab or a ticket is played from its own folder alone. */
export function foldersOfExercise(id: string): Folders {
  const folder = yamlExercises().find((entry) => entry.id === id)?.folder;
  return folder === undefined ? undefined : [folder];
}

/** A drill's id is that of its ticket and the number of its cause. */
export const foldersOfDrill = (id: string): Folders => foldersOfExercise(id.replace(/-\d+$/, ''));

/** A guide's runs also read the guides that its variants follow, and those to which any of them leads on. */
export function foldersOfGuide(id: string): readonly string[] {
  const followed = (loadGuide(id).variants ?? []).flatMap(({ follow = [] }) => follow);
  const ids = new Set([id, ...followed.map(({ guide }) => guide)]);
  for (const read of ids) {
    const guide = loadGuide(read);
    if (!leadsOn(guide)) continue;
    for (const one of allInstructions(guide.instructions)) if (one.kind === 'link') ids.add(one.guide);
  }
  return [...ids].map((read) => `how-to/${read}`);
}

/** A listed folder that holds no exercise, such as `released`, may affect all of them. */
export function affected<Case>(
  cases: readonly Case[],
  foldersOf: (one: Case) => Folders,
  list: string | undefined,
): readonly Case[] {
  const listed = (list ?? '').split(',').flatMap((folder) => folder.trim() || []);
  const isExercise = (folder: string): boolean => yamlExercises().some((entry) => entry.folder === folder);
  if (listed.length === 0 || !listed.every(isExercise)) return cases;
  return cases.filter((one) => foldersOf(one)?.some((folder) => listed.includes(folder)) ?? true);
}

/** The cases to play. One skipped test stands for the others, because Vitest fails a suite without tests. */
export function selected<Case>(cases: readonly Case[], foldersOf: (one: Case) => Folders): readonly Case[] {
  const kept = affected(cases, foldersOf, process.env.TEST_EXERCISES);
  if (kept.length < cases.length) it.skip(`${cases.length - kept.length} cases outside TEST_EXERCISES`);
  return kept;
}

export const selectedLabs = <Lab extends { readonly id: string }>(labs: readonly Lab[]): readonly Lab[] =>
  selected(labs, ({ id }) => foldersOfExercise(id));

export const selectedDrills = (ids: readonly string[]): readonly string[] => selected(ids, foldersOfDrill);

export const selectedGuides = (ids: readonly string[]): readonly string[] => selected(ids, foldersOfGuide);
