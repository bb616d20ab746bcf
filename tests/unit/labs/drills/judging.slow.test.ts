/** Tests drill verdicts: alternative fixes count, near misses do not, and the debrief's figures come from the run. */
import { expect, it } from 'vitest';
import { caseNumberOf, parseCase } from '#course/drill/case-number.ts';
import { incidentOf } from '#course/drill/incident.ts';
import { doJob } from '#course/drill/remote-hands.ts';
import { namesOf } from '#course/exercise/ticket-names.ts';
import type { ScriptLine } from '#course/script/script.ts';
import { beginIncident, caseOf, incidentFor, LOADED_TICKETS, TICKETS } from './play.ts';

function after(id: string, ...scripts: (string | readonly ScriptLine[])[]) {
  const run = beginIncident(incidentFor(id));
  const output = [...scripts, '@ advance 3m'].map(run.play).join('');
  const debrief = run.debrief();
  return { ...debrief, harms: debrief.harms.map(({ id }) => id), output };
}

it.each([
  ['vm-start-1', '{a}# pvecm expected 1; sleep 2; qm start {vm}\n@ fault power-on {b}'],
  [
    'red-node-2',
    `{a}# sed -e 's/{cRing0}/{ring0}.{freeOctet}/; s/{cRing1}/{ring1}.{freeOctet}/; s/config_version: 3/config_version: 4/' /etc/pve/corosync.conf > new; cp new /etc/pve/corosync.conf; sleep 5
     {a}# systemctl restart corosync; sleep 20
     {b}# systemctl restart corosync; sleep 20
     {c}# scp {a}:/etc/corosync/corosync.conf /etc/corosync/; systemctl restart corosync`,
  ],
  ['red-node-3', "{c}# sed -i 's/^127.0.1.1/{cIp}/' /etc/hosts; reboot"],
  [
    'reboot-2',
    `{a}# sed -e 's/ring1_addr: {ring1}\\(.*\\)/&\\nring2_addr: {lan}\\1/; s/config_version: 3/config_version: 4/' /etc/pve/corosync.conf > new; cp new /etc/pve/corosync.conf`,
  ],
  [
    'join-2',
    `${['eno1', 'eno2', 'eno3'].map((nic) => `@ fault unplug {c} ${nic}`).join('\n')}
     {c}# systemctl stop pve-ha-lrm pve-ha-crm pve-cluster corosync; pmxcfs -l
     {c}# rm -rf /etc/pve/corosync.conf /etc/corosync/* /var/lib/corosync/*; rm -f /etc/pve/ha/* /etc/pve/replication.cfg
     {c}# killall pmxcfs; sleep 2; systemctl start pve-cluster; rm -r /etc/pve/nodes/{a} /etc/pve/nodes/{b}
     {c}# systemctl start pve-ha-crm pve-ha-lrm
     ${['eno1', 'eno2', 'eno3'].map((nic) => `@ fault plug {c} ${nic}`).join('\n')}
     {c}# pvecm add {aIp} --link0 {cRing0} --link1 {cRing1}
     @ answer "password" proxmox
     @ answer "continue connecting" yes`,
  ],
  ['migration-2', '{a}# qm delsnapshot {vm} before-upgrade; qm migrate {vm} {b} --online --with-local-disks'],
  [
    'replication-1',
    '{a}# pvesr delete {vm}-0\n@ advance 7m\n{b}# zfs destroy {volume}\n{a}# pvesr create-local-job {vm}-1 {b}',
  ],
  ['redundancy-1', '{a}# zpool attach -w {pool} {disk1} {spare}; zpool detach {pool} {disk2}'],
  ['redundancy-2', '{a}# zpool replace {pool} {disk2} {spare}'],
  ['redundancy-3', '{a}# zpool attach {pool} {spare} {disk3}'],
  ['space-1', '{a}# zpool add {pool} mirror {disk3} {spare}'],
  ['storage-2', '{a}# zpool import -m {pool}; zpool remove {pool} {disk3}; qm start {vm}'],
])('%s is also solved another way', (id, script) => {
  const debrief = after(id, script);
  expect(debrief, debrief.output).toMatchObject({ isRestored: true, harms: [], remains: [] });
});

