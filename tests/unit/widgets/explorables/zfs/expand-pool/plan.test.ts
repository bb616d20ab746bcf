import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runSync } from '#course/base/task.ts';
import { taskOf } from '#course/models/expand-pool/change.ts';
import { planLayout } from '#course/models/expand-pool/plan.ts';
import {
  gameOfRequest,
  type PlanRequest,
  type PuzzleName,
  puzzleNames,
  puzzles,
} from '#course/models/expand-pool/plan-request.ts';
import { diskCatalogue, versions } from '#course/models/pool-setup/design.ts';
import { vdevKinds } from '#course/models/pool-setup/edit.ts';
import { diskCount, MAX_USED } from '#course/models/pool-setup/rows.ts';
import type { Lang } from '#i18n/language.ts';
import { factsOf } from '#widgets/explorables/zfs/expand-pool/facts.ts';
import { feedbackOf } from '#widgets/explorables/zfs/expand-pool/feedback.ts';
import { planCodec } from '#widgets/explorables/zfs/expand-pool/plan-link.ts';
import { planFeedback } from '#widgets/explorables/zfs/expand-pool/plan-text.ts';
import { ifValid } from '#widgets/explorables/zfs/expand-pool/settings.ts';
import { beginSearch } from '#widgets/explorables/zfs/expand-pool/usePlan.ts';
import { planOf } from '../../../../course/models/expand-pool/planned.ts';
import { toolOf } from './opened-tool.ts';

const settingsOf = (request: PlanRequest) => planCodec('', request).initial;
const search = (request: PlanRequest) => planLayout(gameOfRequest(request), request.wanted);

const plain = (text: string) => text.replace(/[\u00a0\u202f]/g, ' ');

/** The sentence and the three values that the tool shows. */
function summary(lang: Lang, request: PlanRequest): string[] {
  const tool = toolOf(lang, settingsOf(request));
  const { title, body } = feedbackOf(tool);
  return [`${title} ${body}`.trim(), ...factsOf(lang, tool.view).map(({ value }) => value)].map(plain);
}

/** Returns the plan's commands, or the rules that make it impossible. */
function outcome(request: PlanRequest): readonly string[] {
  const view = planOf(request);
  if ('rule' in view) return [view.rule];
  const { answer } = view;
  return answer.ok ? answer.steps.map(({ command }) => command) : answer.obstacles.map(({ rule }) => rule);
}

const expectedPlans: Readonly<Record<PuzzleName, readonly string[]>> = {
  grow: ['zpool add tank mirror sdc sdd mirror sde sdf mirror sdg sdh'],
  expand: [
    'zpool set feature@raidz_expansion=enabled tank',
    'zpool attach tank raidz1-0 sdd',
    'zpool attach tank raidz1-0 sde',
  ],
  'undo-mirror': ['zpool remove tank sdc'],
  'undo-raidz': ['plan.vdev-stays'],
  swap: ['zpool replace tank sda sdc', 'zpool replace tank sdb sdd', 'zpool online -e tank sdd'],
  parity: ['plan.parity-stays'],
};

describe('the puzzles of the course', () => {
  it.each(puzzleNames)('%s', (name) => {
    expect(outcome(puzzles[name])).toEqual(expectedPlans[name]);
  });

  it('the expansion is possible from 2.3 on, and is irreversible', () => {
    const request = { ...puzzles.expand, version: '2.3' } as const;
    expect(outcome(request)).toEqual(expectedPlans.expand);
    expect(summary('de', request)).toEqual([
      'Der Umbau braucht 3 Befehle.',
      '7,85 → 14,9 TB',
      'Eine beliebige Disk',
      'Nein',
    ]);
  });

  it('asks for an upgrade first if the version cannot expand a RAIDZ', () => {
    const request = { ...puzzles.expand, version: '2.2' } as const;
    expect(summary('en', request)[0]).toMatch(
      /Upgrade to Proxmox VE 9 first\. This requires at least OpenZFS 2\.3\.$/,
    );
  });

  it('a vdev is not removed if its data would not fit', () => {
    const full = { ...puzzles['undo-mirror'], used: 95 };
    expect(outcome(full)).not.toEqual(expectedPlans['undo-mirror']);
  });
});

