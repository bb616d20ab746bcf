import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compactJson, prettyJson } from '#shell/pve-cli/perl-json.ts';
import { fractionText } from '#shell/pve-cli/renderers.ts';
import { formatTable } from '#shell/pve-cli/table.ts';
import { yamlText } from '#shell/pve-cli/yaml.ts';
import { bytesText, durationText } from '#simulator/os/format.ts';

const NODES = `┌──────┬────────┬───────┬───────┬────────┬───────────┬──────────┬─────────────────┬────────────┐
│ node │ status │   cpu │ level │ maxcpu │    maxmem │      mem │ ssl_fingerprint │     uptime │
╞══════╪════════╪═══════╪═══════╪════════╪═══════════╪══════════╪═════════════════╪════════════╡
│ pve1 │ online │ 1.27% │       │      4 │ 15.62 GiB │ 3.11 GiB │ A1:B2:…:F0      │  1h 12m 5s │
├──────┼────────┼───────┼───────┼────────┼───────────┼──────────┼─────────────────┼────────────┤
│ pve2 │ online │ 0.94% │       │      4 │ 15.62 GiB │ 2.87 GiB │ 0C:44:…:9E      │ 1h 11m 47s │
└──────┴────────┴───────┴───────┴────────┴───────────┴──────────┴─────────────────┴────────────┘
`;
const NUMBERS = ['cpu', 'maxcpu', 'maxmem', 'mem', 'uptime'];
const STYLE = { hasBorder: true, hasHeader: true, isUtf8: true };

/** The cells of a table with a border. */
function cellsOf(table: string): string[][] {
  const rows = table.split('\n').filter((line) => line.startsWith('│'));
  return rows.map((line) =>
    line
      .split('│')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

describe('a table of the Proxmox VE tools', () => {
  const [titles = [], ...rows] = cellsOf(NODES);
  const columns = titles.map((title) => ({ title, isNumber: NUMBERS.includes(title) }));

  it('matches the real output', () => {
    expect(formatTable(columns, rows, STYLE)).toBe(NODES);
  });

  it('is truncated to the terminal width', () => {
    const cut = NODES.split('\n').map((line) => [...line].slice(0, 80).join(''));
    expect(formatTable(columns, rows, { ...STYLE, width: 80 })).toBe(cut.join('\n'));
  });

  it('can be drawn without border and header, and in ASCII', () => {
    const [first = []] = rows;
    expect(formatTable(columns, [first], { ...STYLE, hasBorder: false, hasHeader: false })).toBe(
      'pve1 online 1.27%            4 15.62 GiB 3.11 GiB A1:B2:…:F0      1h 12m 5s\n',
    );
    expect(formatTable(columns.slice(0, 2), [['pve1', 'online']], { ...STYLE, isUtf8: false })).toBe(
      '+------+--------+\n| node | status |\n+======+========+\n| pve1 | online |\n+------+--------+\n',
    );
  });

  it('spreads a multi-line cell over several lines', () => {
    const table = formatTable(
      [
        { title: 'a', isNumber: false },
        { title: 'b', isNumber: true },
      ],
      [['x\ny', '1']],
      STYLE,
    );
    expect(cellsOf(table)).toEqual([
      ['a', 'b'],
      ['x', '1'],
      ['y', ''],
    ]);
  });

  it('is empty without rows', () => {
    expect(formatTable(columns, [], STYLE)).toBe('');
  });
});

describe('human-readable values', () => {
  it('are rounded and get their unit', () => {
    expect([0, 1023, 1024, 16_772_034_888, 2 ** 60].map((bytes) => bytesText(bytes))).toEqual([
      '0.00 B',
      '1023.00 B',
      '1.00 KiB',
      '15.62 GiB',
      '1024.00 PiB',
    ]);
    expect([0, 59, 4325, 3600, 90_061, 604_800].map(durationText)).toEqual([
      '0s',
      '59s',
      '1h 12m 5s',
      '1h',
      '1d 1h 1m 1s',
      '1w',
    ]);
    expect(fractionText(0.01268)).toBe('1.27%');
  });
});

describe('machine-readable output', () => {
  const data = fc.jsonValue({ maxDepth: 3, stringUnit: 'grapheme-ascii' });

  it('round-trips through JSON.parse', async () => {
    await fc.assert(
      fc.property(data, (value) => {
        const plain: unknown = JSON.parse(JSON.stringify(value));
        expect(JSON.parse(compactJson(plain))).toEqual(plain);
        expect(JSON.parse(prettyJson(plain))).toEqual(plain);
      }),
    );
  });

  it('has sorted keys in JSON and YAML', () => {
    expect(compactJson({ b: 1, a: [{ d: 'x', c: undefined }] })).toBe('{"a":[{"d":"x"}],"b":1}');
    expect(yamlText([{ version: '9.1', nodes: ['a'], none: [] }])).toBe(
      "---\n- nodes:\n  - a\n  none: []\n  version: '9.1'\n",
    );
    const odd = { a: '', b: 'null', c: '- x', d: 'x: y', e: "it's #1", f: null, g: { h: 0 }, i: '1e3' };
    expect(yamlText(odd)).toBe(
      "---\na: ''\nb: 'null'\nc: '- x'\nd: 'x: y'\ne: 'it''s #1'\nf: ~\ng:\n  h: 0\ni: '1e3'\n",
    );
    expect(yamlText([])).toBe('--- []\n');
  });
});