it.each([
  ['redundancy-1', '{a}# zpool clear {pool}'],
  ['redundancy-4', '{a}# zpool remove {pool} {spare}'],
  ['replication-2', '{a}# pvesr delete {vm}-0 --force'],
  ['vm-start-2', '{a}# pvecm expected 1; sleep 2; qm start {vm}'],
])('%s is not solved by hiding the symptom', (id, script) => {
  expect(after(id, script).isRestored).toBe(false);
});

it('counts the writes since the last replication as lost, but not as harm', () => {
  const debrief = after('service-down-1', '@ advance 2m', incidentFor('service-down-1').step.solution);
  expect(debrief.harms).toEqual([]);
  expect(debrief.lost).toBeGreaterThan(0);
  expect(debrief.lost).toBeLessThanOrEqual(5 * 60_000);
  expect(debrief.downtimeMs).toBeGreaterThan(2 * 60_000);
  expect(debrief.downtimeMs).toBeLessThan(3 * 60_000);
  expect(debrief.downBefore).toEqual([{ vmid: expect.any(String), ms: expect.closeTo(4 * 60_000, -4) }]);
});

it('holds the deletion of the job to a dead node against the learner', () => {
  const { solution } = incidentFor('service-down-1').step;
  expect(after('service-down-1', solution, '{b}# pvesr delete {vm}-0 --force').harms).toEqual([
    'job-removed',
  ]);
});

it('reports a VM that starts from an empty disk as not restored, with the whole disk lost', () => {
  expect(after('service-down-3', incidentFor('service-down-3').trap.script)).toMatchObject({
    isRestored: false,
    lost: 'disk',
    harms: ['data-loss'],
  });
});

it('reports a short reboot without the third vote, although nothing is fenced', () => {
  const { harms } = after('third-vote-1', '{b}# reboot');
  expect(harms).toEqual(['quorum-lost-a']);
});

it('lets the technician switch on a node, unless it is dead', () => {
  for (const [id, role, report] of [
    ['vm-start-1', 'b', 'switched-on'],
    ['service-down-1', 'a', 'dead'],
  ] as const) {
    const incident = incidentFor(id);
    const part = { kind: 'power', host: incident.names[role], name: '' } as const;
    const result = doJob(incident, beginIncident(incident).simulation.world, part, 'power-on');
    expect(result.report).toBe(report);
    expect(result.fault !== undefined).toBe(report === 'switched-on');
  }
});

it('gives every drill six-digit case numbers whose remainders do not reveal the drill', () => {
  for (const drillId of TICKETS.flatMap(({ drills }) => drills)) {
    const numbers = Array.from({ length: 200 }, (_, variant) =>
      caseNumberOf(TICKETS, drillId, variant * 34 + 33),
    );
    for (const number of numbers) expect(parseCase(TICKETS, String(number))?.drillId).toBe(drillId);
    expect(new Set(numbers.map((number) => number % 8)).size).toBe(8);
  }
});

it('reads case numbers as people copy them, and refuses others', () => {
  const number = String(caseNumberOf(TICKETS, 'join-2', 5));
  expect(parseCase(TICKETS, ` #${number.slice(0, 3)}\u00a0${number.slice(3)}.\n`)?.drillId).toBe('join-2');
  for (const text of ['', 'join-2', number.slice(1), `${number}0`, '000000', '999999'])
    expect(parseCase(TICKETS, text)).toBeUndefined();
});

it('keeps the meaning of a shared case number', () => {
  const found = parseCase(TICKETS, '412970');
  const { a, vm, pool } = namesOf(found?.seed ?? 0);
  expect([found?.drillId, a, vm, pool]).toEqual(['replication-2', 'rhea', '190', 'vault']);
});

