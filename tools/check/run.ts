/**
 * `npm run check`: runs all static checks. With `--styles PATH…`, it only lists what the style check counts there.
 * `npm run format` calls it with `--fix-imports`.
 */
import { spawn } from 'node:child_process';
import { checkImports, fixImports } from './imports.ts';
import { type CheckResult, checkSizes } from './sizes.ts';
import { checkSpelling } from './spelling.ts';
import { checkStyles, listOwnStyles } from './styles.ts';
import { checkTypes } from './types.ts';

const [option, ...paths] = process.argv.slice(2);
if (option === '--styles') {
  const listing = listOwnStyles(paths.length > 0 ? paths : ['src']);
  // A pipe is written asynchronously, and exiting at once would cut the listing short.
  await new Promise((resolve) => process.stdout.write(`${listing.join('\n')}\n`, resolve));
  process.exit();
}
if (option === '--fix-imports') {
  fixImports();
  process.exit();
}

/** Makes a check from a command. Reports its full output on failure, and its last line on success. */
function commandCheck(command: string, args: readonly string[]): () => Promise<CheckResult> {
  return () =>
    new Promise((resolve) => {
      const child = spawn(command, args, { shell: process.platform === 'win32' });
      const output: string[] = [];
      child.stdout.on('data', (chunk) => output.push(String(chunk)));
      child.stderr.on('data', (chunk) => output.push(String(chunk)));
      child.on('close', (code) => {
        const lines = output.join('').trimEnd().split('\n');
        resolve({ ok: code === 0, lines: code === 0 ? lines.slice(-1) : lines });
      });
    });
}

const npxCheck = (...args: string[]) => commandCheck('npx', args);
const astroCheck = (...args: string[]) => commandCheck('node', ['tools/astro/run.ts', ...args]);

let generatedTypes: Promise<CheckResult> | undefined;

/** Runs a check once Astro has written the types of the content to `.astro/`. */
const withGeneratedTypes = (check: () => Promise<CheckResult>) => async (): Promise<CheckResult> => {
  generatedTypes ??= astroCheck('sync')();
  const generated = await generatedTypes;
  return generated.ok ? check() : generated;
};

const CHECKS: readonly { name: string; run: () => CheckResult | Promise<CheckResult> }[] = [
  { name: 'types', run: withGeneratedTypes(checkTypes) },
  {
    // `astro check` needs TypeScript 6, which is slow, so it gets only the components.
    name: 'types of components',
    run: withGeneratedTypes(astroCheck('check', '--noSync', '--tsconfig', 'tools/check/tsconfig.astro.json')),
  },
  { name: 'format and lint', run: npxCheck('biome', 'check', '--error-on-warnings') },
  {
    name: 'layers and import cycles',
    run: npxCheck('depcruise', '--config', 'tools/check/layers.mjs', 'src', 'labs'),
  },
  { name: 'spelling of imports', run: checkImports },
  { name: 'unused code', run: npxCheck('knip', '--no-progress', '--no-config-hints') },
  { name: 'files that only tests use', run: npxCheck('knip', '--no-progress', '--production', '--files') },
  { name: 'file sizes', run: checkSizes },
  { name: 'shared styles', run: checkStyles },
  { name: 'lessons', run: async () => (await import('./lesson-words.ts')).checkLessonWords() },
  { name: 'questions', run: async () => (await import('./quizzes.ts')).checkQuizzes() },
  { name: 'spelling', run: checkSpelling },
];

/** The checks run in parallel, because most are separate single-threaded programs. */
const results = await Promise.all(CHECKS.map(async ({ name, run }) => ({ name, ...(await run()) })));

for (const { name, ok, lines } of results) {
  console.log(`${ok ? '✓' : '✗'} ${name}`);
  for (const line of lines) console.log(`    ${line}`);
}
const failed = results.filter(({ ok }) => !ok).length;
console.log(
  failed === 0 ? `All ${CHECKS.length} checks passed.` : `${failed} of ${CHECKS.length} checks failed.`,
);
process.exitCode = failed === 0 ? 0 : 1;
