import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outOfOrder } from '#tools/spelling/words.ts';

/** Returns the words that cspell rejects in a page and in a quiz. One call checks both, because its start takes seconds. */
function unknownWords(lang: 'de' | 'en', page: string, quiz: string) {
  const cwd = mkdtempSync(join(tmpdir(), 'quorate-spelling-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'page.mdx'), page);
  writeFileSync(join(cwd, 'quiz.yaml'), quiz);
  const args = [
    'lint',
    '--config',
    resolve(`tools/spelling/${lang}.json`),
    '--no-gitignore',
    'page.mdx',
    'quiz.yaml',
  ];
  const { stdout } = spawnSync(process.execPath, [resolve('node_modules/cspell/bin.mjs'), ...args], {
    cwd,
    encoding: 'utf8',
  });
  const wordsIn = (file: string) =>
    [...stdout.matchAll(new RegExp(`${file}:.*? word \\((.+?)\\)`, 'g'))].map(([, word]) => word);
  return { page: wordsIn('page.mdx'), quiz: wordsIn('quiz.yaml') };
}

const QUIZ = `- id: M9-Q9
  text:
    de: Was misst die Verfügbarkeit der Dienste?
    en: What does availability measure?
  options:
    - text: { de: 'Sie zählt Ausfälle', en: 'It counts outages' }
      why:
        de: >
          Das wäre Zuverlässigkeit,
          also Reliabilität.
        en: >
          That would be reliability,
          not a share.
`;

const SENTENCES = `import Xyzzy from '../xyzzy.ts';

<Misconception claim="Das ist flasch.">

Mit \`zfs xyzzy\` oder $\\mathrm{xyzzy}$, siehe [Beleg](/xyzzy/) und /etc/xyzzy.

</Misconception>

<Session start="xyzzy" lines={['PMX1# xyzzy -a', '@ advance 5s']} />
<Terminal scenario="xyzzy" question="Was giebt es?" />
`;

const WRONG_QUIZ = QUIZ.replace('Dienste', 'Dinste')
  .replace('Reliabilität', 'Reliabiltät')
  .replace('outages', 'outtages')
  .replace('a share', 'a shaer');

describe('the spelling check', () => {
  it('catches German typos, in compounds, short words and attributes, and reads no code and no English half', () => {
    const typos = [
      'Verfügberkeit',
      'Ausfalzeit',
      'Prüfsume',
      'Netzwekkarte',
      'dei',
      'ausser',
      'verfügbarkeit',
    ];
    const text = `Die ${typos.join(', ')} und Ausfallzeit, Prüfsumme, Netzwerkkarte, Nichtverfügbarkeit, Quorum.\n`;
    expect(unknownWords('de', text + SENTENCES, WRONG_QUIZ)).toEqual({
      page: [...typos, 'flasch', 'giebt'],
      quiz: ['Dinste', 'Reliabiltät'],
    });
  });

  it('catches English typos and American spelling, and reads no German half', () => {
    const typos = ['availabilty', 'teh', 'seperate', 'reslivered', 'behavior'];
    const text = `The ${typos.join(' and ')}, but availability, resilvered, behaviour, quorate and failover.\n`;
    expect(unknownWords('en', text, WRONG_QUIZ)).toEqual({ page: typos, quiz: ['outtages', 'shaer'] });
  });
});

describe('the word lists', () => {
  it('are checked for unsorted and duplicate words', () => {
    expect(outOfOrder('Corosync\nZFS\npmxcfs\n')).toEqual([]);
    expect(outOfOrder('ZFS\nCorosync\npmxcfs\n')).toEqual(['Corosync']);
    expect(outOfOrder('ZFS\nZFS\n')).toEqual(['ZFS']);
  });
});
