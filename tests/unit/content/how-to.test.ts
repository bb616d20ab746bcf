import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { probesOf } from '#course/how-to/outline.ts';
import { guideOf } from '#site/exercises/catalog.ts';
import { CATALOG } from '#site/exercises/index.ts';
import { groupRuns } from '#site/how-to/applies-to.ts';
import { excerpt } from '#site/how-to/excerpt.ts';
import { loadGuide, runContext, templatesOf } from '#site/how-to/files.ts';
import { playedCommands } from '#site/how-to/play-guide.ts';
import { lintGuide } from '#tools/exercise/lint-guide.ts';

const SECTIONS = {
  de: /^(Symptom|Wann Sie das brauchen),Prüfen,Schritte,Kontrollieren,Was Sie nicht tun sollten(,|$)/,
  en: /^(Symptom|When you need this),Checks,Steps,Verify,What not to do(,|$)/,
};
const FOLDERS = { de: 'content/docs/how-to', en: 'content/docs/en/how-to' };
const exercises = CATALOG.filter(guideOf);

describe.each(['de', 'en'])('the how-to guides in %s', (lang) => {
  it('are exactly those that have an exercise', () => {
    const pages = globSync(`${FOLDERS[lang]}/*.mdx`).map((path) => basename(path, '.mdx'));
    expect(pages.sort()).toEqual(['index', 'error-messages', ...exercises.map(({ id }) => id)].sort());
    expect(exercises.map(guideOf)).toEqual(exercises.map(({ id }) => id));
  });

  it.each(exercises)('$id asks its checks, gives a verdict, and says its situation and time', ({ id }) => {
    const text = readFileSync(`${FOLDERS[lang]}/${id}.mdx`, 'utf8');
    for (const part of ['<Ask ', '<Verdict ', '\n  situation: ', '\n  time: ', '\n  downtime: '])
      expect(text).toContain(part);
  });

  it.each(exercises)('$id links only to checks and steps that it has', ({ id }) => {
    const text = readFileSync(`${FOLDERS[lang]}/${id}.mdx`, 'utf8');
    const anchors = [
      ...probesOf(loadGuide(id, lang)).map(({ key }) => `check-${key.replace('check:', '')}`),
      ...(text.match(/(?<=^##+ )Check[\w ]+\w/gm) ?? []).map((title) =>
        title.toLowerCase().replaceAll(' ', '-'),
      ),
    ];
    expect(anchors).toEqual(expect.arrayContaining(text.match(/(?<=\(#)check-[\w-]+/g) ?? []));
    expect(new Set(anchors).size).toBe(anchors.length);
  });

  it.each(exercises)('$id begins with the five sections and has no hand-written command block', ({ id }) => {
    const text = readFileSync(`${FOLDERS[lang]}/${id}.mdx`, 'utf8');
    expect([...text.matchAll(/^## (.+)$/gm)].map((match) => match[1]).join()).toMatch(SECTIONS[lang]);
    expect(text.replaceAll(/<NotSimulated[\s\S]*?<\/NotSimulated>/g, '')).not.toContain('```');
  });
});

it.each(exercises)(
  '$id has placeholders for all names, no command in prose, and matching languages',
  ({ id }) => {
    expect(lintGuide({ de: loadGuide(id, 'de'), en: loadGuide(id) })).toEqual([]);
  },
);

it('every `rules set` has `--resources`, which pve-ha-manager 5.1.2 and 5.1.3 demand', () => {
  const changes = exercises
    .flatMap(({ id }) => templatesOf(loadGuide(id)))
    .filter((command) => command.includes('ha-manager rules set'));
  expect(changes).not.toEqual([]);
  expect(changes.filter((command) => !command.includes(' --resources '))).toEqual([]);
});

describe('"Applies to"', () => {
  it('groups the runs by outcome, and links each stopped one to its check', () => {
    const outcomes = {
      example: {},
      container: { costs: ['outage'] },
      'no-ha': {},
      'zfs-root': { stoppedBy: 'boot !mirror', costs: ['outage'] },
      lost: { costs: ['data-loss', 'outage'] },
    };
    expect(groupRuns(outcomes, { en: { variants: { lost: { label: 'lost node' } } } }, 'en')).toMatchObject([
      { id: 'done', runs: [{ label: 'No HA' }] },
      { id: 'downtime', runs: [{ label: 'Containers' }] },
      { id: 'loss', runs: [{ label: 'Lost node' }] },
      { id: 'stopped', runs: [{ label: 'ZFS root', anchor: 'stop-boot-not-mirror' }] },
    ]);
  });

  it('names every cluster of the matrix', () => {
    const { matrix } = runContext();
    const [{ runs }] = groupRuns(Object.fromEntries(matrix.map(({ id }) => [id, {}])), {}, 'de');
    expect(runs).toHaveLength(matrix.length);
  });
});

describe('played commands', () => {
  it('have the output of the simulator', async () => {
    const [config] = await playedCommands('unlock-guest', 'en', 'check', ['qm config']);
    expect(config.output).toContain('lock: snapshot-delete');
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
