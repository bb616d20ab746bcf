import { minifySync, transformSync } from 'rolldown/utils';
import type { Change } from './work.ts';

/** The JavaScript that runs, without types, comments and layout. Undefined if the source has a syntax error. */
function runningCode(path: string, source: string): string | undefined {
  const { code, errors } = transformSync(path, source, {
    tsconfig: false,
    typescript: { onlyRemoveTypeImports: true },
  });
  return errors.length > 0 ? undefined : minifySync('file.js', code, { compress: false, mangle: false }).code;
}

/** Whether a change touches only types, comments or layout. Code that imports the file then behaves as before. */
export function keepsCode({ path, before, after }: Change): boolean {
  if (!/\.tsx?$/.test(path) || before === undefined || after === undefined) return false;
  const code = runningCode(path, after);
  // Vitest reads `// @vitest-environment` and the like.
  return code !== undefined && code === runningCode(path, before) && !/@vitest-|@jsx/.test(before + after);
}
