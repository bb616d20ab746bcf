/**
 * Finds the labs in the older TypeScript format. They do not name their lesson, so it is found by searching the
 * lessons for the lab's card.
 */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export interface TypeScriptLab {
  readonly id: string;
  readonly kind: 'lab';
  readonly folder: string;
  readonly lesson: string | undefined;
}

function lessonShowing(id: string): string | undefined {
  const pages = globSync('content/docs/*/*.mdx').map((path) => readFileSync(path, 'utf8'));
  const page = pages.find((text) => text.includes(`Lab id="${id}"`));
  return /^id: *['"]?(L[\d.]+)/m.exec(page ?? '')?.[1];
}

/**
 * Lists the `lab.ts` files in the folders of `root`. Each id is read from the source text, so that no lab has to be
 * imported.
 */
export function findTypeScriptLabs(root: string): readonly TypeScriptLab[] {
  return globSync('*/lab.ts', { cwd: root }).map((path) => {
    const source = readFileSync(join(root, path), 'utf8');
    const id = /export const lab\b[^=]*=[\s\S]*?\bid: *['"]([^'"]+)['"]/.exec(source)?.[1];
    if (!id) throw new Error(`${join(root, path)} must export "const lab" with its id as the first field.`);
    return { id, kind: 'lab', folder: dirname(path), lesson: lessonShowing(id) };
  });
}
