/** The rules of Ceph that code outside this folder calls through `on-demand.ts`. */
export { isStalled } from './clients.ts';
export { dataPool, offlineFileSystems } from './file-system.ts';
export { copiesText } from './group-health.ts';
export { copyCounts, groupStates, ioState } from './groups.ts';
export { healthChecks, healthStatus } from './health.ts';
export {
  lastImageHeartbeatMs,
  startImageWrites,
  stopImageWrites,
  stopImageWritesOfHost,
  withWritesApplied,
  writeImage,
} from './image-writes.ts';
export { imageKey, imagesOf, newImage, putImage, removeImage } from './images.ts';
export { devicePath, mappedContent, mappedFileSystem } from './mapped-images.ts';
export {
  addOsdUnit,
  failOsdsOnDisk,
  failWithoutDisk,
  isOsdUnit,
  osdUnit,
  restartOsdsOnDisk,
} from './osd-units.ts';
export { monitorsAnswer, reachableHosts } from './reach.ts';
export { reconcile } from './reconcile.ts';
export { availableBytes, isClusterFull, usedBytes, usedBytesByOsd } from './space.ts';
export { buildCephCluster, cephConfigOf } from './spec.ts';
