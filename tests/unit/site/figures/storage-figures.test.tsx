import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import type { Lang } from '../../../../src/i18n/language.ts';
import { VIEWS as checksum } from '../../../../src/site/figures/small/checksum/views.tsx';
import { VIEWS as limit } from '../../../../src/site/figures/small/limit/views.tsx';
import { VIEWS as pool } from '../../../../src/site/figures/small/pool/views.tsx';
import { VIEWS as raid } from '../../../../src/site/figures/small/raid/views.tsx';
import { VIEWS as snapshot } from '../../../../src/site/figures/small/snapshot/views.tsx';
import { viewOf } from '../../../../src/site/figures/small/view.ts';

const VIEWS = { ...raid, ...pool, ...checksum, ...snapshot, ...limit };

function htmlOf(name: string, lang: Lang): string {
  const View = viewOf('StorageFigure', VIEWS, name);
  return render(<View lang={lang} />);
}

const textOf = (html: string): string =>
  html
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim();

function statesOf(name: string, lang: Lang) {
  const states = htmlOf(name, lang).matchAll(
    /small-figure-picture[^>]*>(.*?)<p class="small-figure-caption"[^>]*>(.*?)<\/p>/g,
  );
  return [...states].map(([, picture = '', caption = '']) => ({
    picture: textOf(picture),
    caption: textOf(caption),
  }));
}

/** What the caption of each state says, in English and in German. */
const CAPTIONS: Readonly<Record<string, readonly (readonly [RegExp, RegExp])[]>> = {
  'read-error': [
    [/gets €49/, /erhält 49 €/],
    [/gets €49.*disk 2/, /erhält 49 €.*Disk 2/],
  ],
  'flipped-bit': [
    [/gets €49/, /erhält 49 €/],
    [/gets €17, and no error/, /erhält 17 € und keine Fehlermeldung/],
    [/€17 or €49/, /17 € oder 49 €/],
  ],
  'write-hole': [
    [/3 and 5.*sum, 8/, /3 und 5.*Summe 8/],
    [/from 8 to 9/, /von 8 auf 9/],
    [/4 instead of 5/, /4 statt 5/],
  ],
  mirror: [[/sda and sdb.*A and B/, /sda und sdb.*A und B/]],
  pool: [
    [/A and C are on mirror-0/, /A und C liegen auf mirror-0/],
    [/keeps running/, /läuft weiter/],
    [/is lost.*A and C were/, /ist verloren.*A und C lagen/],
  ],
  zvol: [[/vm-100-disk-0.*B and D on mirror-1/, /vm-100-disk-0.*B und D auf mirror-1/]],
  detect: [
    [/writes €49.*#6427/, /schreibt 49 €.*#6427/],
    [/€17.*#6427/, /17 €.*#6427/],
    [/notices.*#0398 instead of #6427/, /bemerkt.*#0398 statt #6427/],
  ],
  repair: [
    [/notices/, /bemerkt/],
    [/gets €49.*#6427/, /erhält 49 €.*#6427/],
    [/€49 again/, /wieder 49 €/],
  ],
  scrub: [
    [/unnoticed/, /unbemerkt/],
    [/all 6 copies/, /alle 6 Kopien/],
  ],
  write: [
    [/A, B and C/, /A, B und C/],
    [/A, B′ and C/, /A, B′ und C/],
  ],
  snapshot: [
    [/copies no blocks/, /kopiert keinen Block/],
    [/holds 4 blocks/, /4 Blöcke belegt/],
  ],
  send: [
    [/sends A, B and C/, /sendet A, B und C/],
    [/behind/, /Rückstand/],
    [/Only B′ travels/, /Nur B′ wird/],
  ],
  fill: [
    [/one piece/, /eine einzige Lücke/],
    [/one piece/, /eine einzige Lücke/],
    [/7 pieces/, /7 Stücke/],
  ],
  shrink: [
    [/removes mirror-1.*B and D/, /entfernt mirror-1.*B und D/],
    [/refuses/, /lehnt es ab/],
  ],
  grow: [
    [/holds 4 TB/, /fasst 4 TB/],
    [/grows to 6 TB/, /wächst auf 6 TB/],
    [/stays at 4 TB/, /bleibt bei 4 TB/],
    [/grows to 6 TB/, /wächst auf 6 TB/],
  ],
};

describe.each(['en', 'de'] as const)('the storage figures in %s', (lang) => {
  it.each(Object.keys(VIEWS))('%s states its results', (name) => {
    expect(statesOf(name, lang).map(({ caption }) => caption)).toEqual(
      CAPTIONS[name]?.map(([en, de]) => expect.stringMatching(lang === 'en' ? en : de)),
    );
  });

  it('fill every placeholder and repeat no id', () => {
    const html = Object.keys(VIEWS)
      .map((name) => htmlOf(name, lang))
      .join('');
    const ids = html.match(/ id="[^"]*"/g) ?? [];
    expect(html).not.toMatch(/[{}]|undefined|NaN/);
    expect(new Set(ids).size).toBe(ids.length);
  });
});

it.each([
  ['flipped-bit', 1, /€17 0 0 0 1 0 0 0 1 Disk 1 €49 0 0 1 1 0 0 0 1 Disk 2/],
  ['write-hole', 1, /4 new Disk 1 \+ 5 data Disk 2 ≠ 8 parity/],
  ['repair', 0, /^VM 100 · Shop ZFS/],
  ['repair', 2, /€49 [01 ]+Disk 1 €49 [01 ]+Disk 2 repaired/],
  ['scrub', 0, /4 of 6 copies checked.*unnoticed/],
  ['scrub', 1, /6 of 6 copies checked.*repaired/],
  ['write', 1, /A free C B′/],
  ['snapshot', 0, /A B C free Snapshot 0 extra blocks/],
  ['snapshot', 1, /A B C B′ Snapshot 1 extra block$/],
  ['send', 1, /PMX1 pool: tank A B B′ C .* PMX2 pool: tank A B C .* out of date/],
  ['shrink', 0, /A C B D sda A C B D sdb removed sdc sdd/],
])('the picture of %s in state %i agrees with its caption', (name, state, expected) => {
  expect(statesOf(name, 'en')[state]?.picture).toMatch(expected);
});
