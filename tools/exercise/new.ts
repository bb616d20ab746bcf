/** Creates the folder of a new lab from a small template that passes `exercise check`. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { LESSONS } from '#site/course/course-map.ts';

const TEMPLATE = join(import.meta.dirname, 'template');

/**
 * Creates the lab's folder below `root` and returns instructions for the author.
 * @throws Error for a name that cannot be used or a lesson that does not exist.
 */
export function createLab(root: string, name: string, lesson: string): string {
  if (!/^[a-z][a-z\d-]{0,62}$/.test(name))
    throw new Error(
      `'${name}' cannot be a lab's name. Use lower-case letters, digits and hyphens, as in lose-a-disk.`,
    );
  if (!LESSONS.some(({ id }) => id === lesson))
    throw new Error(`There is no lesson '${lesson}' in content/course.yaml.`);
  const folder = join(root, name);
  if (existsSync(folder)) throw new Error(`${folder} exists already.`);
  mkdirSync(folder);
  for (const file of readdirSync(TEMPLATE)) {
    const text = readFileSync(join(TEMPLATE, file), 'utf8');
    writeFileSync(join(folder, file), text.replace('NAME', name).replace('LESSON', lesson));
  }
  return `Created ${folder}. Next:
  1. Edit its three files.
  2. Put <Lab id="${name}" /> in lesson ${lesson}, in each language.
  3. Run: npm run exercise -- check ${folder}`;
}
