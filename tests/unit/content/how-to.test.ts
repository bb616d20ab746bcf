import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { guideOf } from '../../../src/site/exercises/catalog.ts';
import { CATALOG } from '../../../src/site/exercises/index.ts';
import { excerpt } from '../../../src/site/how-to/excerpt.ts';
import { playedCommands } from '../../../src/site/how-to/play-guide.ts';
import { findPlayedSteps } from './played-in.ts';

const SECTIONS = {
  de: /^(Symptom|Wann Sie das brauchen),Prüfen,Schritte,Kontrollieren,Was Sie nicht tun sollten$/,
  en: /^(Symptom|When you need this),Checks,Steps,Verify,What not to do$/,
};
const FOLDERS = { de: 'content/docs/how-to', en: 'content/docs/en/how-to' };
const exercises = CATALOG.filter(guideOf);

describe.each(['de', 'en'])('the how-to guides in %s', (lang) => {
  it('are exactly those that have an exercise', () => {
    const pages = globSync(`${FOLDERS[lang]}/*.mdx`).map((path) => basename(path, '.mdx'));
    expect(pages.sort()).toEqual(['index', ...exercises.map(({ id }) => id)].sort());
    expect(exercises.map(guideOf)).toEqual(exercises.map(({ id }) => id));
  });

  it.each(exercises)('$id has the five sections and no hand-written command block', ({ id }) => {
    const text = readFileSync(`${FOLDERS[lang]}/${id}.mdx`, 'utf8');
    expect([...text.matchAll(/^## (.+)$/gm)].map((match) => match[1]).join()).toMatch(SECTIONS[lang]);
    expect(text.replaceAll(/<NotSimulated[\s\S]*?<\/NotSimulated>/g, '')).not.toContain('```');
  });
});

describe.each(exercises)('the guide $id', ({ id, source }) => {
  const [de, en] = ['de', 'en'].map((lang) =>
    findPlayedSteps(readFileSync(`${FOLDERS[lang]}/${id}.mdx`, 'utf8')),
  );

  it('shows the same commands in both languages, and covers every step that has commands', async () => {
    expect(de).toEqual(en);
    for (const { step, beginnings } of en)
      expect(await playedCommands(id, 'en', step, beginnings)).not.toEqual([]);
    const typing = source.file.steps.filter(({ solution }) => /^[\w? ]+#/m.test(solution ?? ''));
    expect(en.map(({ step }) => step)).toEqual(expect.arrayContaining(typing.map((step) => step.id)));
  });
});

describe('played commands', () => {
  it('have the output of the simulator', async () => {
    const [start] = await playedCommands('unlock-guest', 'en', 'check', ['qm start']);
    expect(start.output).toBe('VM is locked (snapshot-delete)');
  });

  it('throw for a step or command that the exercise lacks', async () => {
    await expect(playedCommands('unlock-guest', 'en', 'nothing')).rejects.toThrow("no step 'nothing'");
    await expect(playedCommands('unlock-guest', 'en', 'unlock', ['qm unlock', 'qm unlock'])).rejects.toThrow(
      "begins with 'qm unlock'",
    );
  });

  it('mark every gap in shortened output', () => {
    expect(excerpt('a\nb\nc\nd\ne\nf\n', [/c/, /f/])).toBe('[…]\nc\n[…]\nf');
    expect(excerpt('a\nb\n', [/c/])).toBe('a\nb');
  });
});
