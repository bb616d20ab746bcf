/** Keeps the list of dangerous commands complete: each one on the site, also in words, is played or listed with a reason. */
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { LANGUAGES } from '#i18n/language.ts';
import { isAction, playsAction } from '#tools/content/dangerous-actions.ts';
import { dangerousIn, dangerousInProse, kindOf } from '#tools/content/dangerous-commands.ts';
import { parsePage, readPage } from '#tools/content/lesson-page.ts';
import { findDangerousCommands, inPage, LIST } from './places.ts';
import { covers, listed, nameOf, unlisted, unplayed } from './played.ts';
import { playedByMatrix } from './sections.ts';

const WHAT_TO_ADD = `Play each of these: in a guide with a <Played> in the same step whose script does it, elsewhere with a case in
cases.ts. Otherwise add "PLACE: [COMMAND OR ACTION]" under its reason to tests/unit/content/dangerous-commands/list.yaml`;

describe('the list of dangerous commands', () => {
  const found = findDangerousCommands();

  it('has every command and instruction on the site that no guide, lab or case plays', () => {
    const missing = unlisted(found).map((one) => nameOf(one) + (one.sentence ? ` (${one.sentence})` : ''));
    expect([...new Set(missing)], WHAT_TO_ADD).toEqual([]);
  });

  it('has nothing else', () => {
    const needed = unplayed(found);
    const stale = listed.filter((entry) => !needed.some((one) => covers(entry, one)));
    expect(stale.map(nameOf), 'Delete these from list.yaml: they are played, or gone').toEqual([]);
  });

  it.each(Object.entries(LIST.leftToGuide))(
    '%s is or links to a guide that plays its commands',
    (place, { guide, commands }) => {
      const script = playedByMatrix(guide);
      const [slug] = place.split('#');
      if (slug !== `how-to/${guide}`)
        for (const lang of LANGUAGES) expect(readPage(lang, slug).source).toContain(`/how-to/${guide}/`);
      expect(
        commands.filter((one) => !(isAction(one) ? playsAction(script, one) : script.includes(kindOf(one)))),
      ).toEqual([]);
    },
  );

  it.each(Object.entries(LIST.tested))('%s has its test', (_, { by }) => {
    expect(
      [by]
        .flat()
        .filter((path) =>
          ['test', 'slow.test'].every((kind) => !existsSync(`tests/unit/${path}.${kind}.ts`)),
        ),
    ).toEqual([]);
  });

  it.each([
    [
      'a sentence',
      'zfs/basics',
      'Run `zfs destroy -r tank/vm-100-disk-0` to make room.',
      'zfs destroy -r tank/vm-100-disk-0',
    ],
    ['plain text', 'zfs/basics', 'Then run zpool destroy on it.', 'zpool destroy'],
    ['a block', 'zfs/basics', '```sh\nls; wipefs -a /dev/sda\n```', 'wipefs -a /dev/sda'],
    ['a component', 'zfs/basics', '<Command on="PMX1" line="ssh PMX2 reboot" />', 'reboot'],
    [
      'a played command with another option',
      'zfs/basics',
      '`zpool create -f tank sda`',
      'zpool create -f tank sda',
    ],
    ['a guide', 'how-to/free-full-pool', '`zfs destroy -R tank`', 'zfs destroy -R tank'],
  ])('notices a new command in %s', (_, slug, text, command) => {
    expect(unplayed(inPage(parsePage('en', slug, text))).map(nameOf)).toEqual([`${slug}: ${command}`]);
  });
});

describe('a command counts as dangerous', () => {
  it.each([
    'zpool labelclear /dev/sda',
    'zpool unheard-of tank',
    'qm set 100 --delete scsi1',
    'echo b > /proc/sysrq-trigger',
    'ceph osd pool set data min_size 1',
    'systemctl restart corosync',
  ])('if it is %s', (command) => {
    expect(dangerousIn(`PMX1# ${command}`)).toEqual([command]);
  });

  it('unless it only reads or is a dry run', () => {
    expect(
      dangerousIn('zpool status | grep rm\nzfs destroy -nv tank@a\nzpool import\nls 2>/dev/null'),
    ).toEqual([]);
    expect(dangerousInProse('zpool does not write a boot loader, and `qm config` only reads.')).toEqual([]);
  });
});
