/** Builds a task's description as Proxmox VE does: `VM 100 - Start`. */
import { isAtLeast, type Viewer } from '#course/web-interface/action.ts';
import type { Label } from '#course/web-interface/labels.ts';
import type { TaskRow } from '#shell/api/tasks.ts';

/**
 * Labels for the subject in a task type. Most types combine a key from here with a key of `VERBS`, in either order,
 * as in `qmstart`.
 */
const SUBJECTS: Readonly<Record<string, string>> = {
  qm: 'VM',
  vz: 'CT',
  ha: 'HA',
  srv: 'SRV',
  acme: 'ACME Account',
  cephmon: 'Ceph Monitor',
  cephmgr: 'Ceph Manager',
  cephmds: 'Ceph Metadata Server',
  cephosd: 'Ceph OSD',
  cephpool: 'Ceph Pool',
  cephfs: 'CephFS',
};

const VERBS: Readonly<Record<string, Label>> = {
  start: 'start',
  stop: 'stop',
  shutdown: 'shutdown',
  reboot: 'reboot',
  migrate: 'migrate',
  create: 'create',
  destroy: 'destroy',
  delsnapshot: 'task.deleteSnapshot',
  snapshot: 'snapshot',
  rollback: 'rollback',
  restart: 'restart',
  reload: 'task.reload',
  reset: 'reset',
  restore: 'task.restore',
  clone: 'clone',
  template: 'convertToTemplate',
  config: 'task.configure',
  pause: 'pause',
  suspend: 'task.suspend',
  resume: 'resume',
  mount: 'task.mount',
  umount: 'task.unmount',
  move: 'moveDisk',
  set: 'edit',
  register: 'task.register',
  deactivate: 'task.deactivate',
  refresh: 'task.refresh',
  update: 'task.update',
};

type Wording = readonly [subject: string, verb: Label];

function irregularWordings(viewer: Viewer, id: string): Readonly<Record<string, Wording>> {
  const { text } = viewer;
  const isBulk = isAtLeast(viewer, '8');
  return {
    qmigrate: ['VM', 'migrate'],
    qmsuspend: ['VM', 'hibernate'],
    resize: ['VM/CT', 'resize'],
    move_volume: ['CT', 'task.moveVolume'],
    push_file: ['CT', 'task.pushFile'],
    pull_file: ['CT', 'task.pullFile'],
    vzdump: id === '' ? ['', 'task.backupJob'] : ['VM/CT', 'page.backup'],
    clustercreate: ['', 'createCluster'],
    clusterjoin: ['', 'joinCluster'],
    zfscreate: [text('task.zfsStorage'), 'create'],
    zfsremove: ['ZFS Pool', 'remove'],
    wipedisk: ['Device', 'disk.wipe'],
    diskinit: ['Disk', 'disk.initialize'],
    imgdel: ['', 'task.eraseData'],
    download: [text('task.file'), 'task.download'],
    aptupdate: ['', 'task.updatePackages'],
    cephsetflags: ['', 'task.cephFlags'],
    'auth-realm-sync': [text('task.realm'), 'task.sync'],
    'auth-realm-sync-test': [text('task.realm'), 'task.syncPreview'],
    startall: ['', isBulk ? 'task.bulkStart' : 'task.startAll'],
    stopall: ['', isBulk ? 'task.bulkShutdown' : 'task.stopAll'],
    migrateall: ['', isBulk ? 'task.bulkMigrate' : 'task.migrateAll'],
  };
}

function regularWording(type: string): Wording | undefined {
  for (const [word, verb] of Object.entries(VERBS)) {
    const subject = type.includes(word) ? SUBJECTS[type.replace(word, '')] : undefined;
    if (subject !== undefined) return [subject, verb];
  }
  return undefined;
}

/** Describes a task from its type and id. As in Proxmox VE, an unknown type is shown verbatim. */
export function taskDescription(viewer: Viewer, { type, id }: Pick<TaskRow, 'type' | 'id'>): string {
  const wording = irregularWordings(viewer, id)[type] ?? regularWording(type);
  if (!wording) return `${type} ${id}`.trim();
  const [subject, verb] = wording;
  return subject === '' ? viewer.text(verb) : `${`${subject} ${id}`.trim()} - ${viewer.text(verb)}`;
}
