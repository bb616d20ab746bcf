/** Every text gives the same figure for how long a failover takes, and that figure covers the simulator. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PLANNED_FAILOVER_MINUTES } from '#course/models/cluster/failover-seconds.ts';
import { BOOT_SECONDS, HA_TIMEOUTS, LOCK_SECONDS } from '#site/figures/worked/failover-plan.ts';
import { workedValue } from '#site/figures/worked/worked-values.ts';
import { failoverCase } from '#widgets/figures/failover-case.ts';
import { failoverRuns } from '../support/failover-runs.ts';

const PLANNED_SECONDS = PLANNED_FAILOVER_MINUTES * 60;
/** Shorter times are phases of a failover, and longer ones are repairs or limits. */
const PLAUSIBLE_SECONDS = { least: 100, most: 360 };

const NUMBER_WORDS: Readonly<Record<string, number>> = {
  two: 2,
  three: 3,
  four: 4,
  five: 5,
  six: 6,
  zwei: 2,
  drei: 3,
  vier: 4,
  fünf: 5,
  sechs: 6,
};
const NUMBER = String.raw`\d+(?:[.,]\d+)?|${Object.keys(NUMBER_WORDS).join('|')}`;
/** A time or a range of times. The groups are its start, its end and its unit. */
const DURATION = new RegExp(
  String.raw`(?<![\p{L}\d.,])(?:(${NUMBER})(?: (?:to|or|bis|oder) |[–-]))?(${NUMBER})[ -]?(min(?:ute[sn]?)?|s|seconds?|Sekunden)(?!\p{L})`,
  'giu',
);

/** Words that make a sentence one about the length of a failover. */
const FAILOVER =
  /failover|fails over|\bHA\b|restart|\bboot|respond|plan (?:for|with)|\bback (?:in|after|within|about)|Neustart|antwortet|planen Sie|zurück\b/i;
/** What precedes a time that is an interval, a limit or a measurement. */
const OTHER_BEFORE = /\b(?:every|alle|RTO|RPO|measured|gemessen\p{L}*)(?: (?:of|von|is|ist))? $/iu;
/** What follows a time that is an age or an amount of data. */
const OTHER_AFTER = /^ (?:old|ago|alt|of (?:data|orders)|an Daten)\b/i;

function secondsOf(number: string, unit: string): number {
  const value = NUMBER_WORDS[number.toLowerCase()] ?? Number(number.replace(',', '.'));
  return /^min/i.test(unit) ? value * 60 : value;
}

function statesOtherTime(sentence: string): boolean {
  return [...sentence.matchAll(DURATION)].some(({ 0: whole, 1: from, 2: to = '', 3: unit = '', index }) => {
    if (OTHER_BEFORE.test(sentence.slice(0, index))) return false;
    if (OTHER_AFTER.test(sentence.slice(index + whole.length))) return false;
    if (!from && secondsOf(to, unit) === LOCK_SECONDS && /\block\b/i.test(sentence)) return false;
    return [from ?? to, to]
      .map((number) => secondsOf(number, unit))
      .some(
        (time) =>
          time !== PLANNED_SECONDS && time >= PLAUSIBLE_SECONDS.least && time <= PLAUSIBLE_SECONDS.most,
      );
  });
}

/** The sentences that give a failover another length than the planned one. */
function deviationsIn(text: string): string[] {
  return text
    .replaceAll(/[\u00a0\u202f]/g, ' ')
    .replaceAll('*', '')
    .split(/\n|(?<=[.!?]) /)
    .filter((sentence) => FAILOVER.test(sentence) && statesOtherTime(sentence));
}

