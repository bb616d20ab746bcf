/** Checks that the files for the reader's own hardware match the simulated cluster and use valid commands. */
import { globSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { presets } from '../../../src/simulator/scenarios/presets.ts';
import { Console } from '../shell/programs/system/console.ts';

const FOLDER = 'content/nested-lab/';
const read = (name: string) => readFileSync(`${FOLDER}${name}`, 'utf8');
const [node, , witness] = presets['pair-qdevice'].hosts;

/** A file's non-empty lines, with backslash continuations joined. */
function linesOf(name: string): readonly string[] {
  return read(name)
    .replaceAll(/\\\n\s*/g, '')
    .split('\n')
    .filter((line) => line !== '');
}

describe('the lab on your own hardware', () => {
  it('has the addresses of the simulated one', () => {
    expect(read('answer-pmx1.toml')).toContain(`cidr = "${node?.addresses.lan}/24"`);
    expect(read('interfaces-pmx1')).toContain(`address ${node?.addresses.corosync0}/24`);
    expect(read('interfaces-pmx1')).toContain(`address ${node?.addresses.corosync1}/24`);
    expect(read('create-witness.sh')).toContain(`ip=${witness?.addresses.lan}/24`);
  });

  it('creates, snapshots and rolls back its nodes with valid qm commands', () => {
    const host = new Console('pair');
    host.run('PMX1', 'zpool create tank mirror sda sdb');
    host.run('PMX1', 'pvesm add zfspool local-lvm --pool tank --content images');
    host.run('PMX1', 'mkdir -p /var/lib/vz/template/iso; touch /var/lib/vz/template/iso/pmx{1,2}.iso');
    for (const line of linesOf('interfaces-host')) {
      host.run('PMX1', `echo '${line}' >> /etc/network/interfaces`);
    }
    const create = linesOf('create-node.sh');
    const lines = [
      ...create,
      ...create.map((line) => line.replace(/^n=1$/, 'n=2')),
      ...linesOf('snapshot.sh'),
    ];
    for (const line of lines) expect(host.run('PMX1', line), line).toMatchObject({ exitCode: 0 });
    expect(host.run('PMX1', 'qm listsnapshot 9002').text).toContain('fresh');
    expect(host.run('PMX1', 'qm list').text.match(/running/g)).toHaveLength(2);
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
