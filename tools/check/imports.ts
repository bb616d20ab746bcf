/**
 * Checks that each import has one spelling. It is relative within a layer, and names any other layer, as in
 * `#course/run/run.ts`. The layers are the `imports` of package.json.
 */
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { filesBelow } from './files.ts';
import type { CheckResult } from './sizes.ts';

/** Such as `{ name: '#course/', folder: 'src/course/' }`. */
const LAYERS = Object.entries(manifest.imports).map(([name, folder]) => ({
  name: name.replace('*', ''),
  folder: posix.normalize(folder.replace('*', '')),
}));

/** The path in `from './a.ts'`, `import './a.css'`, `import('#course/a.ts')` and `vi.mock('./a.ts')`. */
const IMPORTED_PATH = /(?<=(?:\b(?:from|import|module) |\b(?:import|vi\.\w+)\(\s*)')[.#][^'?\n]+/g;

/** The right spelling of `path` in `file`. A path that leads to no file, as in a test's sample text, stays as it is. */
function spelling(path: string, file: string): string {
  const named = LAYERS.find(({ name }) => path.startsWith(name));
  const target = named ? path.replace(named.name, named.folder) : posix.join(file, '..', path);
  if (!statSync(target, { throwIfNoEntry: false })?.isFile()) return path;
  const layer = LAYERS.find(({ folder }) => target.startsWith(folder));
  if (layer && !file.startsWith(layer.folder)) return target.replace(layer.folder, layer.name);
  const relative = posix.relative(posix.dirname(file), target);
  return relative.startsWith('../') ? relative : `./${relative}`;
}

export const withRightImports = (text: string, file: string): string =>
  text.replace(IMPORTED_PATH, (path) => spelling(path, file));

function misspeltFiles(): { file: string; corrected: string }[] {
  const exemptions = readFileSync(new URL('astro-exemptions.jsonc', import.meta.url), 'utf8');
  return filesBelow(['src', 'tools', 'tests'], /\.(tsx?|astro)$/)
    .filter((file) => !exemptions.includes(`"${file}"`) && !file.startsWith('tests/released/trainer-'))
    .flatMap((file) => {
      const text = readFileSync(file, 'utf8');
      const corrected = withRightImports(text, file);
      return corrected === text ? [] : [{ file, corrected }];
    });
}

export function fixImports(): void {
  for (const { file, corrected } of misspeltFiles()) writeFileSync(file, corrected);
}

export function checkImports(): CheckResult {
  const files = misspeltFiles().map(({ file }) => file);
  const advice =
    "Import another layer by its name, as in '#course/…', and a file of the same layer by a relative path. " +
    'npm run format corrects this.';
  return { ok: files.length === 0, lines: files.length === 0 ? [] : [...files, advice] };
}