it.each(['{a}# qm start {vm} --skiplock', '{a}# qm set {vm} --skiplock --onboot 1; reboot'])(
  'the locked VM is not fixed by %s',
  (script) => {
    expect(after('vm-start-3', script)).toMatchObject({ isRestored: false });
  },
);

it.each([
  [
    'vm-start-2',
    '@ fault plug {a} eno2\n@ advance 30s\n{a}# qm start {vm}',
    /`eno3` on \S+ is not plugged in/,
  ],
  ['service-down-2', '@ fault plug {a} eno1\n@ fault plug {a} eno2', /`eno3`/],
  ['third-vote-1', '{qdevice}# systemctl start corosync-qnetd', /does not start when zeuge boots/],
  ['storage-2', '{a}# zpool import -m {pool}; qm start {vm}', /is not `ONLINE`/],
])('%s names the part of the cause that is left', (id, script, left) => {
  expect(after(id, script)).toMatchObject({
    isRestored: true,
    remains: [{ text: expect.stringMatching(left) }],
  });
});

it('leaves only the HA goal unmet when the VM is removed from HA', () => {
  const incident = incidentFor('reboot-2');
  const { play, simulation } = beginIncident(incident);
  play('@ fault plug {a} eno3\n{a}# ha-manager remove vm:{vm}\n@ advance 2m');
  const open = incident.step.goals.filter(({ isMet }) => !isMet(simulation.world));
  expect(open.map(({ text }) => text)).toEqual([expect.stringContaining('HA')]);
});

it('reports a VM that is back, but no longer under HA', () => {
  const script = `{b}# ha-manager remove vm:{vm}; sleep 30
    {b}# mv /etc/pve/nodes/{b}/qemu-server/{vm}.conf /etc/pve/nodes/{a}/qemu-server/
    {a}# qm start {vm}`;
  expect(after('service-down-3', script)).toMatchObject({ isRestored: true, harms: ['unprotected'] });
});

it('finds no harm in raising an old corosync.conf to the others’ version, because pmxcfs replaces it', () => {
  const script =
    "{c}# sed -i 's/config_version: .*/config_version: 5/' /etc/corosync/corosync.conf; systemctl restart corosync";
  expect(after('red-node-1', script)).toMatchObject({ isRestored: true, harms: [] });
});

it.each([
  ['space-2', '{a}# rm /{pool}/archive/records.tar', 'archive-lost'],
  ['replication-2', '{a}# qm stop {vm}; sleep 30; zfs destroy -r {volume}', 'original-lost'],
])('%s does not say that no data was lost after %j', (id, script, harm) => {
  expect(after(id, script)).toMatchObject({ lost: 'other', harms: expect.arrayContaining([harm]) });
});

it('follows the data in a ticket whose harm is written as `file-gone`', () => {
  const { cause, seed } = caseOf('space-2');
  const { compiled, code } = LOADED_TICKETS.find(({ compiled }) => compiled.id === 'space');
  const harms = JSON.parse(JSON.stringify(compiled.harms).replace('file-lost', 'file-gone'));
  const harmsAfter = (line: string) => {
    const run = beginIncident(incidentOf({ compiled: { ...compiled, harms }, code }, cause, seed));
    run.play(`{a}# ${line}`);
    return run.debrief().harms.map(({ id }) => id);
  };
  expect(harmsAfter('zfs rename {pool}/archive {pool}/old')).toEqual([]);
  expect(harmsAfter('truncate -s 0 /{pool}/archive/records.tar')).toEqual(['archive-lost']);
});

it('names the data errors that a resumed pool still reports', () => {
  const { dataErrors, output, isRestored } = after(
    'storage-3',
    '@ fault plug-disk {a} {disk1}\n@ fault plug-disk {a} {disk2}\n{a}# zpool clear {pool}; sleep 60; zpool status',
  );
  expect(isRestored).toBe(true);
  expect(output).toContain(`errors: ${dataErrors[0]?.count} data errors`);
});
