/** Finds the labs that are written in TypeScript. They name no lesson, so theirs is the one that shows their card. */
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

/** The id is read from the source, so that the list of labs is known without running any. */
export function findTypeScriptLabs(root: string): readonly TypeScriptLab[] {
  return globSync('*/lab.ts', { cwd: root }).map((path) => {
    const source = readFileSync(join(root, path), 'utf8');
    const id = /export const lab\b[^=]*=[\s\S]*?\bid: *['"]([^'"]+)['"]/.exec(source)?.[1];
    if (!id) throw new Error(`${join(root, path)} must export "const lab" with its id as the first field.`);
    return { id, kind: 'lab', folder: dirname(path), lesson: lessonShowing(id) };
  });
}
