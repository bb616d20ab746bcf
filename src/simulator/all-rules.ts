/** Importing this module loads all of the simulator's rules, so that no step throws `NotLoaded` for one. */
import { cephRules } from './ceph/on-demand.ts';
import * as ceph from './ceph/rules.ts';
import './transfer-rules.ts';

cephRules.provide(ceph);
