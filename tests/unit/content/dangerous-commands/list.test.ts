/** Keeps the list of dangerous commands complete: each one on the site is played, or listed with the reason why not. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { actionsOf, allInstructions } from '../../../../src/course/how-to/guide.ts';
import { LANGUAGES } from '../../../../src/i18n/language.ts';
import { loadGuide } from '../../../../src/site/how-to/files.ts';
import { dangerousIn, dangerousInProse, kindOf } from '../../../../tools/content/dangerous-commands.ts';
import { parsePage, readPage } from '../../../../tools/content/lesson-page.ts';
import { CASES } from './cases.ts';
import { findDangerousCommands, GUIDES, inPage, LIST } from './places.ts';

function playedByMatrix(id) {
  const guide = loadGuide(id);
  return allInstructions(guide.instructions)
    .flatMap((one) => (one.kind === 'play' ? actionsOf(guide, one.step, one.prefixes) : []))
    .map(({ command }) => command?.text.replaceAll('{qm}', 'qm'))
    .join('\n');
}

/** A case may use other names than the page, but needs the same program, subcommand and options. */
function isPlayedByCase({ place, command }) {
  const words = [kindOf(command), ...(command.match(/ -\S+/g) ?? [])];
  const lines = CASES.filter(({ places }) => places.includes(place)).flatMap(({ lines }) => lines);
  return lines.some((line) => words.every((word) => line.includes(word)));
}

function isPlayed({ place, command }) {
  const guide = GUIDES.find((id) => place === `how-to/${id}`);
  if (guide && playedByMatrix(guide).includes(command)) return true;
  const exercise = `${place}/exercise.yaml`;
  const scripts = existsSync(exercise) ? readFileSync(exercise, 'utf8').replaceAll('{qm}', 'qm') : '';
  return scripts.includes(` ${kindOf(command)}`) || isPlayedByCase({ place, command });
}

const nameOf = ({ place, command }) => `${place}: ${command}`;
const listed = Object.values(LIST).flatMap((places) =>
  Object.entries(places).flatMap(([place, entry]) =>
    (entry.commands ?? entry).map((command) => nameOf({ place, command })),
  ),
);
const unplayed = (found) => [...new Set(found.filter((one) => !isPlayed(one)).map(nameOf))];

describe('the list of dangerous commands', () => {
  const found = findDangerousCommands();
  const needed = unplayed(found);

  it('has every command on the site that no guide, lab or case plays', () => {
    expect(needed.filter((name) => !listed.includes(name))).toEqual([]);
  });

  it('has nothing else', () => {
    expect(listed.filter((name) => !needed.includes(name))).toEqual([]);
  });

  it.each(Object.entries(LIST.leftToGuide))(
    '%s links to a guide that plays its commands',
    (slug, { guide, commands }) => {
      for (const lang of LANGUAGES) expect(readPage(lang, slug).source).toContain(`/how-to/${guide}/`);
      for (const command of commands) expect(playedByMatrix(guide)).toContain(kindOf(command));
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
    expect(unplayed(inPage(parsePage('en', slug, text)))).toEqual([`${slug}: ${command}`]);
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
