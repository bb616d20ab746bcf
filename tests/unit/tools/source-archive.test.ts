import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { filesBelow } from '#tools/check/files.ts';
import { skippedDataNotices } from '#tools/test/outside-data.ts';

it('lists source files outside a git checkout', () => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, 'sub'));
  for (const name of ['a.ts', 'b.md', 'sub/c.ts']) writeFileSync(join(root, name), '');
  expect(filesBelow([root], /\.ts$/).map((path) => path.slice(root.length))).toEqual(['/a.ts', '/sub/c.ts']);
});

it('prints a notice about external test data only when it is missing', () => {
  expect(skippedDataNotices({ HA_RECORDINGS: 'no/such/folder' })).toEqual([
    expect.stringMatching(/pve-ha-manager.*HA_RECORDINGS names 'no\/such\/folder'/),
    expect.stringContaining('PASTE_SAMPLES is not set'),
    expect.stringContaining('PVE_CLI_SCHEMA is not set'),
  ]);
  expect(
    skippedDataNotices({ HA_RECORDINGS: 'tests', PASTE_SAMPLES: 'tests', PVE_CLI_SCHEMA: 'package.json' }),
  ).toEqual([]);
});
