/** Every error message has one source, a cause and an anchor, and reads the same in both languages. */
import { describe, expect, it } from 'vitest';
import { readOutcomes } from '#site/how-to/files.ts';
import { messageAnchor } from '#site/how-to/messages.ts';
import { guideFields } from '#site/how-to/schema.ts';
import { elementsOf, readPage, slugsOf } from '#tools/content/lesson-page.ts';

type Lang = 'de' | 'en';

function guideMessages(lang: Lang) {
  return slugsOf(lang)
    .filter((slug) => slug.startsWith('how-to/'))
    .flatMap((slug) => {
      const { guide } = guideFields.parse(readPage(lang, slug).frontMatter);
      return (guide?.messages ?? []).map((message) => ({ ...message, guide: slug.slice('how-to/'.length) }));
    });
}

const attributesOf = (lang: Lang, component: string) =>
  elementsOf(readPage(lang, 'how-to/error-messages').tree)
    .filter(({ name }) => name === component)
    .map(({ attributes }) => attributes);

const ownEntries = (lang: Lang) =>
  attributesOf(lang, 'Message').map(({ id, source, title, texts = '' }) => ({
    id,
    source,
    hasTitle: Boolean(title),
    texts: [...texts.matchAll(/"([^"]+)"|'([^']+)'/g)].map(([, double, single]) => double ?? single),
  }));

const listedGuides = (lang: Lang) =>
  attributesOf(lang, 'MessageList').flatMap(({ guides }) => guides?.split(' ') ?? []);

const repeated = (items: readonly unknown[]) => items.filter((item, at) => items.indexOf(item) !== at);

describe.each(['de', 'en'] as const)('the error messages in %s', (lang) => {
  const ofGuides = guideMessages(lang);
  const own = ownEntries(lang);

  it('have one source each', () => {
    expect(repeated([...ofGuides.map(({ text }) => text), ...own.flatMap(({ texts }) => texts)])).toEqual([]);
  });

  it('have an anchor of their own', () => {
    const anchors = [...ofGuides.map(({ text }) => messageAnchor(text)), ...own.map(({ id }) => id)];
    expect(repeated(['', ...anchors])).toEqual([]);
  });

  it('have a cause if a guide cures them, and otherwise an upstream source', () => {
    expect(ofGuides.filter(({ cause }) => !cause?.endsWith('.'))).toEqual([]);
    expect(own.filter(({ source }) => !source?.startsWith('https://'))).toEqual([]);
  });

  it('have either a printed text or a title', () => {
    expect(own.filter(({ hasTitle, texts }) => hasTitle === texts.length > 0)).toEqual([]);
  });

  it('stand in one list if they are about a migration', () => {
    const sections = readPage(lang, 'how-to/error-messages').source.split(/^## /m);
    const migration = sections.find((section) => section.startsWith('Migration\n')) ?? '';
    const guides = /<MessageList guides="([^"]*)"/.exec(migration)?.[1].split(' ') ?? [];
    const printed = [
      ...own.filter(({ id }) => !migration.includes(`id="${id}"`)).flatMap(({ texts }) => texts),
      ...ofGuides.filter(({ guide }) => !guides.includes(guide)).map(({ text }) => text),
    ];
    expect(printed.filter((text) => /(cannot|can't) (live.)?migrate|on target node/i.test(text))).toEqual([]);
  });

  it('name only cases that the matrix has played', () => {
    const missing = ofGuides.flatMap(({ guide, cases }) =>
      cases
        .map((one) => (one.includes('/') ? one.split('/') : [guide, one]))
        .filter(([id, variant]) => !(variant in readOutcomes(id))),
    );
    expect(missing).toEqual([]);
  });

  it('include those of every guide, under one topic', () => {
    const listed = listedGuides(lang);
    expect(repeated(listed)).toEqual([]);
    expect(ofGuides.filter(({ guide }) => !listed.includes(guide))).toEqual([]);
  });
});

it('both languages list the same messages', () => {
  const printed = (lang: Lang) =>
    guideMessages(lang).map(({ guide, text, cases, unplayed }) => [guide, text, cases, Boolean(unplayed)]);
  expect(printed('de')).toEqual(printed('en'));
  expect(ownEntries('de')).toEqual(ownEntries('en'));
  expect(listedGuides('de')).toEqual(listedGuides('en'));
});

it('an anchor leaves out the names of the example, but not the kind of volume', () => {
  expect(messageAnchor("can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout")).toBe(
    'cant-lock-file-got-timeout',
  );
  expect(messageAnchor("volume 'tank/vm-100-cloudinit' already exists")).toBe(
    'volume-already-exists-cloudinit',
  );
});
