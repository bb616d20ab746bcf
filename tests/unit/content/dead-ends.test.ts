/** Wherever a guide stops its reader, it cures the fault, leads to a cure, or hands the reader on. */
import { describe, expect, it } from 'vitest';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { guideFields } from '#site/how-to/schema.ts';
import { withVerifyText } from '#site/how-to/verify.ts';
import { elementsOf, nodesOf, parsePage, readPage } from '#tools/content/lesson-page.ts';
import { GUIDES } from './dangerous-commands/sections.ts';

/** Stops whose own words are the cure, or say that nothing is to be done. Their links only give the background. */
const CURED_IN_WORDS: Readonly<Record<string, readonly string[]>> = {
  'add-corosync-link': ['unreachable'],
  'add-node': ['!clustered', 'unreachable', 'two-links unreachable'],
  'move-to-new-pool': ['other-datasets | other-files', 'too-small', 'unused-disk', 'only-copy'],
  'replace-qdevice': ['odd'],
  'set-up-alerts': ['no-mail-server'],
  'start-without-quorum': ['unconfirmed'],
  'unlock-guest': ['hibernated'],
  'update-node': [
    'alone',
    'three-nodes has-rule !rule-fits',
    '!has-job !on-ceph',
    '!ha-hosts !has-job-there !kept-away !on-ceph | held',
    'local-parts',
  ],
};

function read(lang: Lang, id: string) {
  const { slug, source, frontMatter } = readPage(lang, `how-to/${id}`);
  // The shared final check is the same in every guide, so one of them stands for all.
  const text = id === 'update-node' ? withVerifyText(source, lang) : source;
  const elements = elementsOf(parsePage(lang, slug, text).tree);
  const closing = guideFields.parse(frontMatter).guide?.handOn;
  const handOns = elements.filter(({ name }) => name === 'HandOn').map(({ attributes }) => attributes);
  return { closing, handOns, stops: elements.filter(({ name }) => name === 'Stop') };
}

/** A link counts if it leads to a guide, an error message or a part of the same page. */
const leadsOn = ({ node }: ReturnType<typeof elementsOf>[number]): boolean =>
  elementsOf(node).some(({ name }) => name === 'Played' || name === 'HandOn') ||
  nodesOf(node, ['link']).some((link) => 'url' in link && /^(#|(\/en)?\/how-to\/)/.test(link.url));

describe.each(GUIDES)('the guide %s', (id) => {
  const pages = LANGUAGES.map((lang) => read(lang, id));

  it('has a way on at every Stop', () => {
    for (const { stops } of pages)
      expect(stops.filter((stop) => !leadsOn(stop)).map(({ attributes }) => attributes.if)).toEqual(
        CURED_IN_WORDS[id] ?? [],
      );
  });

  it('hands on at its end, and in the same way in both languages', () => {
    const [first, second] = pages.map(({ closing, handOns }) => [closing, ...handOns]);
    expect(first).toEqual(second);
    expect(first).not.toContain(undefined);
  });
});
