/**
 * Spell-checks all reader-facing text with CSpell, using its dictionaries and the course's word list for each
 * language.
 */

import { spawn } from 'node:child_process';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { wordListPath, wordListProblems } from '../spelling/words.ts';
import type { CheckResult } from './sizes.ts';

/** CSpell's findings in one language, as `file:line:column - Unknown word (…)`, then its own summary. */
function lint(lang: Lang): Promise<{ found: readonly string[]; summary: string }> {
  const cache = [
    '--cache',
    '--cache-strategy',
    'content',
    '--cache-location',
    `node_modules/.cache/cspell-${lang}`,
  ];
  const args = ['cspell', 'lint', '--config', `tools/spelling/${lang}.json`, '--no-progress', ...cache];
  return new Promise((resolve) => {
    const child = spawn('npx', args, { shell: process.platform === 'win32' });
    const output = { found: '', summary: '' };
    child.stdout.on('data', (chunk) => {
      output.found += String(chunk);
    });
    child.stderr.on('data', (chunk) => {
      output.summary += String(chunk);
    });
    child.on('close', (code) => {
      const found = output.found.split('\n').filter((line) => line !== '');
      // A crash of CSpell must not count as a pass.
      const hasCrashed = code !== 0 && found.length === 0;
      resolve({
        found: hasCrashed ? output.summary.split('\n') : found,
        summary: output.summary.trim().split('\n').at(-1) ?? '',
      });
    });
  });
}

/** Checks German and English in parallel. Reports each unknown word with its file and line. */
export async function checkSpelling(): Promise<CheckResult> {
  const results = await Promise.all(
    LANGUAGES.map(async (lang) => {
      const { found, summary } = await lint(lang);
      const hint =
        found.length === 0
          ? []
          : [`${lang}: correct the word, or add it to ${wordListPath(lang)} if it is right`];
      return { problems: [...found, ...hint, ...wordListProblems(lang)], summary: `${lang}: ${summary}` };
    }),
  );
  const problems = results.flatMap((one) => one.problems);
  return { ok: problems.length === 0, lines: [...results.map(({ summary }) => summary), ...problems] };
}
