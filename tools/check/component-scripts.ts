/** Copies the components' `<script>` elements into files, so that the type check of page code finds them and their imports. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { filesBelow } from './files.ts';

const FOLDER = 'build/component-scripts';

/** Captures the code of a script that Astro bundles, which is one without attributes. */
const SCRIPT = /^\s*<script>(.*?)<\/script>/gms;

export function extractComponentScripts(): void {
  rmSync(FOLDER, { recursive: true, force: true });
  for (const file of filesBelow(['src'], /\.astro$/)) {
    const text = readFileSync(file, 'utf8');
    for (const [number, match] of [...text.matchAll(SCRIPT)].entries()) {
      // Empty lines keep the line numbers of errors right.
      const above = text.slice(0, text.indexOf('<script>', match.index)).replace(/[^\n]/g, '');
      const copy = `${FOLDER}/${file}.${number}.ts`;
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, `${above}${match[1]}\nexport {};\n`);
    }
  }
}