describe('an invalid plan request', () => {
  it('is reported for a target that is empty or impossible', () => {
    expect(outcome({ ...puzzles.grow, wanted: [] })).toEqual(['request.no-data']);
    const narrow = { kind: 'raidz3', count: 2, sizes: [diskCatalogue.hdd4] } as const;
    expect(outcome({ ...puzzles.grow, wanted: [narrow] })).toEqual(['spec.too-few-devices']);
    const special = { ...puzzles.grow.start[0], purpose: 'special' } as const;
    const old = { ...puzzles.grow, version: '0.7', wanted: [...puzzles.grow.start, special] } as const;
    expect(outcome(old)).toEqual(['request.no-special']);
  });
});

const sizes = fc.array(fc.constantFrom(...Object.values(diskCatalogue), 6e12), {
  minLength: 1,
  maxLength: 2,
});
const count = fc.integer({ min: 1, max: 8 });
const vdevRows = fc.array(
  fc.oneof(
    { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom(...vdevKinds), count, sizes }) },
    fc.record({
      purpose: fc.constantFrom('special', 'log', 'cache', 'spare'),
      kind: fc.constant('stripe'),
      count,
      sizes,
    }),
  ),
  { maxLength: 4 },
);
const anyRequest: fc.Arbitrary<PlanRequest> = fc.record({
  version: fc.constantFrom(...versions),
  ashift: fc.constantFrom(9, 12),
  start: vdevRows,
  wanted: vdevRows,
  free: fc.array(fc.record({ count, sizes }), { maxLength: 4 }),
  used: fc.integer({ min: 0, max: MAX_USED }),
});

const openable = anyRequest.filter((request) => ifValid(settingsOf(request)) !== null);

describe('any plan request', () => {
  const codec = planCodec('from-a-to-b', puzzles.expand);

  it('round-trips through the link', async () => {
    await fc.assert(
      fc.property(openable, (request) => {
        fc.pre(request.wanted.length > 0);
        const settings = settingsOf(request);
        expect(codec.decode(codec.encode(settings))).toEqual(settings);
      }),
    );
  });

  it('keeps an empty target in the link', () => {
    expect(codec.decode(codec.encode(settingsOf({ ...puzzles.grow, wanted: [] }))).wanted).toEqual([]);
  });

  it('names each disk once', async () => {
    await fc.assert(
      fc.property(openable, (request) => {
        const task = taskOf(gameOfRequest(request), []);
        const names = [...task.start.flatMap(({ disks }) => disks), ...task.free].map(({ name }) => name);
        expect(new Set(names).size).toBe(names.length);
        expect(names).toHaveLength(diskCount([...request.start, ...request.free]));
      }),
    );
  });

  it('has an answer without unfilled placeholders, in both languages', async () => {
    const small = openable.filter(({ start, free }) => diskCount([...start, ...free]) <= 8);
    await fc.assert(
      fc.property(small, fc.constantFrom<Lang>('de', 'en'), (request, lang) => {
        const { title, body } = planFeedback(lang, planOf(request));
        expect(title + body).not.toMatch(/^$|\{\w+\}|undefined/);
      }),
      { numRuns: 60 },
    );
  });

  it.each([
    ['start', 'mirror.2'],
    ['start', 'mirror.49.hdd4'],
    ['start', 'mirror.2.0'],
    ['start', 'mirror.2.'],
    ['start', 'raidz9.2.hdd4'],
    ['start', 'mirror.-2.hdd4'],
    ['free', '1000000.hdd4'],
    ['wanted', 'x'],
    ['wanted', 'log.raidz1.3.hdd4'],
    ['wanted', 'cache.mirror.2.hdd4'],
    ['zfs', '3.0'],
    ['used', '96'],
    ['used', '-1'],
  ])('is rejected with %s:%s in the link', (name, value) => {
    expect(codec.decode({ [name]: value })).toBeNull();
  });
});

it('answers every preset at once, and defers a long search', () => {
  for (const puzzle of Object.values(puzzles))
    expect(beginSearch(search(puzzle))).toEqual(runSync(search(puzzle)));
  const mirror = (size: number) => ({ kind: 'mirror', count: 2, sizes: [size] }) as const;
  const large = search({
    ...puzzles.grow,
    start: [20e12, 4e12].map(mirror),
    free: [4e12, 1e12].map((size) => ({ count: 4, sizes: [size] })),
    wanted: [mirror(1e12), { kind: 'mirror', count: 3, sizes: [20e12, 1e12] }],
    used: 80,
  });
  expect(beginSearch(large)).toBeUndefined();
  expect(large.next().done).toBe(false);
});
