/**
 * Checks types with TypeScript 7. Code may use only what exists where it runs, so there is a project for each such
 * place. The projects import each other's files, and `tsc` would check those again in each one.
 */
import { resolve } from 'node:path';
import { API, type Diagnostic, formatDiagnostics, type Program } from '@typescript/native/async';
import { extractComponentScripts } from './component-scripts.ts';
import type { CheckResult } from './sizes.ts';

/** A file is checked in the first project that includes or imports it. */
const PROJECTS = [
  {
    config: 'tools/check/no-dom/tsconfig.json',
    place: 'in the oldest supported browsers and in Node, without the DOM',
  },
  { config: 'tools/check/pages/tsconfig.json', place: 'in the oldest supported browsers' },
  { config: 'tsconfig.json', place: 'in Node' },
];

async function errorsIn(program: Program, files: readonly string[]): Promise<Diagnostic[]> {
  return [
    ...(await program.getConfigFileParsingDiagnostics()),
    ...(await program.getProgramDiagnostics()),
    ...(await program.getSyntacticDiagnostics(files)),
    ...(await program.getSemanticDiagnostics(files)),
  ];
}

export async function checkTypes(): Promise<CheckResult> {
  extractComponentScripts();
  await using api = new API({ cwd: resolve() });
  const snapshot = await api.createSnapshot({ openProjects: PROJECTS.map(({ config }) => resolve(config)) });
  const checked = new Set<string>();
  const problems: string[] = [];
  for (const { config, place } of PROJECTS) {
    const program = snapshot.getConfiguredProject(resolve(config))?.program;
    if (!program) throw new Error(`TypeScript could not open ${config}.`);
    const files = (await program.getSourceFileNames()).filter(
      // Each project must pass the file that tests its settings.
      (file) =>
        !file.includes('/node_modules/') && (!checked.has(file) || file.endsWith('/oldest-browsers.ts')),
    );
    for (const file of files) checked.add(file);
    const errors = formatDiagnostics(await errorsIn(program, files), api).trimEnd();
    if (errors) problems.push(`This code must run ${place}:`, ...errors.split('\n'));
  }
  return { ok: problems.length === 0, lines: [`${checked.size} files`, ...problems] };
}
