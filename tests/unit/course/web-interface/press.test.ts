import { describe, expect, test } from 'vitest';
import { fillForm } from '#course/web-interface/action.ts';
import { findAction } from '#course/web-interface/actions/index.ts';
import type { Gesture } from '#course/web-interface/browser.ts';
import { makeGesture } from '#course/web-interface/make-gesture.ts';
import { openClicker } from './clicker.ts';

const SETUP = `
PMX1# zpool create tank nvme0n1
PMX2# zpool create tank nvme0n1
PMX1# pvesm add zfspool vmdata --pool tank
PMX1# qm create 100 --scsi0 vmdata:4`;

const field = (name: string, value: string): Gesture => ({ kind: 'field', name, value });
const SUBMIT: Gesture = { kind: 'submit' };

async function inJobDialog() {
  const clicker = await openClicker({ cluster: 'pair-qdevice' }, SETUP);
  const make = (...gestures: Gesture[]) => {
    for (const gesture of gestures) makeGesture(clicker.stage, gesture);
  };
  make(
    { kind: 'tab', host: 'PMX1' },
    { kind: 'page', page: 'replication' },
    { kind: 'button', action: 'replication.add' },
  );
  return { ...clicker, make };
}

describe('gestures', () => {
  test('an invalid dialog sends nothing and keeps what was entered', async () => {
    const { make, request, tab } = await inJobDialog();
    make(field('guest', '100'), field('schedule', 'every day'), SUBMIT);
    expect(request()).toBeUndefined();
    expect(tab().dialog).toMatchObject({ isChecked: true, entered: { schedule: 'every day' } });
  });

  test('blanks and a decimal comma work like clean input', async () => {
    const { make, request } = await inJobDialog();
    make(
      field('guest', '100'),
      field('target', 'PMX2'),
      field('schedule', ' */5 '),
      field('rate', '2,5'),
      SUBMIT,
    );
    expect(request().line).toBe("pvesr create-local-job 100-0 PMX2 --schedule '*/5' --rate 2.5");
  });

  test('the command’s error about a parameter is shown at its field', async () => {
    const { make, tab } = await inJobDialog();
    make(field('guest', '100'), field('comment', 'x'.repeat(5000)), SUBMIT);
    expect(tab().dialog.refusals.comment).toBe('value may only be 4096 characters long');
  });

  test('a second press of the button sends nothing more', async () => {
    const { make, request } = await inJobDialog();
    make(field('guest', '100'), field('target', 'PMX2'), SUBMIT, SUBMIT);
    expect(request().number).toBe(1);
  });

  test('each node’s tab keeps its own dialog, and a dead node’s takes no clicks', async () => {
    const { make, type, request, tab } = await inJobDialog();
    make(field('guest', '100'), { kind: 'tab', host: 'PMX2' });
    expect(tab().dialog).toBeUndefined();
    type('@ fault power-off PMX1\n@ advance 1s');
    make({ kind: 'tab', host: 'PMX1' }, SUBMIT);
    expect(request()).toBeUndefined();
  });

  test('dialogs explain a directory storage, and a warning that ignores the QDevice', async () => {
    const setup = 'PMX1# pvesm set local --content images\nPMX1# qm create 100 --scsi0 local:4';
    const { context } = await openClicker({ cluster: 'pair-qdevice' }, setup);
    const form = (id, resource) => fillForm(findAction(id), context({ resource }), {}).form;
    expect(form('snapshot.take', 'qemu/100').notes[0].text).toMatch(/^local:100\/.* has no snapshots/);
    const storage = form('guest.create-vm', 'datacenter').fields.find(({ name }) => name === 'storage');
    expect(storage.hint).toMatch(/cannot be replicated/);
    expect(form('ha.add', 'datacenter').notes.at(-1).text).toMatch(/does not count the QDevice/);
  });

  test('a click path starts from whatever is open', async () => {
    const { clickThrough, request } = await inJobDialog();
    clickThrough('PMX1# qm start 100');
    expect(request()).toMatchObject({ line: 'qm start 100', exitCode: 0 });
  });
});
