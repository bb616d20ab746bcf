/** Plays each line of the cheat sheet on each cluster of the guides' matrix. */
import { describe, expect, it } from 'vitest';
import sheet from '#content/cheat-sheet.json' with { type: 'json' };
import { openCluster } from '#course/how-to/clusters.ts';
import { fillCommand, placeholdersIn } from '#course/how-to/fill-command.ts';
import { EXAMPLE_NAME, isGuestWord } from '#course/how-to/names.ts';
import { isReadOnly } from '#course/how-to/read-only.ts';
import { harmsSince } from '#course/how-to/run-variant.ts';
import type { MatrixCluster } from '#course/how-to/schema.ts';
import { runFrom } from '#course/judge/baseline.ts';
import { runContext } from '#site/how-to/files.ts';
import { openShell } from '../support/shell.ts';

const { matrix, wording } = runContext();
const entries = sheet.sections.flatMap<{ line: string; notes?: string[] }>(({ lines }) => lines);
const commands = entries.map(({ line }) => line);

/** The clusters that a note on the sheet rules out. PMX2, the target here, has no replica in `trio-one-replica`. */
const EXCLUDED: Readonly<Record<string, readonly string[]>> = {
  qdevice: ['pair', 'trio-one-replica', 'trio-two-replicas'],
  ha: ['no-ha'],
  target: ['trio-one-replica'],
  replicas: ['trio-one-replica'],
};

interface Result {
  readonly output: string;
  /** Whether the line or a task that it caused failed. */
  readonly hasFailed: boolean;
  readonly harms: readonly string[];
}

function typeOn({ start: cluster, values }: MatrixCluster, line: string): Result {
  const names: Record<string, unknown> = {
    ...values,
    guest: 100,
    job: '100-0',
    node: 'PMX1',
    target: 'PMX2',
  };
  const text = fillCommand(line, {
    type: names.type === 'ct' ? 'ct' : 'vm',
    valueFor: (name) => String(names[name]),
  });
  const start = openCluster(cluster).world;
  const simulation = runFrom(start);
  const { run } = openShell(simulation);
  const errors = run('PMX1', 'pvenode task list --errors').text;
  const { text: output, exitCode } = run('PMX1', text);
  const isRefused = exitCode !== 0;
  if (isReadOnly(text)) return { output, hasFailed: isRefused, harms: [] };
  simulation.apply({ kind: 'advance', ms: 300_000 });
  const hasFailed = isRefused || run('PMX1', 'pvenode task list --errors').text !== errors;
  return { output, hasFailed, harms: harmsSince(start, { simulation, wording }).map(({ id }) => id) };
}

describe.each(matrix)('the cheat sheet on $id', (cluster) => {
  it.each(entries)('$line', ({ line, notes = [] }) => {
    const { output, hasFailed, harms } = typeOn(cluster, line);
    expect(hasFailed, output).toBe(notes.some((note) => EXCLUDED[note]?.includes(cluster.id)));
    const announcesOutage =
      line.endsWith('--state stopped') || (notes.includes('restart') && cluster.values?.type === 'ct');
    expect(harms.filter((harm) => !(announcesOutage && harm === 'outage'))).toEqual([]);
  });

  it('takes no snapshot that Proxmox VE does not list', () => {
    const taken = commands.filter((line) => line.includes('snapshot')).map((line) => `${line} >/dev/null`);
    const lists = ['zfs list -H -t snapshot -o name | grep -v __replicate_', '{qm} listsnapshot {guest}'];
    expect(typeOn(cluster, [...taken, ...lists].join('; ')).output).toMatch(
      /^\S+-100-disk-0@before\n`-> before/,
    );
  });
});

describe('the cheat sheet', () => {
  it('has a field for each name, a text for each note and none of the example’s names', () => {
    const used = commands.flatMap(placeholdersIn).filter((name) => !isGuestWord(name));
    expect(new Set(used)).toEqual(new Set(Object.keys(sheet.names)));
    expect(new Set(entries.flatMap(({ notes = [] }) => notes))).toEqual(new Set(Object.keys(sheet.notes)));
    expect(commands.join()).not.toMatch(EXAMPLE_NAME);
  });

  it('shows how to leave maintenance mode', () => {
    expect(commands.join('\n').match(/(?<=node-maintenance ).*/g)).toEqual([
      'enable {node}',
      'disable {node}',
    ]);
  });
});
