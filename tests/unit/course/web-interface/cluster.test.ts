import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { fillForm } from '#course/web-interface/action.ts';
import { createCluster } from '#course/web-interface/actions/cluster/create.ts';
import { joinCluster, showJoinInformation } from '#course/web-interface/actions/cluster/join.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { configuredNodes } from '#shell/api/cluster-config.ts';
import { expectRoundTrip, openClicker } from './clicker.ts';

const CREATE = 'PMX1# pvecm create demo --link0 10.10.10.11 --link1 10.10.20.11';
const JOIN = 'PMX2# pvecm add 192.0.2.11 --link0 10.10.10.12 --link1 10.10.20.12';
const DATACENTER = { resource: 'datacenter' };

async function beforeJoin(create = CREATE) {
  const clicker = await openClicker({ cluster: 'empty-pair' }, `${create}\n@ advance 10s`);
  const copied = fillForm(showJoinInformation, clicker.context(DATACENTER), {}).form.copies;
  const fill = (values) => fillForm(joinCluster, clicker.context(DATACENTER, 'PMX2'), values);
  return { clicker, copied, fill };
}

describe('creating a cluster by clicking', () => {
  test.each(['9.2', '8.4', '7.3'])('gives both nodes two links on %s', async (release) => {
    const clicker = await openClicker({ cluster: 'empty-pair', release });
    clicker.clickThrough(`${CREATE}\n${JOIN}\n@ answer "password" proxmox`);
    expect(configuredNodes(clicker.stage.world, 'PMX2').map(({ addresses }) => addresses)).toEqual([
      { 0: '10.10.10.11', 1: '10.10.20.11' },
      { 0: '10.10.10.12', 1: '10.10.20.12' },
    ]);
    expect(clicker.tab('PMX2').task).toContain(':clusterjoin:');
  });

  test('marks a bad name and an address that is used twice', async () => {
    const clicker = await openClicker({ cluster: 'empty-pair' });
    const problems = (values) => fillForm(createCluster, clicker.context(DATACENTER), values).problems;
    expect(problems({})).toEqual({ clustername: 'This field is required' });
    expect(problems({ clustername: ' demo ' })).toEqual({});
    expect(problems({ clustername: 'my cluster' }).clustername).toMatch(/valid node name/);
    expect(problems({ clustername: 'a'.repeat(16) }).clustername).toMatch(/maximum length .* 15/);
    expect(problems({ link0: '10.10.10.11', link1: '10.10.10.11' }).link1).toBe(
      'Duplicate link address not allowed.',
    );
  });

  test('round-trips through its command', async () => {
    await expectRoundTrip(await openClicker({ cluster: 'empty-pair' }), {
      ...DATACENTER,
      action: createCluster,
    });
  });
});

describe('joining by clicking', () => {
  test('asks for an address on each of the cluster’s links', async () => {
    const { copied, fill } = await beforeJoin();
    expect(Object.keys(fill({ information: copied }).problems)).toEqual(['password', 'link0', 'link1']);
  });

  test('needs no address if the only link is the management address', async () => {
    const { copied, fill } = await beforeJoin('PMX1# pvecm create demo');
    expect(fill({ information: copied, password: 'proxmox' }).isValid).toBe(true);
  });

  test('accepts wrapped join information and refuses truncated information', async () => {
    const { copied, fill } = await beforeJoin();
    expect(fill({ information: ` ${copied.replace(/.{60}/g, '$&\r\n')}` }).values.hostname).toBe(
      '192.0.2.11',
    );
    for (const information of [copied.slice(0, -9), 'hello', btoa('null'), btoa('{"totem":{}}')])
      expect(fill({ information }).problems.information).toMatch(/valid encoded Cluster Information/);
  });

  test('a wrong password fails the task, and the dialog reopens with the password cleared', async () => {
    const { clicker } = await beforeJoin();
    clicker.clickThrough(`${JOIN}\n@ answer "password" reboot`);
    expect(clicker.error()).toContain('401 authentication failure');
    makeGesture(clicker.stage, { kind: 'close' });
    expect(Object.keys(clicker.tab().dialog.entered)).toEqual(['information', 'link0', 'link1']);
    clicker.clickThrough(`${JOIN}\n@ answer "password" proxmox`);
    expect(configuredNodes(clicker.stage.world, 'PMX1')).toHaveLength(2);
  });

  test('round-trips through its command', async () => {
    const { clicker, copied } = await beforeJoin();
    const values = { assisted: fc.constant('1'), information: fc.constant(copied) };
    await expectRoundTrip(clicker, { ...DATACENTER, host: 'PMX2', action: joinCluster, values, copied });
  });
});
