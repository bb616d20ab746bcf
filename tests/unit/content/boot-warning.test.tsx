/** Wherever a disk enters or leaves a pool, the reader must learn that `zpool` does not look after the boot loader. */

import { globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { NextMoves } from '#widgets/explorables/zfs/capacity-calculator/NextMoves.tsx';
import { ExpandPool } from '#widgets/explorables/zfs/expand-pool/ExpandPool.tsx';
import { EXTRAS } from '#widgets/explorables/zfs/expand-pool/extras.ts';
import FromAToB from '#widgets/explorables/zfs/expand-pool/FromAToB.tsx';
import RemoveCheck from '#widgets/explorables/zfs/expand-pool/RemoveCheck.tsx';
import { type Settings, toolCodec } from '#widgets/explorables/zfs/expand-pool/settings.ts';
import { htmlIn } from '../support/language.ts';

const COMMAND = /\bzpool (?:add|attach|detach|remove|replace|split)\b/;
const SOLUTION = /^( +)solution:.*(?:\n\1 .*)*/gm;
const BOOT_LOADER = /boot ?loader/i;
/** The warning itself, a widget that shows it, or a guide's own words with the link. */
const WARNING = /<(?:BootWarning|ExpansionGame|FromAToB|RemoveCheck)\b|\/how-to\/replace-boot-disk\//;
/** These name a command as a topic or as the subject of a man page, and tell nobody to run it. */
const ONLY_NAMED = /zfs-limits\/index\.mdx$|sources\/checking-sources\.mdx$|^labs\/check-claims\//;

const filesOf = (pattern: string) =>
  globSync(pattern)
    .map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(path, 'utf8') }))
    .filter(({ path }) => !ONLY_NAMED.test(path));

function expectWarnings(
  places: readonly { path: string; text: string }[],
  isWarned: (text: string) => boolean,
) {
  const withCommand = places.filter(({ text }) => COMMAND.test(text));
  expect(withCommand).not.toEqual([]);
  expect(withCommand.filter(({ text }) => !isWarned(text)).map(({ path }) => path)).toEqual([]);
}

const BOOT_POOL = { pool: 'rpool', disks: ['sda3', 'sdb3', 'sdc3'], vdevs: ['0'] };
const codecWith = (settings: Partial<Settings>) =>
  toolCodec('tool', { level: 'free', setup: EXAMPLE, version: '2.4', moves: [], ...settings });

describe('the boot loader warning', () => {
  const pages = filesOf('content/docs/**/*.mdx').filter(
    ({ path }) => !path.endsWith('replace-boot-disk.mdx'),
  );

  it('is on every page with such a command', () => expectWarnings(pages, (text) => WARNING.test(text)));

  it('is on every slide with such a command', () => {
    const slides = pages.flatMap(({ path, text }) =>
      (text.match(/<Slide\b.*?<\/Slide>/gs) ?? []).map((slide) => ({ path, text: slide })),
    );
    expectWarnings(slides, (text) => WARNING.test(text));
  });

  it('is in every guide that plays such a command, and in the one on full pools', () => {
    const slugs = filesOf('labs/how-to/*/exercise.yaml')
      .filter(
        ({ path, text }) => COMMAND.test(text.match(SOLUTION)?.join() ?? '') || path.includes('full-pool'),
      )
      .map(({ path }) => path.split('/')[2]);
    const guides = pages.filter(({ path }) => slugs.some((slug) => path.endsWith(`how-to/${slug}.mdx`)));
    expect(guides.filter(({ text }) => !WARNING.test(text) || !BOOT_LOADER.test(text))).toEqual([]);
    expect(guides.length).toBeGreaterThanOrEqual(3 * LANGUAGES.length);
  });

  it('is in every lab and drill that names such a command', () =>
    expectWarnings(filesOf('labs/{,drills/}*/{de,en}.yaml'), (text) => BOOT_LOADER.test(text)));

  it('is on every flash card and line of the cheat sheet with such a command', () => {
    const cards = readFileSync('content/cards.yaml', 'utf8').match(/(?<=back:\n).*\n.*/g) ?? [];
    const sheet =
      readFileSync('content/cheat-sheet.json', 'utf8').match(/"line":[^\n]*(?:\n *"[^\n]*)*/g) ?? [];
    const places = [...cards.flatMap((back) => back.split('\n')), ...sheet];
    expectWarnings(
      places.map((text) => ({ path: text, text })),
      (text) => BOOT_LOADER.test(text),
    );
  });

  it('is in every widget that prints such a command', () => {
    const sources = filesOf('src/widgets/explorables/**/*.{ts,tsx}');
    const prints = new RegExp(`${COMMAND.source}|\`zpool \\$|formatMove\\(|moveCommand\\(|PlanStep`);
    const folders = (pattern: RegExp) =>
      new Set(sources.filter(({ text }) => pattern.test(text)).map(({ path }) => dirname(path)));
    const printing = [...folders(prints)].filter((folder) => !folder.endsWith('fill-level'));
    expect(folders(/<BootWarning /)).toEqual(new Set(printing));
  });

  it.each(LANGUAGES)('is shown with its link by the pool tools in %s', (lang) => {
    for (const tool of [
      <FromAToB key="steps" lang={lang} puzzle="grow" />,
      <FromAToB key="new-pool" lang={lang} puzzle="parity" />,
      <RemoveCheck key="removal" lang={lang} />,
      // The page loads the extras when the reader opens "Before you change a real pool".
      <ExpandPool key="way" codec={codecWith({ question: 'add' })} extras={EXTRAS} />,
      <ExpandPool key="boot-pool" codec={codecWith({ names: BOOT_POOL, question: 'add' })} />,
      <NextMoves key="builder" design={presetDesigns['six-raidz2']} moves={[]} />,
    ]) {
      const [, text, link] = /boot-warning">(.*?)<a href="(.*?)"/.exec(htmlIn(lang, tool)) ?? [];
      expect(text, tool.key).toMatch(lang === 'de' ? /rpool.*Bootloader/ : /rpool.*boot loader/);
      expect(link).toBe(`${lang === 'de' ? '' : `/${lang}`}/how-to/replace-boot-disk/`);
    }
  });
});
