export * from '../exercise/facts/ceph.ts';
