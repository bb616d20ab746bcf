/** Every field that the collecting command prints, by command. */
import type { Register } from './entries.ts';
import { CLUSTER_REGISTER } from './register-cluster.ts';
import { FILE_REGISTER } from './register-files.ts';
import { NODE_REGISTER } from './register-node.ts';

export const REGISTER: Register = { ...CLUSTER_REGISTER, ...FILE_REGISTER, ...NODE_REGISTER };
