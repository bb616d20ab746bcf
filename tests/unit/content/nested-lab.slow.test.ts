/** Checks that the files for the reader's own hardware match the simulated cluster and use valid commands. */
import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import names from '#content/nested-lab.json' with { type: 'json' };
import { fillCommand, placeholdersIn } from '#course/how-to/fill-command.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { HaCluster } from './dangerous-commands/cluster.ts';

const FOLDER = 'content/nested-lab/';
const read = (name: string) => readFileSync(`${FOLDER}${name}`, 'utf8');
const [node, , witness] = presets['pair-qdevice'].hosts;

const OWN: Readonly<Record<string, string>> = {
  pmx1: '701',
  pmx2: '702',
  witness: '720',
  storage: 'fast',
  lan: 'vmbr71',
  link0: 'vmbr72',
  link1: 'vmbr73',
  uplink: 'vmbr1',
};
const filled = (name: string, values = OWN): string =>
  fillCommand(read(name), { type: 'vm', valueFor: (key) => values[key] });

/** Stands in for the host's programs, and logs their calls to descriptor 3. Only text filters are real. */
const STUBS = `
for filter in grep sed awk tail; do ln -s "$(command -v $filter)" .; done
PATH=$PWD
stub() {
  echo "$*" >&3
  case "$*" in
    "$REFUSED" | *{[A-Z]* | "pvesh get /cluster/nextid --vmid $TAKEN") return 2 ;;
    "qm config $TAKEN") echo 'name: PMX1' ;;
    'qm config '*) echo 'tags: quorate-lab' ;;
    'ip link show '*) [ "$4" = "$TAKEN" ] ;;
    'pveam available'*) echo 'system debian-13-standard_13.6-1_amd64.tar.zst' ;;
  esac
}
pveversion() { echo "pve-manager/\${RELEASE:-9.2.1}/0123456789abcdef (running kernel: 6.8.12-9-pve)"; }
for name in qm pct pvesh pvesm pveam ip tc apt proxmox-auto-install-assistant; do eval "$name() { stub $name \\"\\$@\\"; }"; done
`;

/** Runs a block in bash, and checks that the shell survives it and a later error. */
function paste(
  block: string,
  env: { REFUSED?: string; TAKEN?: string; RELEASE?: string } = {},
  images = ['proxmox-ve_9.2-1.iso'],
): { calls: string[]; output: string } {
  const cwd = mkdtempSync(join(tmpdir(), 'nested-lab-'));
  writeFileSync(join(cwd, 'answer-pmx1.toml'), read('answer-pmx1.toml'));
  writeFileSync(join(cwd, 'interfaces'), 'iface vmbr710 inet manual\n');
  for (const image of images) writeFileSync(join(cwd, image), '');
  const input = `${STUBS}${block.replace('/etc/network/', '')}\nfalse\necho alive`;
  const { stdout, output } = spawnSync('bash', {
    cwd,
    input,
    env: { ...process.env, ...env },
    encoding: 'utf8',
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
  });
  rmSync(cwd, { recursive: true });
  expect(stdout).toMatch(/alive\n$/);
  return { calls: output[3]?.trim().split('\n') ?? [], output: stdout };
}

const changesOf = (calls: readonly string[]): string[] =>
  calls.filter((call) => !/^(pvesh get|qm config) /.test(call));
const GUEST_BLOCKS = ['create-node.sh', 'create-witness.sh', 'snapshot.sh', 'rollback.sh'];

