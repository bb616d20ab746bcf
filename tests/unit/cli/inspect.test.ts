import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { main } from '#cli/main.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-inspect-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());

async function inspect(content: string | Uint8Array, ...options: string[]) {
  const file = join(folder, 'paste.txt');
  writeFileSync(file, content);
  const printed: string[] = [];
  for (const stream of ['log', 'error'] as const)
    vi.spyOn(console, stream).mockImplementation((line) => printed.push(line));
  return { code: await main(['inspect', file, ...options]), output: printed.join('\n') };
}

it('prints only JSON with --facts, also for UTF-16', async () => {
  const { code, output } = await inspect(
    Buffer.from('\uFEFFquorum OK\r\nlrm a (idle)\r\n', 'utf16le'),
    '--facts',
  );
  expect([code, JSON.parse(output)]).toEqual([0, { nodes: [{ name: 'a' }], quorate: true }]);
});

it('says to save a file in another encoding as UTF-8', async () => {
  const { code, output } = await inspect(Buffer.from(`# Büro\n${EXAMPLE}`, 'latin1'));
  expect(code).toBe(1);
  expect(output).toContain('save it as UTF-8');
});

it('prints the report with changed assumptions', async () => {
  const { code, output } = await inspect(EXAMPLE, '--assume', 'hasQdevice=false');
  expect(code).toBe(0);
  expect(output).toContain('This is a simulation');
  expect(output).toContain('Two votes without a QDevice');
  expect(output).toMatch(/Node atlas\n +Quorum: lost/);
  expect(output).toMatch(
    /Provisional: so far.*\nVerdict: Action needed\n {2}Found: .*\n {2}Worst downtime: .*\n {2}Worst data loss: .*\nNever checked: .*\nRisks\n.*\nNot checked\n.*\nWhat happens.*\nNodes\n/s,
  );
});

it('prints every row with every running guest with --json', async () => {
  const { code, output } = await inspect(EXAMPLE, '--json');
  const { verdict, dataDate, risks, notChecked, failures } = JSON.parse(output);
  expect(JSON.parse(output).neverChecked).toContainEqual({ text: 'MTU' });
  expect([code, verdict, dataDate, notChecked]).toEqual([0, 'risks', '2026-03-02', []]);
  expect(risks.find(({ id }) => id === 'noReplica')).toMatchObject({
    text: expect.stringContaining('mail (102)'),
    fix: expect.stringMatching(/room.*Replication → Add/),
    commands: [{ node: 'boreas', line: expect.stringContaining('pvesr create-local-job 102-0') }],
    link: '/en/dual-node/replication/',
  });
  expect(risks.find(({ id }) => id === 'oneLink').commands[0]).toMatchObject({
    node: 'atlas',
    line: 'systemctl stop pve-ha-lrm',
  });
  expect(failures.filter(({ kind }) => kind === 'disk')).toHaveLength(5);
  const boreas = failures.find(({ kind, node }) => kind === 'node' && node === 'boreas');
  expect([boreas.quorum, ...boreas.guests.map(({ id, outcome }) => `${id} ${outcome}`)]).toEqual([
    'holds',
    '100 runs',
    '101 runs',
    '102 down',
    '103 restarts',
  ]);
});

it.each([
  ['Dear diary', [], 'These are supported: pvecm status'],
  ['x'.repeat(6_000_000), [], 'larger than 5'],
  [EXAMPLE, ['--assume', 'links=0'], "'links=0' is not a valid assumption"],
  [EXAMPLE, ['--json', '--facts'], 'either --json or --facts'],
])('names the cause of refusal %#', async (content, options, message) => {
  expect(await inspect(content, ...options)).toEqual({ code: 1, output: expect.stringContaining(message) });
});
