/** Removals that other harms usually cover, and tickets. `make-exercise/repairs.slow.test.ts` plays whole exercises. */
import { expect, it } from 'vitest';
import { STEP_REMOVALS } from '#course/judge/removals.ts';
import { grade, openDrill, play } from '../assignment/grading.ts';
import { PAIR, stateAfter, textsOf, WORDING, worldOf } from './support.ts';

const WITHOUT_LINK =
  "sed -e '/ring1_addr/d' -e 's/config_version: .*/config_version: 20/' /etc/pve/corosync.conf > /root/new; cp /root/new /etc/pve/corosync.conf";

it.each([
  ['pair', 'PMX1# pvecm qdevice remove', 'The QDevice was removed from the cluster'],
  ['pair', `PMX1# ${WITHOUT_LINK}`, 'Corosync link 1 was removed'],
  ['pair', 'PMX1# pvesr delete 100-0', 'The replication job `100-0` was deleted'],
  [
    'trio',
    '@ fault power-off PMX3\n@ advance 1m\nPMX1# pvecm delnode PMX3',
    'PMX3 is no longer listed in `corosync.conf`',
  ],
  [
    'trio-ceph',
    'PMX1# ceph osd out 0; systemctl stop ceph-osd@0; sleep 30; pveceph osd destroy 0',
    '`osd.0` on PMX1 was removed from Ceph',
  ],
])('on %s, %s is a removal', (cluster, script, text) => {
  const start = cluster === 'pair' ? PAIR : worldOf({ cluster });
  const { world } = stateAfter(`${script}\n@ advance 5s`, start);
  const harms = STEP_REMOVALS.flatMap((find) => find(start, world, WORDING));
  expect(textsOf(harms.filter(({ id }) => id !== 'file-removed'))).toEqual([text]);
});

it('a solved ticket fails if its storage was removed', async () => {
  const { task, incident } = await openDrill('space-2');
  const { a, storage } = incident.names;
  const [result] = await grade(
    task,
    await play(incident.start, incident.step.solution, `${a}# pvesm remove ${storage}`),
  );
  expect(result).toMatchObject({ status: 'not-passed', result: 'harmed' });
  expect(result?.harms).toContainEqual(expect.objectContaining({ id: 'storage-removed' }));
});
