import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { parseSync } from 'rolldown/utils';

/** The names that a module exports, including types, which `import()` cannot see. A broken re-export is left out. */
export function exportedNames(file: string): string[] {
  const { staticExports } = parseSync(file, readFileSync(file, 'utf8')).module;
  return staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ moduleRequest, importName, exportName }) => {
      if (!moduleRequest || importName.kind === 'All') return exportName.name ?? [];
      const available = exportedNames(createRequire(resolve(file)).resolve(moduleRequest.value));
      if (importName.kind === 'AllButDefault') return available;
      return available.includes(importName.name) ? exportName.name : [];
    });
}