/** Sentences whose time means something else, by file and by a part of the sentence. */
const OTHER_MEANINGS: readonly { readonly file: string; readonly part: RegExp }[] = [
  // The one sentence that derives the planned time from the failover that the figures show.
  { file: 'live-demo/failure.mdx', part: /mttr\/planned\.minutes/ },
  // A company's RTO.
  { file: 'en/stages/choosing.mdx', part: /needs its database back within five minutes/ },
  // How long to wait when a cluster starts up.
  { file: 'how-to/shut-down-cluster.mdx', part: /^(?:After two minutes|Nach zwei Minuten)/ },
  { file: 'how-to/update-node.mdx', part: /^(?:Let two minutes pass|Lassen Sie nach dem Booten)/ },
  // A planned reboot.
  { file: 'picture-guests.de.json', part: /maintenance\.question/ },
  // How long a node waits for its HA lock.
  { file: 'docs/how-to/error-messages.mdx', part: /^Nach einem Neustart oder Fencing/ },
];

/** Retired questions and released labs keep their wording, because stored answers refer to it. */
const FILES = globSync(['content/**/*.{mdx,md,yaml}', 'content/i18n/*.json', 'labs/**/{de,en}.yaml']).filter(
  (path) => !/\/(?:retired|released)\/|old-anchors/.test(path),
);

describe('the failover time', () => {
  const found = FILES.flatMap((path) =>
    deviationsIn(readFileSync(path, 'utf8')).map((sentence) => ({ path, sentence })),
  );
  const excuses = (
    { file, part }: (typeof OTHER_MEANINGS)[number],
    { path, sentence }: (typeof found)[number],
  ) => path.endsWith(file) && part.test(sentence);

  it('is the same in lessons, slides, labs, guides, questions, cards, glossary and interface', () => {
    expect(FILES).toEqual(
      expect.arrayContaining([
        'content/docs/en/from-vmware.mdx',
        'content/docs/how-to/after-failover.mdx',
        'content/quizzes/dual-node.yaml',
        'content/cards.yaml',
        'content/glossary.yaml',
        'content/i18n/landing.de.json',
        'labs/first-hour/en.yaml',
        'labs/drills/reboot/de.yaml',
      ]),
    );
    expect(found.filter((each) => !OTHER_MEANINGS.some((other) => excuses(other, each)))).toEqual([]);
  });

  it('has no stale exceptions', () => {
    expect(OTHER_MEANINGS.filter((other) => !found.some((each) => excuses(other, each)))).toEqual([]);
  });

  it('covers the slowest simulated failover and the boot, by less than a minute', () => {
    const slowest = Math.max(...failoverRuns.map(({ startedS }) => startedS)) + BOOT_SECONDS;
    expect(slowest).toBeLessThanOrEqual(PLANNED_SECONDS);
    expect(slowest).toBeGreaterThan(PLANNED_SECONDS - 60);
  });
});

it('gives lessons a range that begins with the failover of the figures', () => {
  const minutes = ['mttr/faster.count', 'mttr/planned.minutes'].map((name) => workedValue(name).value);
  expect(minutes).toEqual([Math.round(failoverCase(HA_TIMEOUTS).openS / 60), PLANNED_FAILOVER_MINUTES]);
});

describe('the scan', () => {
  it.each([
    'A failover takes two to three minutes.',
    'Ein Failover dauert zwei bis drei Minuten.',
    'It restarts them after two to three minutes, and they then have to boot.',
    'Planen Sie also mit zwei bis drei Minuten plus Bootzeit.',
    'A failover takes three to four minutes.',
    'A failover takes about **3.8\u00a0min**.',
    'Ein Failover dauert 3,8\u00a0min.',
    'HA takes 120 to 150\u00a0s.',
    'Der Gast antwortet nach 190 Sekunden wieder.',
    'Expect a 2–3 min failover.',
    'It brings the service back about five minutes after a failure.',
    'With replication every five minutes, a failover takes three minutes.',
  ])('catches “%s”', (sentence) => expect(deviationsIn(sentence)).toHaveLength(1));

  it.each([
    'A failover takes about four minutes.',
    'Ein Failover dauert etwa vier Minuten.',
    'The guest runs under HA and is replicated every five minutes.',
    'HA waits for the lock to expire, which takes 120 seconds.',
    'The failover loses three minutes of data.',
    'In this failover, you measured 172\u00a0s.',
    'The switches are off for three minutes.',
  ])('accepts “%s”', (sentence) => expect(deviationsIn(sentence)).toEqual([]));
});
