import { describe, expect, it } from 'vitest';
import { anonymise } from '#my-cluster/anonymise.ts';
import { COLLECT_COMMAND } from '#my-cluster/collect-command.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { risksOf } from '#my-cluster/risks/risks.ts';
import { assess, titleText } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { foundText } from '#my-cluster/sentences/verdict-text.ts';
import { EXAMPLE } from '#widgets/activities/my-cluster/example.ts';
import { clusterOf, facts, rowsOf } from './support.ts';

const text = myClusterTexts('en');
const example = clusterOf(EXAMPLE);

describe('the verdict', () => {
  const finding = (code, severity) => ({ title: text(`risk.${code}`), risk: { code, severity } });
  const sentence = (findings, gaps = []) => foundText(text, { findings, gaps, isFinished: true });

  it('names the worst risk', () => {
    expect(sentence([finding('loneDisk', 'critical'), finding('noBackup', 'warning')])).toBe(
      '1 critical risk and 1 warning, above all “A single disk can destroy a pool”',
    );
    expect(sentence([finding('noBackup', 'warning'), finding('evenVotes', 'note')])).toBe(
      '1 warning, “No backup job”',
    );
  });

  it.each(['de', 'en'] as const)('has three short, labelled lines in %s', (lang) => {
    for (const rows of [undefined, rowsOf(example)]) {
      const { lines } = assess(myClusterTexts(lang), example, rows);
      expect(new Set(lines.map(({ label }) => label)).size).toBe(3);
      for (const line of lines) expect(line.text.split(' ').length, line.text).toBeLessThan(20);
    }
  });

  it('adds caveats to an all-clear if there are notes', () => {
    expect(sentence([])).not.toContain('but');
    expect(sentence([finding('evenVotes', 'note'), finding('clientNetwork', 'note')])).toMatch(
      /but a failed cable or switch can cut guests off/,
    );
    expect(sentence([finding('evenVotes', 'note')])).toMatch(/no serious risk.*1 note$/);
  });

  it('says that it is a what-if when assumptions override the output', () => {
    expect(assess(text, clusterOf(EXAMPLE, { hasQdevice: false })).summary).toContain('what-if');
    expect(assess(text, example).summary).not.toContain('what-if');
    expect(sentence([], [{ kind: 'whatIf' }])).toMatch(/^no risk.*what-if/);
  });
});

describe('the list of unchecked topics', () => {
  const about = (paste: string, words: string) =>
    assess(text, clusterOf(paste)).notChecked.filter((each) => each.includes(words));

  it('describes an excerpt as incomplete, but not an absent output', () => {
    const excerpt = 'lrm a (idle)\nlrm b (active)\nservice vm:100 (b, started)';
    expect(about(excerpt, 'Whether HA is working')).toEqual([expect.stringContaining('only part')]);
    expect(about(excerpt, 'storage.cfg')).toEqual([expect.not.stringContaining('only part')]);
  });

  it('names lost indentation as the cause', () => {
    const rows = ['tank', 'mirror-0', 'sda', 'sdb', 'sdc'].map((name) => `${name} ONLINE 0 0 0`);
    const flat = ['pool: tank', 'state: ONLINE', 'config:', 'NAME STATE READ WRITE CKSUM', ...rows].join(
      '\n',
    );
    expect(about(flat, 'lost its indentation')).toEqual([expect.stringContaining('“tank”')]);
    expect(about(flat, 'ZFS pools (zpool status)')).toEqual([
      expect.stringContaining('for the reason above'),
    ]);
    expect(about(flat, 'not understood')).toEqual([]);
  });
});

it('recognises when the collecting command is pasted instead of its output', () => {
  expect(facts(COLLECT_COMMAND)).toBe('command');
  expect(facts(`root@a:~# ${COLLECT_COMMAND}\n`)).toBe('command');
  expect(facts(`${COLLECT_COMMAND}\n==== Quorate: start ====\nhello`)).toBe('unrecognised');
  expect(facts(' ')).toBe('empty');
});

it('warns of commands with replaced names, and titles such a report without a name', () => {
  const shared = { ...example, inventory: anonymise(example.inventory) };
  const fixOf = (cluster) =>
    assess(text, cluster, rowsOf(cluster)).findings.find(({ commands }) => commands.length > 0).fix;
  expect(fixOf(shared)).toContain('were replaced');
  expect(fixOf(example)).not.toContain('were replaced');
  expect([titleText(text, example), titleText(text, shared)]).toEqual([
    'Report for “office”',
    'Cluster report',
  ]);
});

it('raises the note on the storage network only for rows in which a guest hangs', () => {
  const risk = (cluster, code) => risksOf(cluster, rowsOf(cluster)).find((each) => each.code === code);
  // With one link, a node that loses its storage is fenced.
  expect(risk(example, 'storageNetwork')).toBeUndefined();
  const { rows } = risk(withFix(example, risk(example, 'oneLink')), 'storageNetwork');
  expect(rows).toContain('cable:boreas:eno1');
  expect(rows).not.toContain('cable:atlas:eno1');
});
