import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { describe, expect, it } from 'vitest';
import { parseSolution } from '#course/script/script.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { clickPath } from '#course/web-interface/path.ts';
import { ClickPath } from '#widgets/workbench/click-path/ClickPath.tsx';
import { describePath } from '#widgets/workbench/click-path/describe.ts';

/** No cluster, storage, guest or job exists here yet. */
const { world } = simulationOf({ cluster: 'empty-pair' });

function written(script: string, detail: 'where' | 'all' = 'all', lang: 'de' | 'en' = 'en'): string[] {
  const steps = describePath(clickPath(parseSolution(script), world), world, lang);
  const items = render(h(ClickPath, { steps, detail })).match(/<li>.*?<\/li>/g) ?? [];
  return items.map((item) => item.replace(/(<[^>]+>|\s)+/g, ' ').trim());
}

describe('a written click path', () => {
  it('names the fields that appear after pasting, before the cluster exists', () => {
    expect(written('PMX2# pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12')).toEqual([
      'On PMX1: Datacenter → Cluster → Join Information → Copy Information',
      "On PMX2: Datacenter → Cluster → Join Cluster Information: paste the copied text Password: proxmox Link 0: 10.10.10.12 (eno2) Link 1: 10.10.20.12 (eno3) → Join '…'",
    ]);
  });

  it('leaves out fixed defaults', () => {
    expect(written('PMX1# zpool create -o ashift=12 tank mirror nvme0n1 nvme1n1')).toEqual([
      'PMX1 → Disks → ZFS → Create: ZFS Name: tank Add Storage: unticked RAID Level: Mirror Devices: /dev/nvme0n1, /dev/nvme1n1 → Create',
    ]);
  });

  it('keeps the value for a row that does not exist yet, even if it is the default', () => {
    expect(written('PMX1# ha-manager set vm:100 --failback 1')).toEqual([
      'On PMX1: Datacenter → HA → vm:100 → Edit Failback: ticked → OK',
    ]);
  });

  it('names a replication job as its grid does', () => {
    expect(written('PMX1# pvesr schedule-now 100-0')).toEqual([
      'PMX1 → Replication → Guest 100, Job 0 → Schedule now',
    ]);
  });

  it("names a guest's option as its table does", () => {
    expect(written('PMX1# qm set 100 --onboot 1')[0]).toContain('Options → Start at boot → Edit');
  });

  it('names the tabs of a wizard, and a storage that does not exist yet', () => {
    const [path] = written('PMX1# qm create 100 --cores 2 --scsi0 vmdata:32');
    expect(path).toMatch(/^On PMX1: Create VM General VM ID: 100 /);
    expect(path).toMatch(/ Disks .*Storage: vmdata .*CPU Cores: 2 .*→ Confirm → Finish$/);
  });

  it('leads to a guest that does not exist yet, in German too', () => {
    expect(written('PMX1# pct migrate 101 PMX2 --restart', 'all', 'de')).toEqual([
      'Auf PMX1: CT 101 → Migration Ziel-Knoten: PMX2 → Migration',
    ]);
  });

  it('gives the reason for Shell steps once', () => {
    expect(written('PMX1# zfs create tank/a\nPMX1# zfs list')).toEqual([
      'Terminal PMX1 zfs create tank/a The web interface does not manage ZFS datasets or their properties.',
      'Terminal PMX1 zfs list',
    ]);
  });

  it('lists the terminals of Shell steps with the same reason together when shown as a hint', () => {
    expect(written('PMX1# touch /etc/pve/probe.txt\nPMX2# ls /etc/pve', 'where')).toEqual([
      'Terminal (PMX1, PMX2) The web interface has no way to browse or edit the files on a node.',
    ]);
  });

  it('leads to the page that shows whether a storage is active', () => {
    expect(written('PMX2# pvesm status --storage vmdata')).toEqual(['On PMX2: vmdata (PMX2) → Summary']);
  });

  it('omits rows, values and commands when shown as a hint', () => {
    const script = 'PMX2# pvesr disable 100-0\nPMX2# pvesr disable 101-0\nPMX2# pvecm expected 1';
    expect(written(script, 'where')).toEqual([
      'On PMX2: Datacenter → Replication → Edit',
      'Terminal (PMX2) The web interface cannot change the expected votes.',
    ]);
  });
});
