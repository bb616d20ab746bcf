/** Importing this module loads all programs and the simulator's rules. Which programs a host has depends on its packages. */
import '#simulator/all-rules.ts';
import { provideProcReports } from '../devices.ts';
import { procReports } from '../proc-reports.ts';
import type { Program } from '../types.ts';
import * as ceph from './families/ceph.ts';
import * as cluster from './families/cluster.ts';
import * as containers from './families/containers.ts';
import * as core from './families/core.ts';
import * as corosync from './families/corosync.ts';
import * as disks from './families/disks.ts';
import * as editor from './families/editor.ts';
import * as ha from './families/ha.ts';
import * as manual from './families/manual.ts';
import * as node from './families/node.ts';
import * as storage from './families/storage.ts';
import * as system from './families/system.ts';
import * as text from './families/text.ts';
import * as vms from './families/vms.ts';
import * as zfs from './families/zfs.ts';
import { registry } from './registry.ts';

for (const family of [
  ceph,
  cluster,
  containers,
  core,
  corosync,
  disks,
  editor,
  ha,
  manual,
  node,
  storage,
  system,
  text,
  vms,
  zfs,
])
  registry.add(family);
provideProcReports(procReports);

export const programs: readonly Program[] = registry.getAll();
