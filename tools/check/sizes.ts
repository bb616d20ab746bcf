/** Checks that no source file exceeds the line limit, to keep each file focused on one responsibility. */
import { readFileSync } from 'node:fs';
import { filesBelow } from './files.ts';

const MAX_LINES = 400;
/** Data tables, type declarations and configuration files may have any length. */
const EXEMPT_FILES = /(\.d\.ts|\/tables?\/|-table\.ts|\.config\.(ts|mjs))$/;

export interface CheckResult {
  readonly ok: boolean;
  readonly lines: readonly string[];
}

function sourceFiles(): string[] {
  return filesBelow(['src', 'labs', 'tools'], /\.(ts|tsx|astro|mjs|css)$/).filter(
    (file) => !EXEMPT_FILES.test(file),
  );
}

export function checkSizes(): CheckResult {
  const sized = sourceFiles().map((file) => ({
    file,
    lines: readFileSync(file, 'utf8').split('\n').length - 1,
  }));
  const problems = sized
    .filter(({ lines }) => lines > MAX_LINES)
    .map(({ file, lines }) => `${file} has ${lines} lines, more than ${MAX_LINES}: split it`);
  return { ok: problems.length === 0, lines: [`${sized.length} files`, ...problems] };
}
