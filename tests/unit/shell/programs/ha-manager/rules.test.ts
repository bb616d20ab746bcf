import { describe, expect, it } from 'vitest';
import { haCluster, SETTLED_MS } from './ha-cluster.ts';

const ADD = 'ha-manager rules add';
const CONFIG = 'cat /etc/pve/ha/rules.cfg';
const CREATE_USAGE = 'ha-manager rules add <type> <rule> --resources <string> [OPTIONS]\n';
const NOT_IN_SCHEMA = 'property is not defined in schema and the schema does not allow additional properties';

describe('an HA rule', () => {
  it('is stored with only the given settings', () => {
    const { run } = haCluster([100, 101]);
    const typed = `${ADD} node-affinity first --resources vm:101,vm:100 --nodes PMX2,PMX1:2 --comment "near the switch"`;
    expect(run('PMX1', typed)).toMatchObject({ text: '', exitCode: 0 });
    expect(run('PMX1', CONFIG).stdout).toBe(
      'node-affinity: first\n\tcomment near the switch\n\tnodes PMX1:2,PMX2\n\tresources vm:100,vm:101\n\n',
    );
    expect(run('PMX3', CONFIG).stdout).toBe(run('PMX1', CONFIG).stdout);
  });

  it('merges repeated list options without duplicates', () => {
    const { run } = haCluster([100, 101, 102]);
    run(
      'PMX1',
      `${ADD} resource-affinity apart --resources vm:102 --resources vm:101,vm:102 --affinity negative`,
    ).stdout;
    expect(run('PMX1', CONFIG).stdout).toContain('\tresources vm:101,vm:102\n');
  });

  it('changes the given settings and drops those named in --delete', () => {
    const { run } = haCluster([100]);
    run('PMX1', `${ADD} node-affinity first --resources vm:100 --nodes PMX1 --comment old --strict`).stdout;
    expect(
      run('PMX1', `ha-manager rules set node-affinity first --nodes PMX2:5 --delete comment,strict --disable`)
        .stdout,
    ).toBe('');
    expect(run('PMX1', CONFIG).stdout).toBe(
      'node-affinity: first\n\tdisable\n\tnodes PMX2:5\n\tresources vm:100\n\n',
    );
  });

  it('is removed silently, even if it does not exist', () => {
    const { run } = haCluster([100]);
    run('PMX1', `${ADD} node-affinity first --resources vm:100 --nodes PMX1`).stdout;
    expect(run('PMX1', 'ha-manager rules remove other')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(run('PMX1', 'ha-manager rules list').stdout).toContain('first');
    run('PMX1', 'ha-manager rules remove first').stdout;
    expect(run('PMX1', 'ha-manager rules list').stdout).toBe('');
  });

  it('moves its guest to the preferred node', () => {
    const { run, advance } = haCluster([100]);
    advance(SETTLED_MS);
    run('PMX1', `${ADD} node-affinity there --resources vm:100 --nodes PMX3`).stdout;
    advance(SETTLED_MS);
    expect(run('PMX1', 'ha-manager status').stdout).toContain('service vm:100 (PMX3, started)\n');
  });
});

describe('rules config', () => {
  it('shows which rules are ignored and which are disabled', () => {
    const { run } = haCluster([100, 101]);
    const cfg =
      'resource-affinity: apart\n\taffinity negative\n\tresources vm:100,vm:101\n\n' +
      'resource-affinity: together\n\taffinity positive\n\tresources vm:100,vm:101\n\n' +
      'node-affinity: idle\n\tdisable\n\tcomment later\n\tnodes PMX1\n\tresources vm:100\n\n';
    run('PMX1', `printf '${cfg.replaceAll('\n', '\\n').replaceAll('\t', '\\t')}' > /etc/pve/ha/rules.cfg`)
      .stdout;
    expect(run('PMX1', 'ha-manager rules config | cat').stdout).toBe(`\
┌─────────┬─────────────────────┬──────────┬───────────────────┬───────────────┬─────────┐
│ enabled │ state               │ rule     │ type              │ resources     │ comment │
╞═════════╪═════════════════════╪══════════╪═══════════════════╪═══════════════╪═════════╡
│ 0       │ in use              │ idle     │ node-affinity     │ vm:100        │ later   │
├─────────┼─────────────────────┼──────────┼───────────────────┼───────────────┼─────────┤
│ 1       │ ignored (conflicts) │ apart    │ resource-affinity │ vm:100,vm:101 │         │
├─────────┼─────────────────────┼──────────┼───────────────────┼───────────────┼─────────┤
│ 1       │ ignored (conflicts) │ together │ resource-affinity │ vm:100,vm:101 │         │
└─────────┴─────────────────────┴──────────┴───────────────────┴───────────────┴─────────┘
`);
    expect(run('PMX1', 'ha-manager rules list --noborder --type resource-affinity').stdout).toBe(
      'rule\napart\ntogether\n',
    );
    expect(run('PMX1', 'ha-manager rules list --noheader --noborder --resource vm:101').stdout).toBe(
      'apart\ntogether\n',
    );
  });

  it('is truncated to the terminal width, but not in a pipe', () => {
    const { run, world } = haCluster([100]);
    run(
      'PMX1',
      `${ADD} node-affinity first --resources vm:100 --nodes PMX1 --comment "${'long '.repeat(20)}"`,
    ).stdout;
    const widths = (text: string) => text.split('\n').map((line) => [...line].length);
    expect(Math.max(...widths(run('PMX1', 'ha-manager rules config').stdout))).toBe(
      world.shell.sessions.PMX1?.columns,
    );
    expect(Math.max(...widths(run('PMX1', 'ha-manager rules config | cat').stdout))).toBeGreaterThan(120);
  });
});

describe('a rule is refused', () => {
  const { run, lose } = haCluster([100, 101, 102]);
  run('PMX1', `${ADD} resource-affinity apart --resources vm:100,vm:101 --affinity negative`).stdout;

  const refusals: readonly [string, string][] = [
    [
      `${ADD} resource-affinity apart --resources vm:100,vm:102 --affinity negative`,
      "create ha rule failed: HA rule 'apart' already defined\n",
    ],
    [
      `${ADD} node-affinity far --resources vm:100,vm:200,ct:7 --nodes PMX1`,
      'create ha rule failed: cannot use unmanaged resource(s) ct:7, vm:200.\n',
    ],
    [
      `${ADD} node-affinity far --resources vm:100 --nodes PMX1,PMX9:3,here`,
      'create ha rule failed: cannot use non-existant node(s) PMX9, here.\n',
    ],
    [`${ADD} node-affinity far --resources vm:100`, "missing value for required option 'nodes'\n"],
    [`${ADD} resource-affinity far --resources vm:100`, "missing value for required option 'affinity'\n"],
    [
      `${ADD} resource-affinity lonely --resources vm:102 --affinity positive`,
      "create ha rule failed: 400 Rule 'lonely' is invalid.\n" +
        'resources: rule is ineffective as there are less than two resources\n',
    ],
    [
      `${ADD} resource-affinity both --resources vm:100,vm:101 --affinity positive`,
      "create ha rule failed: 400 Rule 'both' is invalid.\n" +
        'resources: rule shares two or more resources with a negative resource affinity rule\n',
    ],
    [
      `${ADD} node-affinity far --nodes PMX1`,
      `400 Parameter verification failed.\nresources: property is missing and it is not optional\n${CREATE_USAGE}`,
    ],
    [
      `${ADD} resource-affinity far --resources vm:100,vm:102 --affinity positive --nodes PMX1`,
      `400 Parameter verification failed.\nnodes: ${NOT_IN_SCHEMA}\n${CREATE_USAGE}`,
    ],
    [
      `${ADD} node-affinity 1 --resources 100 --nodes PMX1:high`,
      '400 Parameter verification failed.\n' +
        'nodes: invalid format - value does not look like a valid ha group node\n' +
        'resources: invalid format - value does not look like a valid ha resource id\n' +
        `rule: invalid format - invalid configuration ID '1'\n${CREATE_USAGE}`,
    ],
    [
      'ha-manager rules set node-affinity far --strict',
      "update HA rules failed: HA rule 'far' does not exist\n",
    ],
    [
      'ha-manager rules set node-affinity apart --strict',
      "update HA rules failed: unexpected property 'type'\n",
    ],
    [
      'ha-manager rules set resource-affinity apart --delete affinity',
      "update HA rules failed: unable to delete required option 'affinity'\n",
    ],
    [
      'ha-manager rules set resource-affinity apart --delete strict',
      "update HA rules failed: no such option 'strict'\n",
    ],
    [
      'ha-manager rules set resource-affinity apart --comment new --delete comment',
      "update HA rules failed: cannot set and delete property 'comment' at the same time!\n",
    ],
  ];

  it.each(refusals)('%s', (line, stderr) => {
    const before = run('PMX1', CONFIG).stdout;
    expect(run('PMX1', line)).toMatchObject({ stderr, exitCode: 255 });
    expect(run('PMX1', CONFIG).stdout).toBe(before);
  });

  it('without quorum, with an error that names the operation', () => {
    lose('PMX2', 0);
    lose('PMX3', 10_000);
    const lock = "cfs-lock 'domain-ha' error: no quorum!\n";
    expect(run('PMX1', `${ADD} node-affinity far --resources vm:100 --nodes PMX1`).stderr).toBe(
      'cluster not ready - no quorum?\n',
    );
    expect(run('PMX1', 'ha-manager rules set resource-affinity apart --disable').stderr).toBe(
      `update HA rules failed: ${lock}`,
    );
    expect(run('PMX1', 'ha-manager rules remove apart').stderr).toBe(`delete ha rule failed: ${lock}`);
    expect(run('PMX1', 'ha-manager rules list').stdout).toContain('apart');
  });
});
