/**
 * Ceph's rules for code that also runs without Ceph. Call them only for a World that has a Ceph cluster: the
 * subsystem refuses to run such a World until they are loaded, so a view or a check never meets `NotLoaded`.
 */
import { LazyFunctions } from '../kernel/missing-code.ts';
import type { CephWorld } from './types.ts';

export const cephRules = new LazyFunctions("Ceph's rules", () => import('./rules.ts'));

export const hasCeph = (world: CephWorld): boolean => Object.keys(world.ceph).length > 0;

export const addOsdUnit = cephRules.forward('addOsdUnit');
export const availableBytes = cephRules.forward('availableBytes');
export const buildCephCluster = cephRules.forward('buildCephCluster');
export const cephConfigOf = cephRules.forward('cephConfigOf');
export const copiesText = cephRules.forward('copiesText');
export const copyCounts = cephRules.forward('copyCounts');
export const dataPool = cephRules.forward('dataPool');
export const devicePath = cephRules.forward('devicePath');
export const groupStates = cephRules.forward('groupStates');
export const healthChecks = cephRules.forward('healthChecks');
export const healthStatus = cephRules.forward('healthStatus');
export const imageKey = cephRules.forward('imageKey');
export const imagesOf = cephRules.forward('imagesOf');
export const ioState = cephRules.forward('ioState');
export const isClusterFull = cephRules.forward('isClusterFull');
export const isStalled = cephRules.forward('isStalled');
export const lastImageHeartbeatMs = cephRules.forward('lastImageHeartbeatMs');
export const mappedFileSystem = cephRules.forward('mappedFileSystem');
export const monitorsAnswer = cephRules.forward('monitorsAnswer');
export const newImage = cephRules.forward('newImage');
export const offlineFileSystems = cephRules.forward('offlineFileSystems');
export const putImage = cephRules.forward('putImage');
export const reachableHosts = cephRules.forward('reachableHosts');
export const removeImage = cephRules.forward('removeImage');
export const startImageWrites = cephRules.forward('startImageWrites');
export const stopImageWrites = cephRules.forward('stopImageWrites');
export const usedBytes = cephRules.forward('usedBytes');
export const usedBytesByOsd = cephRules.forward('usedBytesByOsd');
export const withWritesApplied = cephRules.forward('withWritesApplied');
export const writeImage = cephRules.forward('writeImage');

/** The content of the device at this path; undefined if it is not an RBD image. */
export const mappedContent = (world: CephWorld, path: string): string | undefined =>
  hasCeph(world) ? cephRules.get().mappedContent(world, path) : undefined;
