import { globSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { GUIDES_FOLDER, loadGuide, pageFile } from '#site/how-to/files.ts';
import { claimsOf, falseClaims } from '#tools/conformance/pve/claims.ts';
import { unseenDeciders } from '#tools/conformance/pve/deciding.ts';
import { loadPveRecordings, parsePveRecording, VERIFY } from '#tools/conformance/pve/read.ts';
import unseen from './pve-unseen.json' with { type: 'json' };

const recordings = loadPveRecordings();
const slugs = globSync('*/exercise.yaml', { cwd: GUIDES_FOLDER }).map(dirname).sort();
const pageOf = (slug, lang) => readFileSync(pageFile(slug, lang), 'utf8');
const followedIn = (lang) => slugs.filter((slug) => /^ {2}followed: /m.test(pageOf(slug, lang)));

describe.each(['de', 'en'])('a guide that says it was tried on the real programs (%s)', (lang) => {
  it.each(followedIn(lang))(
    '%s has a recording or a note for each verdict, folded case and command',
    (slug) => {
      const claims = claimsOf(slug, loadGuide(slug, lang), pageOf(slug, lang), recordings);
      expect(falseClaims(claims)).toEqual([]);
      expect(claims.some(({ name, isUntried }) => name.startsWith('verdict') && !isUntried)).toBe(true);
    },
  );

  it('has a recording for each command of the shared final check', () => {
    const mdx = readFileSync(`content/how-to/verify.${lang}.mdx`, 'utf8');
    const claims = claimsOf(VERIFY, loadGuide('update-node', lang), mdx, recordings).filter(({ name }) =>
      name.startsWith('played'),
    );
    expect(claims.length).toBeGreaterThan(0);
    expect(falseClaims(claims)).toEqual([]);
  });
});

it('counts the same followed guides in both languages and in the manual', () => {
  expect(followedIn('de')).toEqual(followedIn('en'));
  const page = 'docs/simulator/conformance.md';
  expect(readFileSync(page, 'utf8').match(/\d+ of the \d+ guides/g), `Update ${page}`).toEqual([
    `${followedIn('en').length} of the ${slugs.length} guides`,
  ]);
});

it('has a real line for everything that a check looks for, or a reason', () => {
  const ids = unseenDeciders(recordings).map(({ id }) => id);
  expect(ids.sort()).toEqual(Object.keys(unseen).sort());
});

describe('the comparison of a page with its recordings', () => {
  const UNLOCK = '[1] PMX1# qm unlock 150\n= 0 after 1 s\n';
  const CLICKED = '[1] PMX1 web: Unlock\nsame: PMX1# qm unlock 150\n';
  const ELSEWHERE = '[1] guide: other\n';

  function problems({
    solution = '{node}# {qm} unlock {guest}',
    mdx = '<Played step="one" />',
    body = UNLOCK,
    name = 'sample/usual',
  }) {
    const guide = { lab: { id: 'sample', steps: [{ id: 'one', solution }] }, guide: { names: {} } };
    const text = `case: A case\nmachines: containers\nstart: pair\n\n[0] guide: sample\n${body}`;
    return falseClaims(claimsOf('sample', guide, mdx, [parsePveRecording(name, text)]));
  }

  it.each([
    ['a command with other names', {}],
    ['a command that was clicked here and typed elsewhere', { body: CLICKED + ELSEWHERE + UNLOCK }],
    ['a marked command without a recording', { mdx: '<Played step="one" untried />', body: '' }],
    [
      'a command in a marked case',
      { mdx: '<If is="a" summary="Rare" untried>\n<Played step="one" />\n</If>', body: '' },
    ],
    ['a followed verdict', { mdx: '<Verdict id="wait" />', body: '[1] followed: verdict wait\n' }],
  ])('accepts %s', (_, sample) => {
    expect(problems(sample)).toEqual([]);
  });

  it.each([
    ['an added option', { solution: '{node}# {qm} unlock {guest} --force' }, '--force'],
    ['a removed option', { body: UNLOCK.replace('150', '150 --force') }, 'unlock'],
    ['a command that failed', { body: UNLOCK.replace('= 0', '= 2') }, 'unlock'],
    ['a command that was only clicked', { body: CLICKED }, 'unlock'],
    ['a change that was made only in another guide', { body: ELSEWHERE + UNLOCK }, 'unlock'],
    ['a recording of the earlier run', { name: 'earlier/usual' }, 'unlock'],
    ['a power cut that was not made', { solution: '@ fault power-off {node}' }, 'power-off'],
    ['a verdict that was not followed', { mdx: '<Verdict id="wait" />' }, 'verdict wait'],
    ['a folded case that was not followed', { mdx: '<If is="a" summary="Rare" />' }, 'fold checks/a'],
    ['a recording that does not exist', { mdx: '<NotSimulated recording="sample/gone" />' }, 'sample/gone'],
    ['a mark on a recorded command', { mdx: '<Played step="one" untried />' }, 'remove'],
  ])('reports %s', (_, sample, words) => {
    expect(problems(sample)).toEqual([expect.stringContaining(words)]);
  });
});
