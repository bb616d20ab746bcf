import { describe, expect, it } from 'vitest';
import { settingDeclarations } from '#shell/programs/guest/settings.ts';
import { setCommand } from '#shell/programs/qm/set.ts';
import { parseParameters } from '#shell/pve-cli/parameters.ts';
import { guestMemoryBytes } from '#simulator/guests/config.ts';
import { hasAgent, parseGuestConfigFile } from '#simulator/guests/config-text.ts';
import { parseDiskEntry } from '#simulator/guests/disks.ts';
import { startupOf } from '#simulator/guests/startup.ts';
import { parseDatacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { readSections, sectionWarnings } from '#simulator/pmxcfs/section-config.ts';
import { valueError } from '#simulator/settings/check.ts';
import { guestOption, guestOptions, optionProperties } from '#simulator/settings/guest-options.ts';
import { TEXT } from '#simulator/settings/schemas.ts';
import { parseSize, splitList } from '#simulator/settings/values.ts';

const SPELLINGS = [
  ...'1 yes Yes YES on ON true True'.split(' ').map((word) => [word, '1'] as const),
  ...'0 no No NO off OFF false False'.split(' ').map((word) => [word, '0'] as const),
];
const NO_BOOLEAN = "type check ('boolean') failed - got 'banana'";

describe.each(['qemu', 'lxc'] as const)('the options of %s', (type) => {
  const options = Object.entries(guestOptions(type));
  const command = { ...setCommand, arguments: [], options: settingDeclarations(type, 'create', {}) };

  it.each(options.filter(([, option]) => option.type === 'boolean'))(
    'reads every spelling of %s',
    (key, { setBy }) => {
      for (const [word, value] of SPELLINGS) {
        expect(parseGuestConfigFile(type, `${key}: ${word}\n`)).toMatchObject({
          file: { config: { [key]: value } },
          warnings: [],
        });
        if (setBy !== 'editor')
          expect(parseParameters(command, [`--${key}`, word])).toMatchObject({
            parameters: { text: { [key]: value } },
          });
      }
      const { file, warnings } = parseGuestConfigFile(type, `${key}: banana\n`);
      expect(warnings).toEqual([`unable to parse value of '${key}' - ${NO_BOOLEAN}`]);
      expect(file.config[key]).toBe(type === 'qemu' ? undefined : 'banana');
    },
  );

  const properties = options.flatMap(([name, option]) =>
    Object.entries(option.format?.properties ?? {})
      .filter(([, schema]) => schema.type === 'boolean')
      .map(([property]) => [name.replace('[n]', '0'), property, option] as const),
  );
  it.each(properties)('reads every spelling of %s.%s', (key, property, option) => {
    for (const [word, value] of SPELLINGS) {
      const text = `${property}=${word}`;
      expect(optionProperties(key, text, type)[property]).toBe(value);
      if (option.device === 'disk') expect(parseDiskEntry(key, text).options[property]).toBe(value);
    }
    expect(valueError(option, `${property}=banana`, key)).toContain(`\n${key}.${property}: ${NO_BOOLEAN}`);
  });
});

it.each([
  ['scsi0', 'a:1,ssd=1,ssd=0', 'duplicate key in comma-separated list property: ssd'],
  ['scsi0', 'a:1,ssd', 'duplicate key in comma-separated list property: file'],
  ['scsi0', 'a:1,ssd=', 'missing key in comma-separated list property'],
  ['scsi0', 'a:1,constructor=1', 'scsi0.constructor: property is not defined'],
  ['scsi0', 'a:1,discard=yes', "does not have a value in the enumeration 'ignore, on'"],
  ['net0', 'e1000,virtio=BC:24:11:00:00:01', "key alias 'model' is already defined"],
  ['net0', 'virtio,tag=5000', 'net0.tag: value must have a maximum value of 4094'],
  ['features', 'nesting', 'value without key, but schema does not define a default key'],
  ['agent', 'yes', "agent.enabled: type check ('boolean') failed - got 'yes'"],
  ['startup', 'first', 'unable to parse startup options'],
])('refuses %s: %s', (key, text, error) => {
  expect(valueError(guestOption(key) ?? TEXT, text, key)).toContain(error);
});

it('finds the default key in any position, with or without its name', () => {
  for (const text of ['ssd=1,a:1', 'ssd=1,,file=a:1,', 'volume=a:1'])
    expect(parseDiskEntry('scsi0', text).volume).toBe('a:1');
  expect(hasAgent({ agent: 'type=isa,enabled=On' })).toBe(true);
  expect(startupOf({ startup: 'up=5,2' })).toEqual({ order: 2, upS: 5 });
  expect(guestMemoryBytes({ memory: 'current=1024' })).toBe(2 ** 30);
});

it('reads lists and sizes', () => {
  expect(splitList(' a, b;c\td,')).toEqual(['a', 'b', 'c', 'd']);
  expect(['7', '1.5K', '1g', '1GB'].map(parseSize)).toEqual([7, 1536, undefined, undefined]);
});

it('accepts only 1, 0 and the bare name as a boolean in a section', () => {
  const text = 'dir: a\n\tdisable\n\tshared 0\n\nzfspool: b\n\tsparse yes\n';
  expect(readSections(text).map(({ properties }) => properties)).toEqual([{ disable: '1', shared: '0' }, {}]);
  expect(sectionWarnings(text)).toEqual([
    "line 6 (section 'b') - unable to parse value of 'sparse': type check ('boolean') failed - got 'yes'",
  ]);
});

it('drops a whole invalid line of datacenter.cfg', () => {
  expect(
    parseDatacenterConfig('migration_unsecure: Yes\ncrs: ha=static,ha-rebalance-on-start=banana\n'),
  ).toEqual({
    settings: { migration_unsecure: '1' },
    warnings: [expect.stringContaining(`crs.ha-rebalance-on-start: ${NO_BOOLEAN}`)],
  });
});