describe('a block pasted on the host', () => {
  it.each([...GUEST_BLOCKS, 'prepare-iso.sh'])('%s ends at whichever command is refused', (name) => {
    const { calls } = paste(filled(name));
    expect(calls.length).toBeGreaterThan(4);
    for (const [index, call] of calls.entries())
      expect(paste(filled(name), { REFUSED: call }).calls).toEqual(calls.slice(0, index + 1));
  });

  it.each([...GUEST_BLOCKS, ...globSync('fail-*', { cwd: FOLDER })])(
    '%s changes nothing unedited or with the id of another guest',
    (name) => {
      expect(changesOf(paste(filled(name)).calls)).not.toEqual([]);
      expect(changesOf(paste(filled(name, {})).calls)).toEqual([]);
      for (const id of new Set(filled(name).match(/\b7\d\d\b/g)))
        expect(changesOf(paste(filled(name), { TAKEN: id }).calls), id).toEqual([]);
    },
  );

  it('says OK only if ids and bridges are free, and the uplink and storage exist', () => {
    const check = filled('check-names.sh');
    expect(paste(check).output).toContain('OK');
    for (const name of ['701', '702', '720', 'vmbr71', 'vmbr72', 'vmbr73'])
      expect(paste(check, { TAKEN: name }).output, name).not.toContain('OK');
    for (const call of ['ip -br link show vmbr1', 'pvesm list fast'])
      expect(paste(check, { REFUSED: call }).output, call).not.toContain('OK');
    expect(paste(filled('check-names.sh', { ...OWN, lan: 'vmbr710' })).output).toBe(
      'vmbr710 already exists\nalive\n',
    );
  });

  it('prepares no ISO image on a host older than 9.1, and says why', () => {
    for (const RELEASE of ['7.4-3', '8.4.14', '9.0.11']) {
      const { calls, output } = paste(read('prepare-iso.sh'), { RELEASE });
      expect([calls.join(), output]).toEqual(['', 'This host needs Proxmox VE 9.1 or later.\nalive\n']);
    }
    for (const RELEASE of ['9.1.1', '10.0.2'])
      expect(paste(read('prepare-iso.sh'), { RELEASE }).calls.at(-1)).toContain('pmx2.iso');
  });

  it('uses whichever ISO of Proxmox VE 9 was downloaded, and does not guess between two', () => {
    const withImages = (...images: string[]) => paste(read('prepare-iso.sh'), {}, images);
    expect(withImages('proxmox-ve_9.3-1.iso').calls.at(-1)).toContain('prepare-iso proxmox-ve_9.3-1.iso ');
    for (const { calls, output } of [
      withImages(),
      withImages('proxmox-ve_9.2-1.iso', 'proxmox-ve_9.3-1.iso'),
    ])
      expect([calls.join(), output]).toEqual(['', expect.stringContaining('exactly one ISO')]);
  });

  it('derives the answers for PMX2', () => {
    expect(paste(`${read('prepare-iso.sh')}grep . answer-pmx2.toml`).output).toMatch(
      /"PMX2\..*192\.0\.2\.12\/.*bc2411000012/s,
    );
  });

  it('has a field for each name, and none of the examples', () => {
    const blocks = globSync('*', { cwd: FOLDER }).map(read).join();
    expect(new Set(placeholdersIn(blocks))).toEqual(new Set(Object.keys(names)));
    for (const { example } of Object.values(names)) expect(blocks).not.toContain(example);
  });
});

describe('the lab on your own hardware', () => {
  it('has the addresses of the simulated one', () => {
    expect(read('answer-pmx1.toml')).toContain(`cidr = "${node?.addresses.lan}/24"`);
    expect(read('interfaces-pmx1')).toContain(`address ${node?.addresses.corosync0}/24`);
    expect(read('interfaces-pmx1')).toContain(`address ${node?.addresses.corosync1}/24`);
    expect(read('create-witness.sh')).toContain(`ip=${witness?.addresses.lan}/24`);
  });

  it('creates, snapshots, breaks and rolls back its nodes without harming the host’s HA guests', () => {
    const cluster = new HaCluster();
    const type = (...lines) => cluster.type('PMX1', ...lines);
    type(
      'zpool create lab mirror sdc sdd',
      'pvesm add zfspool fast --pool lab --content images --nodes PMX1',
    );
    type('mkdir -p /var/lib/vz/template/iso; touch /var/lib/vz/template/iso/pmx{1,2}.iso');
    for (const line of filled('interfaces-host').split('\n'))
      type(`echo '${line}' >> /etc/network/interfaces`);
    expect(cluster.try('PMX1', 'ifreload -a').hasFailed).toBe(false);
    const lines = ['create-node.sh', 'snapshot.sh', 'fail-disk.sh', 'fail-power.sh', 'rollback.sh']
      .flatMap((name) => changesOf(paste(filled(name)).calls))
      .map((call) => call.replace(';', '\\;'));
    for (const line of lines) {
      expect(cluster.try('PMX1', line), line).toMatchObject({ hasFailed: false });
      // A VM ignores a shutdown while it boots.
      if (line.startsWith('qm start')) cluster.wait(60);
    }
    expect(type('qm listsnapshot 702')).toContain('fresh');
    expect(type('qm config 702')).toMatch(/^tags: quorate-lab$/m);
    expect(cluster.running()).toEqual([
      '100 on PMX1',
      '101 on PMX1',
      '102 on PMX2',
      '701 on PMX1',
      '702 on PMX1',
    ]);
    expect(cluster.harms()).toEqual([]);
  });

  it('gives the witness the amd64 template and nesting', () => {
    const script = read('create-witness.sh');
    const pattern = new RegExp(/awk '\/(.+?)\//.exec(script)?.[1] ?? '');
    expect('debian-13-standard_13.6-1_amd64.tar.zst').toMatch(pattern);
    expect('debian-13-standard_13.6-1_arm64.tar.zst').not.toMatch(pattern);
    expect(script).toContain('--features nesting=1');
  });

  it('finds the network card that the VM was given', () => {
    const [, mac = ''] = /net0 virtio=([\dA-F:]+)\$n/.exec(read('create-node.sh')) ?? [];
    expect(read('answer-pmx1.toml')).toContain(`*${mac.replaceAll(':', '').toLowerCase()}1"`);
  });

  it('shows every file once in each language', () => {
    const files = globSync(`${FOLDER}*`).map((path) => path.slice(FOLDER.length));
    for (const page of ['content/docs/nested-lab.mdx', 'content/docs/en/nested-lab.mdx']) {
      const shown = [...readFileSync(page, 'utf8').matchAll(/<OwnHost name="([^"]+)"/g)].map(
        ([, name]) => name,
      );
      expect(shown.sort()).toEqual(files.sort());
    }
  });
});
